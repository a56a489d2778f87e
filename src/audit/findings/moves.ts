// The rule about slots that are half moved, and how to end or undo each move without losing keys.
// Source: src/engine/SPEC.md (M, R27), and each order tried on real clusters. Boundary: the words are in audit/texts.
import { canRestore } from '../verdict/copying';
import { traitsIn } from '../verdict/layout';
import type { Finding, CommandStep } from './types';
import { rangesOf } from '../read/cluster/ranges';
import { ownersAmong, reportedSlotsOf, strandedSlotsOf } from '../read/cluster/strandedKeys';
import type { OwnerOf } from '../read/cluster/strandedKeys';
import type { Server } from '../read/topology';
import { namesOf } from './rules';
import type { RuleFacts, Rule } from './rules';
import { byRedisCli } from './slots';

type Ending = Pick<
  Finding<'openSlots'>,
  'successor' | 'commands' | 'newOwner' | 'isUndone' | 'isLeftover' | 'drained'
>;

interface Move {
  readonly from: string;
  readonly to: string;
  /** Further targets of the same slots. */
  readonly others: readonly string[];
  readonly slots: number[];
  readonly stranded?: Finding<'openSlots'>['stranded'];
}

/** The first target is the one to which the source sends clients. */
interface OpenSlot extends Pick<Move, 'from' | 'stranded'> {
  readonly slot: number;
  readonly targets: readonly string[];
}

