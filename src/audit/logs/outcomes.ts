// How the logs end: who is down, who took over, and which replica does not sync. Each outcome has the events that show it.
// Boundary: a cause is named only if a line gives it. Otherwise the outcome says that the log is silent or missing.
import { outcomeKinds, toneOf } from './kinds';
import type { Kind, OutcomeKind } from './kinds';
import { evidenceOf, grouped, isLater, latest, since } from './seen';
import type { Questions, Seen } from './seen';
import type { Gap, Outcome, Process } from './types';

/** Lines this close in time are about the same trouble. */
const NEAR_MS = 60_000;
const STARTS: readonly Kind[] = ['started', 'restarted'];
const ENDS: readonly Kind[] = ['stopped', 'crashed', 'startFailed'];

const outcome = (
  kind: OutcomeKind,
  names: readonly string[],
  facts: readonly (Seen | undefined)[],
  { other = null, gaps = [] }: Partial<Pick<Outcome, 'other' | 'gaps'>> = {},
): Outcome => ({ kind, names, other, evidence: evidenceOf(facts), gaps });

interface Absence {
  /** Its own lines about its end. */
  readonly ends: readonly Seen[];
  /** The lines of others that miss it. */
  readonly marks: readonly Seen[];
}

interface Ending extends Questions {
  readonly absent: ReadonlyMap<string, Absence>;
  /** The promotions that still hold, by the new master. */
  readonly promotions: ReadonlyMap<string, { readonly first: Seen; readonly old: string | null }>;
  readonly replaced: ReadonlySet<string>;
}

export function outcomesOf(questions: Questions, facts: readonly Seen[]): [Outcome, ...Outcome[]] {
  const absences = questions.processes.map(({ name }) => [name, absenceOf(questions, name)] as const);
  const absent = new Map(absences.filter(([, { ends, marks }]) => ends.length + marks.length > 0));
  const ending: Ending = { ...questions, ...promotionsIn(facts), absent };
  const present = ending.processes.filter(({ name }) => !absent.has(name));
  const [first, ...others] = [
    ...ofCluster(ending, present),
    ...ofAbsent(ending),
    ...ofPromotions(ending),
    ...present.flatMap((one) => [...ofReplica(ending, one), ...ofOwnTrouble(ending, one)]),
    ...ofReturns(ending),
  ].toSorted((a, b) => outcomeKinds.indexOf(a.kind) - outcomeKinds.indexOf(b.kind));
  if (first) return [first, ...others];
  const troubles = facts.filter(({ kind }) => ['failed', 'suspected', 'asking'].includes(toneOf(kind)));
  return [outcome(troubles.length > 0 ? 'unclear' : 'calm', [], troubles.slice(-3))];
}

/** No line ends a cluster node's suspicion, so only that of a sentinel lasts. */
const marksOf = (questions: Questions, name: string): Seen[] =>
  questions
    .got(name, 'declares', 'suspects')
    .filter(({ kind, by }) => kind === 'declares' || questions.process(by)?.role === 'sentinel');

function absenceOf(questions: Questions, name: string): Absence {
  const { did, got } = questions;
  const start = latest(did(name, ...STARTS));
  const signs = [
    ...did(name, ...STARTS, 'promoted', 'follows', 'copyDone', 'caughtUp'),
    ...got(name, 'answers', 'namesMaster'),
  ];
  // A log may end with a shutdown, while the others show that the process has come back.
  const back = latest([...(start ? [start] : []), ...got(name, 'answers')]);
  return { ends: since(did(name, ...ENDS), back), marks: since(marksOf(questions, name), latest(signs)) };
}

function promotionsIn(facts: readonly Seen[]): Pick<Ending, 'promotions' | 'replaced'> {
  const promotions = new Map<string, { first: Seen; old: string | null }>();
  const replaced = new Set<string>();
  for (const fact of facts) {
    const { kind, by, about, old } = fact;
    if (kind === 'follows') promotions.delete(by);
    const name = kind === 'promoted' ? by : kind === 'namesMaster' || old !== null ? about : null;
    if (name === null || name === old) continue;
    const known = promotions.get(name);
    promotions.set(name, { first: known?.first ?? fact, old: known?.old ?? old });
    replaced.delete(name);
    if (old === null) continue;
    replaced.add(old);
    promotions.delete(old);
  }
  return { promotions, replaced };
}

const silenceOf = ({ process }: Questions, name: string): Gap => ({
  kind: process(name)?.hasLog ? 'noReason' : 'noLog',
  name,
});

