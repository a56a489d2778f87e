// `--lose cache-0,zone-b`: which processes of a reported deployment that means. A server answers to its short name, its host name
// or the first part of it, its address and its node id; an IP address, a host or a zone means all that runs there.
import type { Model } from '../../verdict/index.ts';
import { isSentinelName } from '../../../engine/names.ts';
import type { PlacedServer } from '../../../engine/servers.ts';
import { UsageError } from '../../../node/cli/options.ts';

/** A process with the address that the user's texts give it. In the model, no two may share one. */
interface Process extends Pick<PlacedServer, 'name' | 'ip' | 'port' | 'master' | 'host' | 'zone'> {
  readonly hostname: string;
  readonly id: string;
}

export function processesOf({ config, topology }: Model): readonly Process[] {
  const servers = new Map(topology.servers.map((server) => [server.name, server]));
  return config.servers.map((placed) => {
    const server = servers.get(placed.name);
    const reported = server ?? topology.sentinels[Number(/^s(\d+)$/.exec(placed.name)?.[1]) - 1];
    return { ...placed, ip: reported?.ip ?? '', hostname: server?.hostname ?? '', id: server?.id ?? '' };
  });
}

export function lostIn(model: Model, lose: readonly string[]): readonly string[] {
  const processes = processesOf(model);
  const found = lose.flatMap((wanted) => {
    const meant = meantBy(wanted, processes);
    if (meant.length === 0) throw choiceFrom(model, `--lose ${wanted} names no server`);
    return meant.map(({ name }) => name);
  });
  return [...new Set(found)];
}

/**
 * Returns the processes that a word of --lose means. The first meaning that fits counts, so `host-` and
 * `zone-` tell a place from a server of the same name.
 */
function meantBy(wanted: string, processes: readonly Process[]): readonly Process[] {
  const having = (namesOf: (one: Process) => readonly (string | null)[]): readonly Process[] =>
    processes.filter((one) => namesOf(one).includes(wanted));
  const atAddress = having(({ ip, port }) => (ip === '' ? [] : [`${ip}:${port}`, `[${ip}]:${port}`]));
  const sure = [
    having(({ ip }) => [ip]),
    having(({ name, id }) => [name, id]),
    atAddress,
    having(({ hostname, port }) => [hostname, `${hostname}:${port}`]),
    having(({ host }) => [host]),
  ].find((some) => some.length > 0);
  if (sure) return sure;
  const called = having(({ hostname }) => hostname.split('.', 1));
  if (new Set(called.map(({ hostname }) => hostname)).size > 1)
    throw new UsageError(
      `--lose ${wanted} may be ${called.map(({ name }) => name).join(' or ')}; write one of these names`,
    );
  if (called.length > 0) return called;
  return having(({ host, zone }) => [host && `host-${host}`, zone, zone && `zone-${zone}`]);
}

export function choiceFrom(model: Model, problem: string): UsageError {
  const processes = processesOf(model);
  const shared = processes.filter(({ ip }, i) => processes.findIndex((one) => one.ip === ip) < i);
  const sorted = (all: readonly (string | null)[]) =>
    [...new Set(all.flatMap((one) => one || []))].toSorted();
  const lists = Object.entries({
    servers: processes.flatMap(({ name }) => (isSentinelName(name) ? [] : name)),
    sentinels: processes
      .filter(({ name }) => isSentinelName(name))
      .map(({ name, ip, port }) => (ip === '' ? name : `${name} (${ip}:${port})`)),
    hosts: sorted([...processes.map(({ host }) => host), ...shared.map(({ ip }) => ip)]),
    zones: sorted(processes.map(({ zone }) => zone && `zone-${zone}`)),
  }).flatMap(([kind, all]) => (all.length > 0 ? `the ${kind} ${all.join(', ')}` : []));
  return new UsageError(`${problem}. There are ${lists.join(', and ')}`);
}
