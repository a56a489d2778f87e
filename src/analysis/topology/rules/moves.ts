// The rule about slots that are half moved, and how to end or undo each move without losing keys.
// Source: src/engine/SPEC.md (M, R27), and each order tried on real clusters. Boundary: the words are in src/i18n.
import { canRestore } from '../../audit/copying';
import { traitsIn } from '../../audit/layout';
import type { Finding, Step } from '../findingsData';
import { rangesOf } from '../ranges';
import { ownersAmong, strandedSlotsOf } from '../strandedKeys';
import type { OwnerOf } from '../strandedKeys';
import type { Server } from '../topology';
import { namesOf } from './rules';
import type { Facts, Rule } from './rules';
import { byRedisCli } from './slots';

type Ending = Pick<Finding<'openSlots'>, 'successor' | 'mend' | 'newOwner' | 'isUndone' | 'isLeftover'>;

interface Move {
  readonly from: string;
  readonly to: string;
  readonly slots: number[];
  readonly stranded?: Finding<'openSlots'>['stranded'];
}

/** A node shows its own marks only, so a move is known from either side. Keys come from the owner, whoever a mark names. */
function openMoves({ model: { topology }, runs }: Facts, ownerOf: OwnerOf): readonly Move[] {
  const moves = new Map<string, Move>();
  const add = (slot: number, from: string, to: string, stranded?: Move['stranded']): void => {
    const move = moves.get(`${from} ${to}`) ?? { from, to, slots: [] };
    move.slots.push(slot);
    moves.set(`${from} ${to}`, { ...move, ...(stranded && { stranded }) });
  };
  const sourceOf = (slot: number, named: string, to: string): string => {
    const owner = ownerOf(slot)?.name;
    return owner !== undefined && owner !== to && runs(owner) ? owner : named;
  };
  for (const server of topology.servers) {
    const { name, migrating, importing } = server;
    const stranded = new Set(strandedSlotsOf(server, ownerOf));
    for (const { slot, other } of migrating)
      add(slot, runs(name) ? name : sourceOf(slot, name, other), other);
    for (const { slot, other } of importing)
      add(slot, sourceOf(slot, other, name), name, stranded.has(slot) ? 'missing' : undefined);
  }
  // The topology is that after the repair of a stale view, so only the symptom has these marks.
  for (const { sign, name } of topology.symptoms.filter(({ kind }) => kind === 'staleImport'))
    for (const slot of sign.split(', ').map(Number)) {
      const owner = ownerOf(slot)?.name;
      if (owner !== undefined && owner !== name) add(slot, owner, name, 'stale');
    }
  return [...moves.values()];
}

export const openSlots: Rule = (facts) => {
  const ownerOf = ownersAmong(facts.model.topology.servers);
  return openMoves(facts, ownerOf).map((move) => findingOf(facts, move, ownerOf));
};

function findingOf(facts: Facts, move: Move, ownerOf: OwnerOf): Finding {
  const { from, to, slots, stranded } = move;
  const { reported, now, runs } = facts;
  const side = (name: string): Server | undefined =>
    reported.get(name)?.state === 'noaddr' ? undefined : reported.get(name);
  const source = side(from);
  const gone = !source || !side(to);
  // The source still owns the slots. If there is no other side, it need not wait for it any more.
  const close = source && !side(to) && runs(from) ? slots.map((slot) => stable(source, slot)) : null;
  const { unreachable, mend } = byRedisCli(facts);
  const isMissing = stranded !== undefined && now.rule === 'served';
  const isDown = isMissing || (now.rule === 'openSlot' && slots.includes(now.slot));
  const areSlotless =
    now.rule === 'served' &&
    unreachable.every((name) => reported.get(name)?.slots.length === 0 && name !== from && name !== to);
  const found = { slots: rangesOf(slots), from, to, gone, unreachable, areSlotless, mend: close ?? mend };
  const { config } = facts.model;
  const isReplicated =
    config.servers.every(
      ({ name, master }) =>
        ![from, to].includes(master ?? name) || traitsIn(config, name).replicatesOpenSlots,
    ) && !gone;
  const ending =
    leftoverOf(facts, move, ownerOf) ??
    (source && runs(from) && endOfMove(facts, source, side(to), slots, mend));
  return {
    type: 'openSlots',
    severity: isDown ? 'down' : 'risk',
    ...found,
    ...ending,
    ...(isReplicated && { isReplicated }),
    ...(stranded && { stranded }),
  };
}

/** Another master than the source has the slots, so the source has given up their keys. Only marks are left. */
function leftoverOf(
  { reported, runs }: Facts,
  { from, to, slots }: Move,
  ownerOf: OwnerOf,
): Ending | undefined {
  if (slots.some((slot) => [undefined, from].includes(ownerOf(slot)?.name))) return undefined;
  const marked = (name: string, how: 'importing' | 'migrating', slot: number): readonly Step[] => {
    const server = reported.get(name);
    return server && runs(name) && server[how].some((mark) => mark.slot === slot)
      ? [stable(server, slot)]
      : [];
  };
  const mend = [...new Set(slots)].flatMap((slot) => [
    ...marked(from, 'migrating', slot),
    ...(ownerOf(slot)?.name === to ? marked(to, 'importing', slot) : []),
  ]);
  return mend.length > 0 ? { isLeftover: true, mend } : undefined;
}

