// What an observer reads from the workload. Source: SPEC V2, V8. Boundary: reads only.
import type { Address } from '../kernel/process';
import { connectionsOf, queueAt } from './pool';
import type { ClientState, QueuedRequest } from './state';

interface WithProcesses {
  readonly processes: readonly { readonly kind: string; readonly state: unknown }[];
}

export const workloadIn = ({ processes }: WithProcesses): ClientState | undefined =>
  processes.findLast(({ kind }) => kind === 'workload')?.state as ClientState | undefined;

const nodeWith = ({ nodes }: ClientState, { ip, port }: Address): number =>
  nodes.findIndex((link) => link.port === port && link.ip === ip);

/** The requests that wait for a connection to the server at this address. */
export const queuedFor = (client: ClientState | undefined, address: Address): readonly QueuedRequest[] =>
  client?.pool ? queueAt(client, nodeWith(client, address)) : [];

/** Counts the requests for the server at this address that are queued, or sent and not yet answered. */
export function waitingFor(client: ClientState | undefined, address: Address): number {
  const node = client && client.exchanges.length > 0 ? nodeWith(client, address) : -1;
  if (!client || node < 0) return 0;
  const links = [client.nodes[node], ...connectionsOf(client, node).map((at) => client.sessions.get(at))];
  const sent = links.flatMap((link) => link?.waiting.filter((waiter) => waiter > 0) ?? []);
  return sent.length + queueAt(client, node).length;
}
