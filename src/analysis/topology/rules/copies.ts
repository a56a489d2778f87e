// Which replica should copy which master, so that every master has one, in another zone if it can be.
// Source: CLUSTER REPLICATE of 7.0.15, tried on real clusters. Boundary: plans moves; replicas.ts says what is wrong.
import type { Step } from '../findingsData';
import { runs, voters } from './rules';
import type { Server, Topology } from '../topology';
import { zoneOf } from '../zones';
import type { Zones } from '../zones';

/** Steps for each thing that they mend. */
export interface Plan {
  readonly orphans: readonly Step[];
  readonly zones: readonly Step[];
  readonly idle: readonly Step[];
}

/** Who copies whom while the plan is made. A server without a use has the master null. */
type Copying = Map<Server, Server | null>;

/** In different zones, as far as anyone knows. */
const areApart = (zones: Zones, one: Server, other: Server): boolean => {
  const [zone, otherZone] = [zoneOf(zones, one.name), zoneOf(zones, other.name)];
  return zone === null || otherZone === null || zone !== otherZone;
};

export function plan(topology: Topology, zones: Zones): Plan {
  const masters = voters(topology).filter((one) => runs(one) && one.id !== null);
  if (topology.deployment !== 'cluster') return { orphans: [], zones: [], idle: [] };
  const copying = begin(topology, masters);
  const copies = new Map(masters.map((master) => [master, new Set<Server>()]));
  for (const [server, master] of copying) if (master) copies.get(master)?.add(server);
  const table = { masters, copying, copies, apart: (a: Server, b: Server) => areApart(zones, a, b) };
  return {
    orphans: steps(copying, () => adopt(table)),
    zones: steps(copying, () => separate(table)),
    idle: steps(copying, () => employ(table)),
  };
}

/**
 * Servers that may move. A replica whose master has failed stays, because it may have the only copy of the data. So does a
 * master without slots beside one or two others: the cluster needs its vote.
 */
function begin(topology: Topology, masters: readonly Server[]): Copying {
  const { servers } = topology;
  const isVoteMissing = voters(topology).length < 3;
  const copying: Copying = new Map();
  for (const server of servers.filter(runs)) {
    const master = servers.find(({ name }) => name === server.master);
    if (server.role === 'master' && server.slots.length === 0 && !isVoteMissing) copying.set(server, null);
    else if (master && masters.includes(master)) copying.set(server, master);
    else if (master?.role === 'master' && master.slots.length === 0) copying.set(server, null);
  }
  return copying;
}

interface Table {
  readonly masters: readonly Server[];
  readonly copying: Copying;
  /** The same from the masters' side: a thousand servers are planned in one go. */
  readonly copies: ReadonlyMap<Server, Set<Server>>;
  readonly apart: (one: Server, other: Server) => boolean;
}

const copiesOf = ({ copies }: Table, master: Server): ReadonlySet<Server> => copies.get(master) ?? new Set();

function move({ copying, copies }: Table, server: Server, to: Server): void {
  const from = copying.get(server);
  if (from) copies.get(from)?.delete(server);
  copies.get(to)?.add(server);
  copying.set(server, to);
}

/** Whether a replica would be left if the master's zone were lost. */
function isSafe(table: Table, master: Server, without?: Server): boolean {
  for (const one of copiesOf(table, master)) if (one !== without && table.apart(one, master)) return true;
  return false;
}

/** A server that is not missed where it is: without a use, or one of several. */
function spareFor(table: Table, master: Server): Server | undefined {
  let near: Server | undefined;
  for (const [server, of] of table.copying) {
    if (of === master || (of !== null && !isSpareAt(table, server, of))) continue;
    if (table.apart(server, master)) return server;
    near ??= server;
  }
  return near;
}

const isSpareAt = (table: Table, server: Server, of: Server): boolean =>
  copiesOf(table, of).size > 1 && (isSafe(table, of, server) || !isSafe(table, of));

function adopt(table: Table): void {
  for (const master of table.masters) {
    if (copiesOf(table, master).size > 0) continue;
    const spare = spareFor(table, master);
    if (spare) move(table, spare, master);
  }
}

function separate(table: Table): void {
  for (const master of table.masters) {
    const [near] = copiesOf(table, master);
    if (!near || isSafe(table, master)) continue;
    const spare = spareFor(table, master);
    if (spare && table.apart(spare, master)) {
      move(table, spare, master);
      continue;
    }
    // Two replicas change places, so no master loses its replica for good.
    for (const [far, of] of table.copying) {
      if (of === null || of === master || !table.apart(far, master) || !table.apart(near, of)) continue;
      move(table, near, of);
      move(table, far, master);
      break;
    }
  }
}

/** Servers without a use go where the fewest replicas are. */
function employ(table: Table): void {
  for (const [server, of] of table.copying) {
    if (of !== null) continue;
    const [master] = table.masters.toSorted(
      (a, b) =>
        copiesOf(table, a).size - copiesOf(table, b).size ||
        Number(table.apart(server, b)) - Number(table.apart(server, a)),
    );
    if (master) move(table, server, master);
  }
}

/** The commands for what has changed, each server once. */
function steps(copying: Copying, change: () => void): readonly Step[] {
  const before = new Map(copying);
  change();
  return [...copying].flatMap(([server, master]) =>
    master?.id && master !== before.get(server)
      ? [{ on: server.name, argv: ['CLUSTER', 'REPLICATE', master.id] }]
      : [],
  );
}
