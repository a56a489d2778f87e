// Rules about the slots of a cluster: each has one owner that serves it, and none is half moved.
// Source: src/engine/SPEC.md (E, S, M), and redis-cli 7.0.15 --cluster fix, tried on real clusters.
import { rangesOf } from '../../audit/inferredSlots';
import { mayHaveOwners } from '../../audit/assumptions';
import { strandedIn } from '../../audit/keyHolders';
import { traitsIn } from '../../audit/layout';
import type { Finding, Step } from '../findingsData';
import type { Range, Server } from '../topology';
import { rivalsIn } from './masters';
import { namesOf, toCluster } from './rules';
import type { Facts, Rule } from './rules';

const slotCount = 16_384;

interface Claim<Master> {
  readonly master: Master;
  readonly first: number;
  readonly last: number;
}

/** What the masters claim, in the order of slots. */
const claimsOf = <Master extends Pick<Server, 'slots'>>(
  masters: readonly Master[],
): readonly Claim<Master>[] =>
  masters
    .flatMap((master) => master.slots.map(([first, last]) => ({ master, first, last })))
    .toSorted((a, b) => a.first - b.first);

export const unownedSlots: Rule = (facts) => {
  if (facts.layout.unowned === 0) return [];
  const slots: Range[] = [];
  let next = 0;
  for (const { first, last } of claimsOf([...facts.layout.serving.values()])) {
    if (first > next) slots.push([next, first - 1]);
    next = Math.max(next, last + 1);
  }
  if (next < slotCount) slots.push([next, slotCount - 1]);
  const found = byRedisCli(facts);
  const stranded = strandedIn(facts.model);
  if (stranded.length > 0)
    return [{ type: 'unownedSlots', severity: 'down', slots, ...found, stranded, mend: [] }];
  const mend = mayHaveOwners(facts.model) ? [] : found.mend;
  return [{ type: 'unownedSlots', severity: 'down', slots, ...found, mend }];
};

/** redis-cli fixes slots only while it reaches every master, also those without slots. */
function byRedisCli(facts: Facts): Pick<Finding<'unownedSlots'>, 'unreachable' | 'mend'> {
  const { topology } = facts.model;
  const isAway = ({ name, role, state }: Server): boolean =>
    role === 'master' &&
    state !== 'handshake' &&
    (!facts.runs(name) || state === 'noaddr' || state === 'fail');
  const unreachable = namesOf(topology.servers.filter(isAway));
  return { unreachable, mend: unreachable.length === 0 ? toCluster(facts, 'fix') : [] };
}

/** Masters that hear each other settle this at once, so no command is needed but the link. */
export const twoOwners: Rule = (facts) => {
  const pairs = new Map<string, { masters: readonly [Server, Server]; slots: Range[] }>();
  const claims = claimsOf(rivalsIn(facts).flatMap((name) => facts.reported.get(name) ?? []));
  for (const [index, { master, last }] of claims.entries()) {
    for (let at = index + 1; at < claims.length; at++) {
      const other = claims[at];
      if (!other || other.first > last) break;
      if (other.master === master) continue;
      const [one, two] = master.name < other.master.name ? [master, other.master] : [other.master, master];
      const pair = pairs.get(`${one.name} ${two.name}`) ?? { masters: [one, two], slots: [] };
      pair.slots.push([other.first, Math.min(last, other.last)]);
      pairs.set(`${one.name} ${two.name}`, pair);
    }
  }
  return [...pairs.values()].map(({ masters: [one, two], slots }) => ({
    type: 'twoOwners',
    severity: 'down',
    slots,
    masters: [one.name, two.name],
    loser: one.epoch === two.epoch ? null : (one.epoch ?? 0) < (two.epoch ?? 0) ? one.name : two.name,
    mend: [],
  }));
};

interface Move {
  readonly from: string;
  readonly to: string;
  readonly slots: number[];
}

/** A node shows its own marks only, so a move is known from either side. */
function openMoves(servers: readonly Server[]): readonly Move[] {
  const moves = new Map<string, Move>();
  const add = (slot: number, from: string, to: string): void => {
    const move = moves.get(`${from} ${to}`) ?? { from, to, slots: [] };
    move.slots.push(slot);
    moves.set(`${from} ${to}`, move);
  };
  for (const { name, migrating, importing } of servers) {
    for (const { slot, other } of migrating) add(slot, name, other);
    for (const { slot, other } of importing) add(slot, other, name);
  }
  return [...moves.values()];
}

export const openSlots: Rule = (facts) =>
  openMoves(facts.model.topology.servers).map(({ from, to, slots }) => {
    const { reported, now, runs } = facts;
    const side = (name: string): Server | undefined =>
      reported.get(name)?.state === 'noaddr' ? undefined : reported.get(name);
    const source = side(from);
    const gone = !source || !side(to);
    // The source still owns the slots. If there is no other side, it need not wait for it any more.
    const close = source && !side(to) && runs(from) ? slots.map((slot) => stable(source, slot)) : null;
    const { unreachable, mend } = byRedisCli(facts);
    const isDown = now.rule === 'openSlot' && slots.includes(now.slot);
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
    const ending = source && runs(from) && endOfMove(facts, source, side(to), slots, mend);
    return {
      type: 'openSlots',
      severity: isDown ? 'down' : 'risk',
      ...found,
      ...ending,
      ...(isReplicated && { isReplicated }),
    };
  });

/** By hand, if both ends are known. The keys that had moved to a replaced target are on its successor. */
function endOfMove(
  facts: Facts,
  source: Server,
  target: Server | undefined,
  slots: readonly number[],
  fix: readonly Step[],
): Pick<Finding<'openSlots'>, 'successor' | 'mend' | 'newOwner'> | undefined {
  const { reported, runs } = facts;
  if (!target || source.master !== null) return undefined;
  if (target.master === null && !runs(target.name) && target.slots.length === 0)
    return { successor: null, mend: [] };
  const end = reported.get(target.master ?? target.name);
  if (!end || end === source || fix.length === 0) return undefined;
  const manual = canMoveByHand(facts, source, [target, end], slots) ? byHand(source, end, slots) : undefined;
  if (end === target) return manual;
  // Redis 8 hides the keys of a slot that a node neither owns nor imports, so `--cluster fix` alone would leave them behind.
  return { successor: end.name, ...(manual ?? { mend: [...openings(source, end, slots), ...fix] }) };
}

/** The source owns the slots, and no third master has a part in their move. */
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
    [...migrating, ...importing].some(
      ({ slot, other }) => open.has(slot) && !(ends.has(name) && ends.has(other)),
    );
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
function byHand(
  source: Server,
  target: Server,
  slots: readonly number[],
): Pick<Finding<'openSlots'>, 'mend' | 'newOwner'> {
  const place = [target.ip || (target.hostname ?? 'HOST'), String(target.port || 'PORT')];
  const first = slots.reduce((a, b) => Math.min(a, b));
  return {
    newOwner: { name: target.name, id: idOf(target) },
    mend: [
      ...openings(source, target, slots),
      { on: source.name, argv: ['CLUSTER', 'GETKEYSINSLOT', String(first), '100'] },
      // A key that both have is read at the source, so that copy counts.
      { on: source.name, argv: ['MIGRATE', ...place, '""', '0', '5000', 'REPLACE', 'KEYS', '<keys>'] },
    ],
  };
}

const stable = ({ name }: Server, slot: number): Step => ({
  on: name,
  argv: ['CLUSTER', 'SETSLOT', String(slot), 'STABLE'],
});