const withSignal = ({ did }: Questions, name: string, ends: readonly Seen[]): Seen[] => [
  ...did(name, 'signalled').filter(({ until }) => ends.some(({ at }) => Math.abs(at - until) < NEAR_MS)),
  ...ends,
];

/** The agreement says more than the suspicions that led to it. */
const strongest = (marks: readonly Seen[]): readonly Seen[] =>
  marks.some(({ kind }) => kind === 'declares') ? marks.filter(({ kind }) => kind === 'declares') : marks;

function ofCluster({ did }: Ending, present: readonly Process[]): Outcome[] {
  const views = present.flatMap(({ name }) => {
    const down = latest(did(name, 'clusterDown'));
    const up = latest(did(name, 'clusterUp', ...STARTS));
    return down ? [{ name, down, up, isDown: isLater(down, up) }] : [];
  });
  const downs = views.filter(({ isDown }) => isDown);
  if (downs.length > 0) {
    const last = latest(downs.map(({ down }) => down));
    const isUpElsewhere = present.some(({ name }) => isLater(latest(did(name, 'clusterUp')), last));
    const facts = downs.flatMap(({ name, down, up }) => [down, ...since(did(name, 'inMinority'), up)]);
    const names = downs.map(({ name }) => name);
    return [outcome(isUpElsewhere ? 'partlyDown' : 'clusterDown', names, facts)];
  }
  const [longest] = views
    .flatMap(({ name, down, up }) => (up?.kind === 'clusterUp' ? [{ name, ms: up.until - down.until }] : []))
    .toSorted((a, b) => b.ms - a.ms);
  return longest ? [{ ...outcome('clusterBack', [longest.name], []), lengthMs: longest.ms }] : [];
}

function ofAbsent(ending: Ending): Outcome[] {
  const { absent, replaced, promotions, process, got, all } = ending;
  const masters: Outcome[] = [];
  const others: { readonly kind: OutcomeKind; readonly name: string; readonly facts: readonly Seen[] }[] = [];
  for (const [name, { ends, marks }] of absent) {
    if (replaced.has(name)) continue;
    const isClean = ends.length > 0 && ends.every(({ kind }) => kind === 'stopped');
    const missed = [...marks, ...(ends.length > 0 ? since(got(name, 'unreachable'), latest(ends)) : [])];
    const own = withSignal(ending, name, ends);
    const isMaster = process(name)?.role === 'master' || promotions.has(name);
    if (!isMaster || (isClean && missed.length === 0)) {
      const kind = isClean ? 'shutDown' : ends.length > 0 ? 'ended' : 'silent';
      others.push({ kind, name, facts: ends.length > 0 ? own : strongest(marks) });
      continue;
    }
    const from = [...ends, ...marks].reduce((first, { at }) => Math.min(first, at), Infinity);
    const attempts = all('givesUp').filter(({ about, until }) => until >= from && (about ?? name) === name);
    const isSure = ends.length > 0 || marks.some(({ kind }) => kind === 'declares');
    const gaps: Gap[] = [
      ...(ends.length > 0 ? [] : [silenceOf(ending, name)]),
      { kind: 'noSuccessor', name },
    ];
    const facts = [...own, ...strongest(missed), ...attempts];
    masters.push(outcome(isSure ? 'masterDown' : 'masterSilent', [name], facts, { gaps }));
  }
  const groups = [...grouped(others, ({ kind }) => kind)].map(([kind, group]) =>
    outcome(
      kind as OutcomeKind,
      group.map(({ name }) => name),
      group.flatMap(({ facts }) => facts),
    ),
  );
  return [...masters, ...groups];
}

function ofPromotions(ending: Ending): Outcome[] {
  const { promotions, absent, did, got, all, process } = ending;
  return [...promotions].toReversed().map(([name, { first, old }]) => {
    const isBefore = ({ at }: Seen): boolean => at <= first.at;
    const orders = all('ordered').filter(
      (fact) =>
        isBefore(fact) &&
        first.at - fact.until < NEAR_MS &&
        (fact.by === name || fact.by === old || process(fact.by)?.role === 'sentinel'),
    );
    if (old === null) return outcome('tookOver', [name], [...orders, first]);
    const well = latest([...did(old, 'promoted'), ...got(old, 'answers')].filter(isBefore));
    const marks = strongest(since(marksOf(ending, old), well).filter(isBefore));
    const start = latest(did(old, ...STARTS).filter(isBefore));
    const ends = since(did(old, ...ENDS), start).filter(isBefore);
    const rejoin = did(old, 'follows').find(({ about, at }) => about === name && at > first.at - NEAR_MS);
    const gaps: Gap[] = [
      ...(marks.length > 0 && ends.length === 0 ? [silenceOf(ending, old)] : []),
      ...(absent.has(old) ? [{ kind: 'notBack', name: old } as const] : []),
    ];
    const facts = [...withSignal(ending, old, ends), ...marks, ...orders, first, rejoin];
    return outcome('tookOver', [name], facts, { other: old, gaps });
  });
}