/** By hand, if both ends are known. The keys that had moved to a replaced target are on its successor. */
function endOfMove(
  facts: Facts,
  source: Server,
  target: Server | undefined,
  slots: readonly number[],
  fix: readonly Step[],
): Ending | undefined {
  const { model, now, reported, runs } = facts;
  if (!target || source.master !== null) return undefined;
  if (target.master === null && !runs(target.name) && target.slots.length === 0)
    return { successor: null, mend: [] };
  const end = reported.get(target.master ?? target.name);
  if (!end || end === source) return undefined;
  // Unlike redis-cli, the commands need no dead master that has no slots. They do need ends that agree about the owner.
  const doAgree = model.topology.symptoms.every(({ kind }) => kind !== 'disagreement');
  if (fix.length === 0 && !(now.rule === 'served' && runs(end.name) && doAgree)) return undefined;
  const way = canRestore(end, source) ? byHand : undo;
  const manual = canMoveByHand(facts, source, [target, end], slots) ? way(source, end, slots) : undefined;
  if (end === target || (!manual && fix.length === 0)) return manual;
  // Redis 8 hides the keys of a slot that a node neither owns nor imports, so `--cluster fix` alone would leave them behind.
  return { successor: end.name, ...(manual ?? { mend: [...openings(source, end, slots), ...fix] }) };
}

/** The source owns the slots, and no third master may have keys of them. */
function canMoveByHand(
  { model }: Facts,
  source: Server,
  targets: readonly Server[],
  slots: readonly number[],
): boolean {
  const [open, ends] = [new Set(slots), new Set(namesOf([source, ...targets]))];
  const isOwned = (slot: number): boolean =>
    source.slots.some(([first, last]) => first <= slot && slot <= last);
  const hasOtherMark = ({ name, migrating, importing }: Server): boolean =>
    importing.some(({ slot }) => open.has(slot) && !ends.has(name)) ||
    (name === source.name && migrating.some(({ slot, other }) => open.has(slot) && !ends.has(other)));
  return [...open].every(isOwned) && !model.topology.servers.some(hasOtherMark);
}

const idOf = ({ id, name }: Server): string => id ?? `<id of ${name}>`;

/** The marks that no text shows at the master itself. */
function openings(source: Server, target: Server, slots: readonly number[]): readonly Step[] {
  const open = (slot: number, on: Server, how: 'importing' | 'migrating', to: Server): readonly Step[] =>
    on[how].some((mark) => mark.slot === slot && mark.other === to.name && !mark.isAtReplica)
      ? []
      : [{ on: on.name, argv: ['CLUSTER', 'SETSLOT', String(slot), how.toUpperCase(), idOf(to)] }];
  return [...new Set(slots)].flatMap((slot) => [
    ...open(slot, target, 'importing', source),
    ...open(slot, source, 'migrating', target),
  ]);
}

/**
 * `--cluster fix` makes the end with more keys the owner first, and the source may hear of that and delete its keys before they
 * have moved. SETSLOT NODE does the same if it comes early, so it is no step: the text says when to send it.
 */
function byHand(source: Server, target: Server, slots: readonly number[]): Ending {
  const first = slots.reduce((a, b) => Math.min(a, b));
  return {
    newOwner: { name: target.name, id: idOf(target) },
    mend: [
      ...openings(source, target, slots),
      // A key that both have is read at the source, so that copy counts.
      ...transfer(source, target, first, 'REPLACE'),
    ],
  };
}

/**
 * A source that migrates a slot refuses keys that it lacks, so it is closed first. The target may send keys only while it imports,
 * so the text says when to close that one. Without REPLACE, a key that a client has written to the source meanwhile stays.
 */
function undo(source: Server, target: Server, slots: readonly number[]): Ending {
  const first = slots.reduce((a, b) => Math.min(a, b));
  const importing = openings(source, target, [first]).filter(({ on }) => on === target.name);
  return { isUndone: true, mend: [...importing, stable(source, first), ...transfer(target, source, first)] };
}

function transfer(from: Server, to: Server, slot: number, ...options: readonly string[]): readonly Step[] {
  const place = [to.ip || (to.hostname ?? 'HOST'), String(to.port || 'PORT')];
  return [
    { on: from.name, argv: ['CLUSTER', 'GETKEYSINSLOT', String(slot), '100'] },
    { on: from.name, argv: ['MIGRATE', ...place, '""', '0', '5000', ...options, 'KEYS', '<keys>'] },
  ];
}

const stable = ({ name }: Server, slot: number): Step => ({
  on: name,
  argv: ['CLUSTER', 'SETSLOT', String(slot), 'STABLE'],
});
