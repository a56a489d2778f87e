// Explains why the same faults ended differently on two Redis versions. Pure; i18n has the words.
// Boundary: a rule is named only if the notes show it at work in one run and not in the other. A difference
// by chance is not explained.
import { isFault, isLoss } from '../../engine/actions/notes';
import { traitsOf, versionName, versionsAmong } from '../../engine/versions';
import type { Traits } from '../../engine/versions';
import type { Difference } from '../../i18n/compare';
import type { NodeView, Note } from '../state/run';
import { isStaleReplicaAbort } from '../state/facts';
import { failoverTime } from './failoverTime';

/** One of the two runs that are compared. */
export interface ComparedRun {
  readonly notes: readonly Note[];
  readonly nodes: readonly NodeView[];
  /** The number of lost acknowledged writes and initial keys. */
  readonly lost: number;
  /** The time without service, in µs. */
  readonly unserved: number;
}

interface VersionedRun extends ComparedRun {
  readonly name: string;
  readonly traits: Traits;
}

/**
 * Tests one possible explanation, taking `has` as the run whose version has a behaviour, and `lacks` as the
 * other.
 */
type DifferenceRule = (has: VersionedRun, lacks: VersionedRun) => Difference | null;

const ruleVersionNames = (has: VersionedRun, lacks: VersionedRun) => ({ has: has.name, lacks: lacks.name });
const promotionIn = ({ notes }: VersionedRun): Note | undefined =>
  notes.find(({ type }) => type === 'promoted' || type === 'becameMaster');

/**
 * Returns the timing of the run's first failover, if the masters agreed on the failure and one election
 * settled it.
 */
function firstFailoverTiming(side: VersionedRun) {
  const promoted = promotionIn(side);
  if (!promoted) return null;
  const before = side.notes.filter(({ n }) => n < promoted.n);
  const [election, second] = before.filter(({ type }) => type === 'electionStarted');
  const node = election?.context?.master;
  if (!election || !node || second || election.context?.isManual) return null;
  const failed = before.findLast(
    (note) => note.type === 'fail' && note.about === node && note.by !== 'message',
  );
  const first = before.find((note) => note.type === 'fail' && note.about === node);
  if (!first || failed?.type !== 'fail' || before.some(({ type }) => type === 'failCleared')) return null;
  const suspicions = before.filter(
    (note) => note.type === 'pfail' && note.about === node && note.context?.isMaster && note.n < first.n,
  );
  const isStranger = failed.by === 'stranger';
  const took = failoverTime(side.notes, 0) ?? 0;
  return { node, took, at: promoted.at, waited: election.at - first.at, suspicions, isStranger };
}

/**
 * The smallest difference in time that the page shows, and the smallest share of it that is more than cron
 * jitter.
 */
const MIN_SHOWN_DIFFERENCE_US = 100_000;
const MIN_EXPLAINED_US = 300_000;

/** The tolerance for comparing outages, since the two runs are not drawn at quite the same instant. */
const OUTAGE_TOLERANCE_US = 1_000_000;

/**
 * Whether the runs differ in lost data or in time without service by more than a failover that is `by` µs
 * later explains.
 */
const isOutweighed = (a: VersionedRun, b: VersionedRun, by: number): boolean =>
  2 * Math.min(a.lost, b.lost) < Math.max(a.lost, b.lost) ||
  Math.abs(a.unserved - b.unserved) > 2 * by + OUTAGE_TOLERANCE_US;

/**
 * Explains a different failover time by the election delay, or by the limit on reconnects. The rule must
 * account for at least half of the difference; the rest is the phase of the heartbeats.
 */
