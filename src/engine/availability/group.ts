// The way of a request without a cluster: to the configured address, or to the master that a sentinel names.
// Source: SPEC V3, C74, C75. Boundary: reads only.
import { linkAt } from '../client/links.ts';
import { MASTER_NAME } from '../client/groupState.ts';
import type { Link } from '../client/state.ts';
import type { Address } from '../kernel/process.ts';
import { listenerAt, processAtIndex } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { machineOf } from '../machine/state.ts';
import type { SentinelProcess } from '../sentinel/index.ts';
import { currentAddress } from '../sentinel/currentMaster.ts';
import type { Blocker, OutageCause } from '../survey/view.ts';
import { blocker, commandCause, contactCause, networkCause, peerOf, staysAt } from './attempt.ts';
import type { Caller } from './attempt.ts';
import { serverOf } from './condition.ts';

/**
 * The outcome of a request: the process index of the server at which it ends, or -1, and why it fails there,
 * or null.
 */
export interface Attempt {
  readonly at: number;
  readonly blocker: Blocker | null;
}

function attempt(caller: Caller, at: number, link: Link | null): Attempt {
  const cause = contactCause(caller, at, link) ?? commandCause(caller, at, link);
  return { at, blocker: cause === null ? null : blocker(caller, cause, at) };
}

const gone: ReadonlySet<OutageCause | undefined> = new Set([
  'dead',
  'frozen',
  'unreachable',
  'readOnly',
] as const);

/** Whether another server has been made a master, or is copied by others, and the client could reach it. */
const hasSuccessor = (caller: Caller): boolean =>
  caller.run.processes.some((process, at) => {
    if (process.kind !== 'server' || networkCause(caller, at, null) !== null) return false;
    const { master, secondOffset, replicas } = serverOf(process);
    return master === null && (secondOffset >= 0 || replicas > 0);
  });

/**
 * Tries the request at the configured address. Without sentinels, nothing tells a client of another master.
 */
function atFixedAddress(caller: Caller, address: Address & { readonly name: string }): Attempt {
  const { run, client } = caller;
  const link = client?.nodes[client.group?.master ?? -1] ?? null;
  const tried = attempt(caller, link ? peerOf(run, link) : listenerAt(run, address), link);
  const { at, blocker: found } = tried;
  if (found === null) return tried;
  if (at < 0) return { at, blocker: { ...found, node: (link ?? address).name } };
  return gone.has(found.cause) && hasSuccessor(caller)
    ? { at, blocker: { ...found, cause: 'oldAddress' } }
    : tried;
}

const sentinelsIn = ({ processes }: RunState): number[] =>
  processes.flatMap(({ kind }, index) => (kind === 'sentinel' ? [index] : []));

/** C75. Tries the request at the first server that a sentinel names and that says it is a master. */
function bySentinels(caller: Caller): Attempt {
  const { run, client } = caller;
  const known = client?.group?.sentinels.map((address) => listenerAt(run, address)) ?? sentinelsIn(run);
  const next = client?.group?.next ?? 0;
  const name = client?.group?.name ?? machineOf(run)?.followed.config.masterName ?? MASTER_NAME;
  let newest = -1;
  let failed: Attempt = { at: -1, blocker: blocker(caller, 'noSentinel', -1) };
  for (const asked of [...known.slice(next), ...known.slice(0, next)]) {
    if (run.processes[asked]?.kind !== 'sentinel' || networkCause(caller, asked, null) !== null) continue;
    const master = (processAtIndex(run, asked).state as SentinelProcess).sentinel.masters.get(name);
    if (!master) continue;
    const at = listenerAt(run, currentAddress(master));
    const link = client?.nodes.find((each) => peerOf(run, each) === at) ?? null;
    const cause = contactCause(caller, at, link) ?? (serverOf(processAtIndex(run, at)).master && 'readOnly');
    if (cause === null) return attempt(caller, at, link);
    if (master.configEpoch > newest)
      [newest, failed] = [Number(master.configEpoch), { at, blocker: blocker(caller, cause, at) }];
  }
  return failed;
}

/**
 * Returns the failed attempt of a client that looks for the master and waits for a process that does not
 * answer, or null.
 */
function stuckSearch(caller: Caller): Attempt | null {
  const { run, client } = caller;
  const search = client?.group?.search;
  if (!client || !search || search.step === 'pause') return null;
  const link = linkAt(client, search.asked);
  const at = peerOf(run, link);
  const cause = (search.step === 'address' ? networkCause : contactCause)(caller, at, link);
  return cause !== null && staysAt(caller, cause, at, link)
    ? { at, blocker: blocker(caller, cause, at) }
    : null;
}

function withSentinels(caller: Caller, address: Address): Attempt {
  const { run, client } = caller;
  if (client === null) {
    const found = bySentinels(caller);
    const connected = attempt(caller, listenerAt(run, address), null);
    return found.blocker !== null && connected.blocker === null ? connected : found;
  }
  const link = client.nodes[client.group?.master ?? -1];
  if (link) {
    const tried = attempt(caller, peerOf(run, link), link);
    if (tried.blocker === null || staysAt(caller, tried.blocker.cause, tried.at, link)) return tried;
  }
  const found = bySentinels(caller);
  return found.blocker === null ? (stuckSearch(caller) ?? found) : found;
}

const refused: ReadonlySet<OutageCause> = new Set(['dead', 'oldAddress'] as const);

/** C74. Tries a read at the replicas. Returns null if it would go to the master. */
function atReplicas(caller: Caller): Attempt | null {
  const { run, client, writes } = caller;
  if (writes || !client?.group || client.readFrom === 'master') return null;
  const links = client.group.replicas.map((index) => linkAt(client, index));
  const tried = links.map((link) => attempt(caller, peerOf(run, link), link));
  const served = tried.find((each) => each.blocker === null);
  if (served || client.readFrom === 'any') return served ?? null;
  const [first] = tried;
  const [link] = links;
  if (!first?.blocker || !link) return null;
  // After a refused connection it tries another replica, and the master only if there is none.
  return links.length > 1 ||
    staysAt(caller, first.blocker.cause, first.at, link) ||
    !refused.has(first.blocker.cause)
    ? first
    : null;
}

/**
 * Returns where a request would end in a world without a cluster, and why it would fail. `address` is that of
 * the master to which the assumed client is connected.
 */
export function attemptInGroup(caller: Caller, address: Address & { readonly name: string }): Attempt {
  const hasSentinels =
    !caller.client?.isFixed && caller.run.processes.some(({ kind }) => kind === 'sentinel');
  return (
    atReplicas(caller) ?? (hasSentinels ? withSentinels(caller, address) : atFixedAddress(caller, address))
  );
}
