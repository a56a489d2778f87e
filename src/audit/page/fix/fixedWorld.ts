// Builds the world that a fix asks for when it needs more servers: the stage after the fix's commands, with those servers.
// Boundary: pure, and judges nothing. A running world cannot take a server into a zone, so this one begins anew.
import type { Domain, Fix, FixShortage, NewServerPlace } from '../../fix/index.ts';
import { zoneLabelOf } from '../../read/simulated.ts';
import { SENTINEL_PORT, isConfigError, parseConfig } from '../../../engine/config.ts';
import type { Config, ConfigError } from '../../../engine/config.ts';
import { isSentinelName } from '../../../engine/names.ts';
import type { GivenServer } from '../../../engine/servers.ts';
import { serversIn } from '../../../design/stageWorld.ts';

const SLOT_COUNT = 16_384;
const suppliable: ReadonlySet<FixShortage['type']> = new Set([
  'replica',
  'futureMaster',
  'master',
  'sentinel',
  'spread',
  'domain',
  'failovers',
] as const);

/** Whether new or moved servers are all that a fix lacks. They do not help if something has to be repaired first. */
export const lacksOnlyServers = ({ missing }: Fix): boolean =>
  missing.length > 0 && missing.every(({ type }) => suppliable.has(type));

type Placement = Pick<GivenServer, 'zone' | 'host'>;
const isSentinel = ({ name }: GivenServer): boolean => isSentinelName(name);
const zonesOf = (servers: readonly GivenServer[]) => [...new Set(servers.flatMap(({ zone }) => zone ?? []))];

function firstFree<Value>(valueAt: (number: number) => Value, taken: readonly unknown[], from = 1): Value {
  let number = from;
  while (taken.includes(valueAt(number))) number++;
  return valueAt(number);
}

const newZone = (servers: readonly GivenServer[]): string => firstFree((n) => `z${n}`, zonesOf(servers));

/** Returns the zone that has the fewest of `peers`, or a new one if all are ruled out. A world without zones gets none. */
function placeApart(
  servers: readonly GivenServer[],
  peers: readonly GivenServer[],
  outside: readonly Domain[],
): Placement {
  const zones = zonesOf(servers);
  const countIn = (zone: string): number => peers.filter((one) => one.zone === zone).length;
  const [emptiest] = zones
    .filter((zone) => !outside.some(({ of, name }) => of === 'zone' && name === zoneLabelOf(zone)))
    .toSorted((a, b) => countIn(a) - countIn(b));
  return zones.length === 0 ? {} : { zone: emptiest ?? newZone(servers) };
}

function placeAt(servers: readonly GivenServer[], place: NewServerPlace): Placement {
  if (place.of === 'host') return 'name' in place ? { host: place.name } : {};
  const known = 'name' in place ? zonesOf(servers).find((zone) => zoneLabelOf(zone) === place.name) : null;
  return { zone: known ?? newZone(servers) };
}

/** Appends a server under the next free name and port, and returns its name. */
function addServer(servers: GivenServer[], fields: Partial<GivenServer>, prefix = 'n'): string {
  const names = servers.map((one) => one.name);
  const ports = servers.map((one) => one.port);
  const name = firstFree((n) => `${prefix}${n}`, names);
  const port = firstFree((n) => n, ports, prefix === 's' ? SENTINEL_PORT : ports[0]);
  const epoch = 1 + Math.max(...servers.map((one) => one.epoch ?? 0));
  servers.push({ name, port, epoch, ...fields });
  return name;
}

function addReplicas(servers: GivenServer[], master: string, count: number, outside: readonly Domain[]) {
  // A master that a new server has replaced stands for its shard.
  const head = servers.find(({ name }) => name === master)?.master ?? master;
  for (let added = 0; added < count; added++) {
    const shard = servers.filter((one) => one.name === head || one.master === head);
    addServer(servers, { master: head, ...placeApart(servers, shard, outside) });
  }
}