function ofReplica(ending: Ending, { name, role, hasLog }: Process): Outcome[] {
  const { did, got, absent, promotions } = ending;
  if (role === 'sentinel' || (role === 'master' && hasLog) || promotions.has(name)) return [];
  const drops = got(name, 'dropsReplica');
  const own = did(name, 'linkLost', 'unreachable', 'refused', 'copyBroke');
  const synced = latest(did(name, 'copyDone', 'caughtUp'));
  const fresh = latest(did(name, 'copyDone', 'caughtUp', 'follows', ...STARTS));
  const last = latest(since(hasLog ? own : drops, fresh));
  if (!last) {
    const trouble = latest(own);
    const isOver = trouble && isLater(synced, trouble) && !promotions.has(synced?.about ?? '');
    const drop = latest(drops.filter(({ until }) => Math.abs(until - (trouble?.until ?? 0)) < NEAR_MS));
    return isOver ? [outcome('resynced', [name], [drop, trouble, synced], { other: synced?.about })] : [];
  }
  const master = last.kind === 'dropsReplica' ? last.by : last.about;
  const near = since([...own, ...drops], fresh).filter(({ until }) => last.until - until < NEAR_MS);
  const refusal =
    last.kind === 'unreachable' ? undefined : latest(near.filter((one) => one.kind === 'refused'));
  if (refusal) return [outcome('refused', [name], [refusal], { other: master })];
  const isCopy = last.kind === 'copyBroke';
  if (!isCopy && master !== null && absent.has(master) && !ending.replaced.has(master)) return [];
  const cause = last.kind === 'unreachable' ? undefined : latest(near.filter((one) => one.cause !== null));
  const gaps = master === null || (cause && cause.cause !== 'timeout') ? [] : [silenceOf(ending, master)];
  return [outcome(isCopy ? 'cannotCopy' : 'unlinked', [name], [last, cause], { other: master, gaps })];
}

function ofOwnTrouble({ did }: Ending, { name }: Process): Outcome[] {
  const start = latest(did(name, ...STARTS));
  const unsaved = since(did(name, 'saveFailed'), latest(did(name, 'saved', ...STARTS)));
  const tilts = since(did(name, 'tilt'), latest(did(name, 'tiltEnds', ...STARTS)));
  const tiltEnd = latest(did(name, 'tiltEnds'));
  // No line says that a name resolves again, but a sentinel logs what it finds there.
  const found = latest(did(name, 'answers', 'namesMaster', 'tiltEnds', ...STARTS));
  const unresolved = since(did(name, 'unresolved'), found);
  const isIdle = since(did(name, 'asksVotes'), start).every(({ until }) => until < (tilts[0]?.at ?? 0));
  const gaps: Gap[] = isIdle ? [{ kind: 'noFailover', name }] : [];
  return [
    unsaved.length > 0 &&
      outcome('cannotSave', [name], [...unsaved, ...since(did(name, 'stopFailed'), start)]),
    tilts.length > 0 && outcome('tilt', [name], tilts, { gaps }),
    tilts.length === 0 && !!tiltEnd && outcome('tiltOver', [name], [latest(did(name, 'tilt')), tiltEnd]),
    unresolved.length > 0 && outcome('unresolved', [name], unresolved),
  ].filter((one) => one !== false);
}

function ofReturns(ending: Ending): Outcome[] {
  const { all, absent, replaced } = ending;
  const restarts = all('restarted');
  const back = [...new Set(all('answers').flatMap(({ about }) => about ?? []))].filter(
    (name) => !absent.has(name) && !replaced.has(name),
  );
  const missed = back.flatMap((name) => strongest(marksOf(ending, name)));
  return [
    restarts.length > 0 && outcome('restarted', [...new Set(restarts.map(({ by }) => by))], restarts),
    back.length > 0 && outcome('answersAgain', back, missed),
  ].filter((one) => one !== false);
}
