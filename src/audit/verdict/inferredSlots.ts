// Infers the slots of dead masters. `redis-cli --cluster check` leaves out a dead master and its slots, while
// its replicas still name it.
// Boundary: divides the seemingly unowned slots among such masters. That is a guess, which members.ts
// records.
import { countSlots } from '../../runs/slotRanges.ts';
import type { Server, SourceName, Topology } from '../read/index.ts';
import { slotsToRanges } from '../read/cluster/ranges.ts';
import { SLOT_COUNT } from '../read/cluster/slotOwners.ts';

const listsDeadMasters = (source: SourceName): boolean =>
  /^(?:CLUSTER (?:NODES|SHARDS|SLOTS)|nodes\.conf)$/.test(source);

export function withInferredSlots({ servers, read, ignored }: Topology): readonly Server[] {
  const isListed = read.some(listsDeadMasters);
  const followed = new Set(servers.map(({ master }) => master));
  const silent = servers.filter(
    ({ name, state, slots }) => state === 'unreachable' && slots.length === 0 && followed.has(name),
  );
  if (isListed || silent.length === 0) return servers;
  const isOwned = new Uint8Array(SLOT_COUNT);
  for (const [first, last] of servers.flatMap(({ slots }) => slots)) isOwned.fill(1, first, last + 1);
  const free = [...isOwned.keys()].filter((slot) => !isOwned[slot]);
  const usual = (SLOT_COUNT - free.length) / servers.filter(({ slots }) => slots.length > 0).length;
  const even = Math.ceil(free.length / silent.length);
  // If more addresses have refused than there are such masters, and more slots are missing, a master without
  // a replica is dead too.
  const unplaced = silent.filter(({ port }) => port === 0);
  const hasMore =
    ignored.filter(({ what }) => what === 'server').length > unplaced.length && even > 1.25 * usual;
  const share = hasMore ? Math.ceil(usual) : even;
  return servers.map((server) => {
    const index = silent.indexOf(server);
    return index < 0
      ? server
      : { ...server, slots: slotsToRanges(free.slice(index * share, (index + 1) * share)) };
  });
}

/**
 * Whether this master's slots are only a guess. That is so if several masters are missing, since nothing
 * shows which of the free slots it has.
 */
export function areSlotsGuessed({ topology }: { readonly topology: Topology }, name: string): boolean {
  const all = withInferredSlots(topology);
  const inferred = all.filter((server, index) => server !== topology.servers[index]);
  const owned = countSlots(all.flatMap(({ slots }) => slots));
  return inferred.some((server) => server.name === name) && (inferred.length > 1 || owned < SLOT_COUNT);
}

/**
 * Whether the pasted output may leave out masters, because more slots are missing than the known unreachable
 * masters would have.
 */
export function mayMissMasters(topology: Topology): boolean {
  if (topology.read.some(listsDeadMasters)) return false;
  const all = withInferredSlots(topology);
  const most = Math.max(
    ...all.filter(({ state }) => state !== 'unreachable').map(({ slots }) => countSlots(slots)),
  );
  const owned = countSlots(all.flatMap(({ slots }) => slots));
  return owned < SLOT_COUNT || all.some((server) => countSlots(server.slots) > 1.25 * most);
}

/**
 * Returns the possible addresses of a master that is known only by its id: those that have refused redis-cli.
 * The pasted output does not say which one is its own.
 */
export function possibleAddressesOf({ servers, read, ignored }: Topology, name: string): readonly string[] {
  const server = servers.find((one) => one.name === name);
  if (server?.state !== 'unreachable' || server.port !== 0 || !read.includes('cluster check')) return [];
  const taken = new Set(
    servers.flatMap(({ ip, hostname, port }) => [`${ip}:${port}`, `${hostname}:${port}`]),
  );
  return ignored.flatMap((one) =>
    one.what === 'server' && one.name.includes(':') && !taken.has(one.name) ? one.name : [],
  );
}