/** A node shows its own marks only, so a move is known from either side. Keys come from the owner, whoever a mark names. */
function openMoves(facts: RuleFacts, ownerOf: OwnerOf): readonly Move[] {
  const {
    model: { topology },
    runs,
  } = facts;
  const open = new Map<string, OpenSlot>();
  // The owner's keys go to all its targets, so those are one move.
  const add = (slot: number, from: string, to: string, stranded?: Move['stranded']): void => {
    const key = `${slot} ${from} ${ownerOf(slot)?.name === from ? '' : to}`;
    const known = open.get(key) ?? { slot, from, targets: [] };
    const isSentTo = migrations.has(`${slot} ${from} ${to}`);
    const targets = [...new Set(isSentTo ? [to, ...known.targets] : [...known.targets, to])];
    open.set(key, { ...known, targets, ...(stranded && { stranded }) });
  };
  const migrations = new Set(
    topology.servers.flatMap(({ name, migrating }) =>
      migrating.map(({ slot, other }) => `${slot} ${name} ${other}`),
    ),
  );
  const sourceOf = (slot: number, named: string, to: string): string => {
    const owner = ownerOf(slot)?.name;
    return owner !== undefined && owner !== to && runs(owner) ? owner : named;
  };
  for (const server of topology.servers) {
    const { name, migrating, importing } = server;
    const stranded = new Set([...strandedSlotsOf(server, ownerOf), ...reportedSlotsOf(topology, name)]);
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
  return inMoves(facts, [...open.values()], ownerOf);
}

/** Slots that are in the same state, and so get the same commands. A target that is gone counts only if it is the only one. */
function inMoves(facts: RuleFacts, open: readonly OpenSlot[], ownerOf: OwnerOf): readonly Move[] {
  const moves = new Map<string, Move>();
  for (const { slot, from, targets, stranded } of open) {
    const [to = targets[0] ?? '', ...others] = targets.filter((name) => targetOf(facts, from, name));
    const key = [from, ownerOf(slot)?.name === from, to, ...others].join(' ');
    const move = moves.get(key) ?? { from, to, others, slots: [] };
    move.slots.push(slot);
    moves.set(key, { ...move, ...(stranded && { stranded }) });
  }
  return [...moves.values()];
}

const sideOf = ({ reported }: RuleFacts, name: string): Server | undefined =>
  reported.get(name)?.state === 'noaddr' ? undefined : reported.get(name);

/** One that copies the source now has dropped the keys that it had got. */
const targetOf = (facts: RuleFacts, from: string, name: string): Server | undefined =>
  sideOf(facts, name)?.master === from ? undefined : sideOf(facts, name);

export const openSlots: Rule = (facts) => {
  const ownerOf = ownersAmong(facts.model.topology.servers);
  return openMoves(facts, ownerOf).map((move) => findingOf(facts, move, ownerOf));
};

function findingOf(facts: RuleFacts, move: Move, ownerOf: OwnerOf): Finding {
  const { from, to, others, slots, stranded } = move;
  const { reported, now, runs } = facts;
  const source = sideOf(facts, from);
  const target = targetOf(facts, from, to);
  const gone = !source || !target;
  // The source still owns the slots. If there is no other side, it need not wait for it any more.
  const commands = source && !target && runs(from) ? slots.map((slot) => stable(source, slot)) : [];
  const { unreachable } = byRedisCli(facts);
  const isMissing = stranded !== undefined && now.rule === 'served';
  const isDown = isMissing || (now.rule === 'openSlot' && slots.includes(now.slot));
  const areSlotless =
    now.rule === 'served' &&
    unreachable.every((name) => reported.get(name)?.slots.length === 0 && name !== from && name !== to);
  const found = { slots: rangesOf(slots), from, to, gone, unreachable, areSlotless, commands };
  const { config } = facts.model;
  const isReplicated =
    config.servers.every(
      ({ name, master }) =>
        ![from, to].includes(master ?? name) || traitsIn(config, name).replicatesOpenSlots,
    ) && !gone;
  const ending =
    leftoverOf(facts, move, ownerOf) ??
    (source && runs(from) && target && endOfMove(facts, source, move, ownerOf));
  return {
    type: 'openSlots',
    severity: isDown ? 'down' : 'risk',
    ...found,
    ...ending,
    ...(isReplicated && { isReplicated }),
    ...(stranded && { stranded }),
    ...(others.length > 0 && { others }),
  };
}

/** Another master than the source has the slots, so the source has given up their keys. Only marks are left. */
function leftoverOf(
  { reported, runs }: RuleFacts,
  { from, to, slots }: Move,
  ownerOf: OwnerOf,
): Ending | undefined {
  if (slots.some((slot) => [undefined, from].includes(ownerOf(slot)?.name))) return undefined;
  const marked = (name: string, how: 'importing' | 'migrating', slot: number): readonly CommandStep[] => {
    const server = reported.get(name);
    return server && runs(name) && server[how].some((mark) => mark.slot === slot)
      ? [stable(server, slot)]
      : [];
  };
  const commands = [...new Set(slots)].flatMap((slot) => [
    ...marked(from, 'migrating', slot),
    ...(ownerOf(slot)?.name === to ? marked(to, 'importing', slot) : []),
  ]);
  return commands.length > 0 ? { isLeftover: true, commands } : undefined;
}

/** By hand, if all ends run. The keys that had moved to a replaced target are on its successor. */
function endOfMove(facts: RuleFacts, source: Server, move: Move, ownerOf: OwnerOf): Ending | undefined {
  const { model, now, reported, runs } = facts;
  const { to, others, slots, stranded } = move;
  const targets = [to, ...others].flatMap((name) => reported.get(name) ?? []);
  const [target] = targets;
  if (!target || slots.some((slot) => ownerOf(slot) !== source)) return undefined;
  if (target.master === null && !runs(to) && target.slots.length === 0)
    return { successor: null, commands: [] };
  const heads = [...new Set(targets.flatMap(({ name, master }) => reported.get(master ?? name) ?? []))];
  // Beside a dead master, the commands need a cluster that serves, and ends that agree about the owner.
  const doAgree = model.topology.symptoms.every(({ kind }) => kind !== 'disagreement');
  const isSound = byRedisCli(facts).unreachable.length === 0 || (now.rule === 'served' && doAgree);
  if (!isSound || !namesOf(heads).every(runs)) return undefined;
  // The text says to close a stale import first.
  const ends = stranded === 'stale' ? heads.map((one) => ({ ...one, importing: [] })) : heads;
  const taker = ends.find((end) => [source, ...ends].every((one) => canRestore(model, end, one)));
  const rest = ends.filter((end) => end !== taker);
  return {
    ...(taker ? byHand(source, taker, rest, slots) : undo(source, rest, slots)),
    ...(rest.length > 0 && { drained: namesOf(rest) }),
    ...(target.master !== null && { successor: target.master }),
  };
}

const idOf = ({ id, name }: Server): string => id ?? `<id of ${name}>`;

/** The marks that no text shows at the master itself. */
function openings(source: Server, target: Server, slots: readonly number[]): readonly CommandStep[] {
  const open = (
    slot: number,
    on: Server,
    how: 'importing' | 'migrating',
    to: Server,
  ): readonly CommandStep[] =>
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
function byHand(source: Server, target: Server, others: readonly Server[], slots: readonly number[]): Ending {
  const first = slots.reduce((a, b) => Math.min(a, b));
  return {
    newOwner: { name: target.name, id: idOf(target) },
    commands: [
      ...openings(source, target, slots),
      ...importsOf(source, others, first),
      ...others.flatMap((other) => transfer(other, target, first)),
      // A key that both have is read at the source, so that copy counts.
      ...transfer(source, target, first, 'REPLACE'),
    ],
  };
}

/** A master may send the keys of another's slot only while it imports that slot. Redis 8 does not even list them otherwise. */
const importsOf = (source: Server, targets: readonly Server[], slot: number): readonly CommandStep[] =>
  targets.flatMap((target) => openings(source, target, [slot]).filter(({ on }) => on === target.name));

/**
 * A source that migrates a slot refuses keys that it lacks, so it is closed first. The target may send keys only while it imports,
 * so the text says when to close that one. Without REPLACE, a key that a client has written to the source meanwhile stays.
 */
function undo(source: Server, targets: readonly Server[], slots: readonly number[]): Ending {
  const first = slots.reduce((a, b) => Math.min(a, b));
  const back = targets.flatMap((target) => transfer(target, source, first));
  return { isUndone: true, commands: [...importsOf(source, targets, first), stable(source, first), ...back] };
}

function transfer(
  from: Server,
  to: Server,
  slot: number,
  ...options: readonly string[]
): readonly CommandStep[] {
  const place = [to.ip || (to.hostname ?? 'HOST'), String(to.port || 'PORT')];
  return [
    { on: from.name, argv: ['CLUSTER', 'GETKEYSINSLOT', String(slot), '100'] },
    { on: from.name, argv: ['MIGRATE', ...place, '""', '0', '5000', ...options, 'KEYS', '<keys>'] },
  ];
}

const stable = ({ name }: Server, slot: number): CommandStep => ({
  on: name,
  argv: ['CLUSTER', 'SETSLOT', String(slot), 'STABLE'],
});