const explainTiming: DifferenceRule = (has, lacks) => {
  const own = firstFailoverTiming(has);
  const other = firstFailoverTiming(lacks);
  if (!own || own.node !== other?.node || own.isStranger || other.isStranger) return null;
  if (own.at - own.took !== other.at - other.took) return null; // the table counts from different faults
  const by = Math.abs(own.at - other.at);
  if (isOutweighed(has, lacks, by)) return null;
  const ifSignificant = (rule: 'electionDelay' | 'limitsReconnects', part: number): Difference | null =>
    by >= MIN_SHOWN_DIFFERENCE_US && part >= MIN_EXPLAINED_US && 2 * part >= by
      ? { rule, ...ruleVersionNames(has, lacks), node: own.node, part }
      : null;
  if (own.at < other.at)
    return has.traits.electionDelay === 'scaled' && lacks.traits.electionDelay === 'fixed'
      ? ifSignificant('electionDelay', other.waited - own.waited)
      : null;
  // Compare the same number of masters, since more may come to suspect the node while the reports travel.
  const count = Math.min(own.suspicions.length, other.suspicions.length);
  const late = own.suspicions[count - 1];
  const early = other.suspicions[count - 1];
  return late?.context?.retryPause !== undefined && early && !lacks.traits.limitsReconnects
    ? ifSignificant('limitsReconnects', late.at - early.at)
    : null;
};

/** Finds each master that came back with another ID, and that only one version marked FAIL and replaced. */
function findChangedIdFailovers(has: VersionedRun, lacks: VersionedRun): Difference[] {
  if (lacks.traits.strangerFails) return [];
  return has.notes.flatMap((failed): Difference[] => {
    if (failed.type !== 'fail' || failed.by !== 'stranger') return [];
    const node = failed.about;
    const end = has.notes.findLast((note) => note.n < failed.n && note.process === node && isLoss(note));
    const since = ({ notes }: VersionedRun) => notes.filter(({ at }) => at >= (end?.at ?? 0));
    const own = since(has);
    const other = since(lacks);
    const election = own.find(({ type, context }) => type === 'electionStarted' && context?.master === node);
    const isAbout = (note: Note): boolean => note.type === 'fail' && note.about === node;
    const promoted = own.find(({ type, process }) => type === 'promoted' && process === election?.process);
    if (!promoted || election?.context?.isManual || other.some(isAbout)) return [];
    const next = other.find(
      ({ type, process }) => process === promoted.process && (type === 'fullResync' || type === 'promoted'),
    );
    const isEmptied = next?.type === 'fullResync' && lacks.lost > has.lost;
    return [{ rule: 'strangerFails', ...ruleVersionNames(has, lacks), node, isEmptied }];
  });
}

const explainEmptiedReplica: DifferenceRule = (has, lacks) =>
  findChangedIdFailovers(has, lacks).findLast((each) => each.rule === 'strangerFails' && each.isEmptied) ??
  null;
const explainChangedId: DifferenceRule = (has, lacks) => findChangedIdFailovers(has, lacks).at(-1) ?? null;

/**
 * Q7. Explains a SENTINEL FAILOVER that found all replicas too far behind in one run, but promoted one in the
 * other.
 */
const explainAbortedFailover: DifferenceRule = (has, lacks) => {
  if (!has.traits.failoverMarksDown || lacks.traits.failoverMarksDown) return null;
  const aborted = has.notes.find(isStaleReplicaAbort);
  const isOrder = (note: Note): boolean =>
    note.type === 'command' &&
    note.process === aborted?.process &&
    /^SENTINEL FAILOVER /i.test(note.argv.join(' '));
  const ordered = aborted && has.notes.findLast((note) => note.n < aborted.n && isOrder(note));
  if (!ordered) return null;
  const after = lacks.notes.filter(({ at }) => at >= ordered.at);
  const choice = after.find(({ type }) => type === '+selected-slave' || type.startsWith('-failover-abort'));
  const promoted = after.find(({ type }) => type === 'becameMaster');
  return promoted &&
    choice?.type === '+selected-slave' &&
    choice.process === ordered.process &&
    'about' in aborted
    ? {
        rule: 'failoverMarksDown',
        ...ruleVersionNames(has, lacks),
        node: aborted.about,
        heir: promoted.process,
      }
    : null;
};

