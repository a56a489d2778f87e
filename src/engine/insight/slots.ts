// All slots: owner, number of keys, and whether they are open. And one key: its slot, and the nodes that have it. Source: SPEC
// C1, S1, M1; keyHashSlot. Boundary: the owner is the highest claim, as on the ring; keys are counted at the owner.
import { nodesOf } from '../checkers/world';
import type { SeenNode } from '../checkers/world';
import { NOBODY } from '../cluster/slots';
import { highestClaims } from '../survey/ring';
import { databaseAt, findEntry, slotEntries } from '../server/keyspace/dataset';
import { hashedPart, keySlot } from '../server/keyspace/slot';
import { nameOfId } from '../survey/survey';
import type { Looked } from './looked';

export interface SlotsQuestion {
  readonly kind: 'slots';
}

export interface SlotMap {
  readonly kind: 'slots';
  readonly at: number;
  /** The whole ring in order. `owner` is null if there is none. */
  readonly runs: readonly { readonly first: number; readonly last: number; readonly owner: string | null }[];
  /** Number of keys in each slot that has some: slot, count, slot, count … */
  readonly keys: readonly number[];
  /** Slots that are open, as each node marks them: migrating or importing. */
  readonly open: readonly OpenSlot[];
}

export interface OpenSlot {
  readonly slot: number;
  readonly at: string;
  readonly how: 'migrating' | 'importing';
  /** The node at the other end. */
  readonly peer: string;
}

export function readSlots(_: SlotsQuestion, { run }: Looked): SlotMap {
  const nodes = nodesOf(run);
  const byId = new Map(nodes.map((seen) => [seen.cluster.id, seen]));
  const { runs } = highestClaims(nodes);
  const keys = runs.flatMap(({ first, last, owner }) => {
    const seen = byId.get(owner);
    return seen ? counts(seen, first, last) : [];
  });
  const open = nodes.flatMap(({ name, cluster: { migrating, importing } }) =>
    ([['migrating', migrating] as const, ['importing', importing] as const] as const).flatMap(
      ([how, slots]) =>
        [...slots].map(([slot, { peer }]): OpenSlot => ({ slot, at: name, how, peer: nameOfId(run, peer) })),
    ),
  );
  return {
    kind: 'slots',
    at: run.now,
    runs: runs.map(({ first, last, owner }) => ({
      first,
      last,
      owner: owner === NOBODY ? null : nameOfId(run, owner) || null,
    })),
    keys,
    open,
  };
}

/** The slots with keys, each followed by the number of its keys. */
function counts({ server }: SeenNode, first: number, last: number): number[] {
  const database = databaseAt(server.dataset, 0);
  const found: number[] = [];
  for (let slot = first; slot <= last; slot++) {
    const entries = slotEntries(database, slot);
    if (entries) found.push(slot, entries.length);
  }
  return found;
}

export interface KeySlotQuestion {
  readonly kind: 'keySlot';
  readonly key: string;
}

export interface KeySlot {
  readonly kind: 'keySlot';
  readonly at: number;
  readonly slot: number;
  /** The hashed part of the key: start and end, as for `slice`. */
  readonly hashed: readonly [from: number, to: number];
  readonly owner: string | null;
  /** Nodes with the key in memory: the owner, its replicas, and a node from which it is being moved. */
  readonly heldBy: readonly string[];
}

export function readKeySlot({ key }: KeySlotQuestion, { run }: Looked): KeySlot {
  const slot = keySlot(key);
  const nodes = nodesOf(run);
  const owner = highestClaims(nodes).runs.find(({ first, last }) => slot >= first && slot <= last)?.owner;
  const holds = ({ status, server }: SeenNode): boolean =>
    status !== 'dead' && findEntry(databaseAt(server.dataset, 0), key) !== null;
  return {
    kind: 'keySlot',
    at: run.now,
    slot,
    hashed: hashedPart(key),
    owner: owner === undefined || owner === NOBODY ? null : nameOfId(run, owner) || null,
    heldBy: nodes.filter(holds).map(({ name }) => name),
  };
}