function addSuccessor(servers: GivenServer[], old: string, placement: Placement): void {
  const { slots = [] } = servers.find(({ name }) => name === old) ?? {};
  const master = addServer(servers, { slots, ...placement });
  for (const [index, one] of servers.entries())
    if (one.name === old || one.master === old) servers[index] = { ...one, master, slots: [] };
}

/** Adds a master, and divides the slots evenly among it and those that have some. */
function addMaster(servers: GivenServer[], placement: Placement): string {
  const added = addServer(servers, placement);
  const owners = servers.filter(({ name, slots = [] }) => name === added || slots.length > 0);
  const startOf = (index: number): number => Math.round((index * SLOT_COUNT) / owners.length);
  for (const [index, one] of owners.entries())
    servers[servers.indexOf(one)] = { ...one, slots: [[startOf(index), startOf(index + 1) - 1]] };
  return added;
}

/** Moves sentinels, the last first, until each host or zone has fewer than half of them. Each gets a host of its own. */
function spreadSentinels(servers: GivenServer[], of: 'host' | 'zone', commonIp: string): void {
  const placeOf = ({ name, zone, host, ip = commonIp }: GivenServer): string =>
    (of === 'zone' ? zone : (host ?? (ip === commonIp ? null : ip))) ?? name;
  for (const one of servers.filter(isSentinel).toReversed()) {
    const sentinels = servers.filter(isSentinel);
    const isTooMany = (place: string, more: number): boolean =>
      2 * (sentinels.filter((other) => placeOf(other) === place).length + more) >= sentinels.length;
    if (!isTooMany(placeOf(one), 0)) continue;
    const zone = of === 'zone' && (zonesOf(servers).find((name) => !isTooMany(name, 1)) ?? newZone(servers));
    const others = servers.filter((other) => other !== one).map(({ port }) => port);
    const port = firstFree((n) => n, others, one.port);
    servers[servers.indexOf(one)] = { ...one, host: null, ip: commonIp, port, ...(zone && { zone }) };
  }
}

function supply(servers: GivenServer[], lack: FixShortage, commonIp: string): void {
  if (lack.type === 'spread') spreadSentinels(servers, lack.of, commonIp);
  if (lack.type === 'replica')
    for (const master of lack.masters) addReplicas(servers, master, lack.count, lack.outside);
  if (lack.type === 'futureMaster') {
    const placement = placeAt(servers, lack.place);
    for (const master of lack.masters) addSuccessor(servers, master, placement);
  }
  if (lack.type === 'master')
    addReplicas(servers, addMaster(servers, placeAt(servers, lack.place)), lack.replicas, []);
  if (lack.type === 'sentinel')
    for (let added = 0; added < lack.count; added++)
      addServer(servers, placeApart(servers, servers.filter(isSentinel), lack.outside), 's');
}

export function fixedWorld(stage: Config, { after, steps, missing }: Fix): Config | ConfigError {
  const listed = parseConfig({ ...stage, servers: serversIn(stage) });
  if (isConfigError(listed)) return listed;
  const servers = listed.servers.map((one): GivenServer => {
    const { master, slots, epoch } = after.config.servers.find(({ name }) => name === one.name) ?? one;
    const lines = steps.flatMap(({ on, argv: [command, , name = '', value = ''] }) =>
      on === one.name && command === 'CONFIG' ? [[name, value] as const] : [],
    );
    return { ...one, master, slots, epoch, parameters: { ...one.parameters, ...Object.fromEntries(lines) } };
  });
  for (const lack of missing) supply(servers, lack, listed.ip);
  // Sentinels come last. Without a cluster, the clients begin with the first server.
  const rankOf = (one: GivenServer): number =>
    isSentinel(one)
      ? 2
      : Number(stage.deployment !== 'cluster' && one.name !== after.config.servers[0]?.name);
  return parseConfig({
    ...stage,
    ...(servers.some(isSentinel) && { deployment: 'sentinel' }),
    ...(stage.deployment === 'sentinel' && { quorum: after.config.quorum }),
    servers: servers.toSorted((a, b) => rankOf(a) - rankOf(b)),
  });
}