const explainMigrationRetry: DifferenceRule = (has, lacks) => {
  const failure = has.notes.find((note) => note.type === 'slotMigrationFailed' && note.retries);
  if (failure?.type !== 'slotMigrationFailed' || lacks.traits.retriesMigration) return null;
  const lastIn = ({ notes }: VersionedRun) =>
    notes.findLast(
      (note) =>
        (note.type === 'slotsTakenOver' || note.type === 'slotMigrationFailed') &&
        note.slots === failure.slots,
    )?.type;
  const starts = has.notes.filter(({ type }) => type === 'slotMigrationStarted');
  // In a version that sends the command to the source, a dead source leaves no migration note: only the
  // command fails.
  const ended = lacks.notes.findLast((note) => note.type === 'operatorDone');
  const hasCommandFailed = ended?.type === 'operatorDone' && !ended.ok;
  const hasFailed = lastIn(lacks) ? lastIn(lacks) === 'slotMigrationFailed' : hasCommandFailed;
  return starts.length === 1 && lastIn(has) === 'slotsTakenOver' && hasFailed
    ? { rule: 'retriesMigration', ...ruleVersionNames(has, lacks) }
    : null;
};

/**
 * Whether a slot was open when a replica that did not know so took over. If only the dead master had marked
 * it open, that shows only in the notes.
 */
function wasLeftOpen({ notes }: VersionedRun, promoted: Note, slot: number): boolean {
  const last = notes.findLast(
    (note) =>
      note.n < promoted.n && (note.type === 'slotOpened' || note.type === 'slotClosed') && note.slot === slot,
  );
  return promoted.context?.missesOpenSlot ?? last?.type === 'slotOpened';
}

const explainOpenSlot: DifferenceRule = (has, lacks) => {
  const own = has.notes.find(({ type, context }) => type === 'promoted' && context?.inherited);
  const other = lacks.notes.find(({ type, process }) => type === 'promoted' && process === own?.process);
  if (!own?.context?.inherited || !other || lacks.traits.replicatesOpenSlots) return null;
  return wasLeftOpen(lacks, other, own.context.inherited.slot)
    ? { rule: 'replicatesOpenSlots', ...ruleVersionNames(has, lacks), node: own.process }
    : null;
};

/**
 * Adds the version and its traits to a run. Returns null unless all servers had the same version throughout.
 */
function toVersionedRun(run: ComparedRun): VersionedRun | null {
  const [version, second] = versionsAmong(run.nodes);
  if (!version || second || run.notes.some((note) => note.type === 'restarted' && note.version)) return null;
  return { ...run, name: versionName(version), traits: traitsOf({ version }) };
}

const faultSignature = ({ notes }: VersionedRun): string =>
  notes.flatMap((note) => (isFault(note) ? `${note.at} ${note.type} ${note.process}` : [])).join();

/** Returns both runs with their versions, or null unless they have different versions and the same faults. */
function comparablePair(
  first: ComparedRun,
  second: ComparedRun,
): readonly [VersionedRun, VersionedRun] | null {
  const a = toVersionedRun(first);
  const b = toVersionedRun(second);
  return a && b && a.name !== b.name && faultSignature(a) === faultSignature(b) ? [a, b] : null;
}

/** Whether both versions promoted a replica less than 0.1 s apart, and differ in nothing larger. */
export function isSameFailover(first: ComparedRun, second: ComparedRun): boolean {
  const sides = comparablePair(first, second);
  const [a, b] = sides?.map(promotionIn) ?? [];
  if (!sides || !a || !b) return false;
  return Math.abs(a.at - b.at) < MIN_SHOWN_DIFFERENCE_US && !isOutweighed(...sides, 0);
}

/**
 * Returns the behaviour that explains why two runs ended differently, or null. Lost data is explained first,
 * then lost service, then time. The runs must have the same world and seed, apart from the version.
 */
export function explainVersionDifference(first: ComparedRun, second: ComparedRun): Difference | null {
  const [a, b] = comparablePair(first, second) ?? [];
  if (!a || !b) return null;
  for (const rule of [
    explainEmptiedReplica,
    explainAbortedFailover,
    explainChangedId,
    explainOpenSlot,
    explainMigrationRetry,
    explainTiming,
  ]) {
    const found = rule(a, b) ?? rule(b, a);
    if (found) return found;
  }
  return null;
}
