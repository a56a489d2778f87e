// The facts about a run from which headlines are chosen, and helpers on them that all deployments share.
// Pure.
import type { ClientView, Config } from '../../engine/index.ts';
import { isProcessOrLinkLoss, isProcessEnd } from '../../engine/actions/notes.ts';
import type { WorkloadView } from '../../engine/survey/view.ts';
import type { AbsenceReason, Cost, CutLine } from '../../i18n/index.ts';
import type { FailoverCost } from '../../i18n/texts/story/situation.ts';
import { failoverProgressOf, redirectOnScreen } from '../../runs/timeline/failoverRedirect.ts';
import type { RedirectNote } from '../../runs/timeline/failoverRedirect.ts';
import { appMetricsOf } from './app.ts';
import type { AppMetrics } from './app.ts';
import { cutOffInTurn } from './cutOff.ts';
import { createCutTest } from './cuts.ts';
import { isAllServed, isAllWritable, namesOf } from './run.ts';
import type { NodeView, Note, SentinelView, ServerView, RunInfo, RunView, Totals } from './run.ts';
import { isNodeName } from '../../engine/names.ts';

/** What the page knows about a run at one instant. It is the input of every headline. */
export type RunFacts = Pick<RunView, 'ring' | 'outlook' | 'cuts' | 'notes'> & {
  readonly nodes: readonly ServerView[];
  readonly sentinels: readonly SentinelView[];
  readonly run: RunInfo;
  /**
   * The number of the first note that is less than a second old. Brief events, such as a redirect, are shown
   * only that long.
   */
  readonly justFrom: number;
  /**
   * The number of the first note that is less than five seconds old. The answer to a user's command is shown
   * that long.
   */
  readonly recentFrom: number;
  /** The first redirect to a new master, during the few milliseconds in which it is shown. */
  readonly failoverRedirect?: RedirectNote | null;
} & RunMetrics;

/** The current settings of the workload. Empty if there is no workload. */
export type WorkloadSettings = Partial<WorkloadView> & {
  /** Set while the database behind the cache answers too late, or refuses queries. */
  readonly isDatabaseOverloaded?: true;
};

/** Returns the settings of the first client with a workload, or {} if none has one. */
export function workloadSettingsOf(clients: readonly ClientView[]): WorkloadSettings {
  const { workload = {}, app } = clients.find((client) => client.workload) ?? {};
  const isOverloaded = app?.job === 'cache' && app.database.overload?.isOver === false;
  return isOverloaded ? { ...workload, isDatabaseOverloaded: true } : workload;
}

type RunMetrics = WorkloadSettings &
  AppMetrics &
  Omit<Cost, 'ongoing'> &
  Pick<Totals, 'outageFrom' | 'lastOutageFrom' | 'unexplained'> & {
    /**
     * The master to which all clients write, outside a cluster. Null if they differ, or if there are no
     * clients.
     */
    readonly writesTo: string | null;
    /** The number of writes that the whole run has lost, as the counter shows it. */
    readonly stillLost: number;
    readonly queueLimit?: ClientView['queueLimit'];
    readonly isOutOfAttempts?: boolean;
  };

function commonMaster(clients: readonly ClientView[]): string | null {
  const first = clients[0]?.master ?? null;
  return clients.every(({ master }) => master === first) ? first : null;
}

/** Rounds µs to a whole number of milliseconds, and returns µs. No duration is shown more precisely. */
export const toWholeMs = (us: number): number => Math.round(us / 1000) * 1000;

/** Returns the number of lost writes that have not been recovered. Sentences count only these. */
export const writesStillLost = ({ writesLost, writesRecovered }: Totals): number =>
  writesLost - writesRecovered;

/** Whether the run has had an outage of writes, but none of reads. */
export const haveOnlyWritesFailed = ({ unserved, unreadable }: Totals): boolean =>
  toWholeMs(unserved) > 0 && unreadable === 0;

/** Whether the run had time without service before its latest incident. */
export const hasEarlierOutage = ({ unserved, unservedInIncident }: Totals): boolean =>
  toWholeMs(unserved) > toWholeMs(unservedInIncident);

/** Extracts what sentences need from the run's counters and clients, which change all the time. */
export const runMetricsOf = (totals: Totals, clients: readonly ClientView[]): RunMetrics => ({
  ...workloadSettingsOf(clients),
  ...appMetricsOf(clients),
  writesTo: commonMaster(clients),
  queueLimit: clients.find(({ queueLimit }) => queueLimit)?.queueLimit,
  isOutOfAttempts: clients.some(({ isOutOfAttempts }) => isOutOfAttempts),
  unserved: toWholeMs(totals.unservedInIncident),
  isWritesOnly: haveOnlyWritesFailed(totals),
  outages: totals.outagesInIncident,
  outageFrom: totals.outageFrom,
  lastOutageFrom: totals.lastOutageFrom,
  unexplained: toWholeMs(totals.unexplained ?? 0),
  lost: totals.lostInIncident,
  stillLost: writesStillLost(totals),
  keysLost: totals.keysLost,
  atRisk: totals.writesAtRisk,
  earlierOutage: hasEarlierOutage(totals),
  earlierLoss: writesStillLost(totals) > totals.lostInIncident,
  hasEvicted: totals.keysEvicted > 0,
});

/** How long a redirect or a stale read is shown, in virtual time. */
const BRIEF_NOTICE_US = 1_000_000;

/** How long the answer to a user's command is shown, in virtual time. */
export const REPLY_NOTICE_US = 5_000_000;

/**
 * Returns a function that finds the number of the first note less than `us` old. It gives Infinity if there
 * is none.
 */
const firstNoteWithin =
  (us: number) =>
  (notes: readonly Note[], at: number): number =>
    notes[notes.findLastIndex((note) => at - note.at >= us) + 1]?.n ?? Infinity;

/** Returns the number of the first note that is less than a second old, or Infinity if there is none. */
export const firstBriefNoteNumber = firstNoteWithin(BRIEF_NOTICE_US);
/** Returns the number of the first note that is less than five seconds old, or Infinity if there is none. */
export const firstRecentNoteNumber = firstNoteWithin(REPLY_NOTICE_US);

/** Returns the first redirect to a new master if it is shown at this instant, or else null. */
export const failoverRedirectAt = (notes: readonly Note[], at: number, config: Config): RedirectNote | null =>
  redirectOnScreen(failoverProgressOf(notes), at, config);

type NoteOf<K extends Note['type']> = Extract<Note, { readonly type: K }>;

/** Returns the last note of any of the given types. */
export const latestNoteOfType = <K extends Note['type']>(notes: readonly Note[], ...types: readonly K[]) =>
  notes.findLast((note): note is NoteOf<K> => (types as readonly string[]).includes(note.type));

/** Returns the last note of any of the given types that the process has made. */
export const latestNoteBy = <K extends Note['type']>(notes: readonly Note[], name: string, ...types: K[]) =>
  notes.findLast((note): note is NoteOf<K> => note.process === name && types.includes(note.type as K));

/** Whether the note says that a replica has become a master, in a cluster or outside one. */
export const isPromotion = ({ type }: Note): boolean => type === 'promoted' || type === 'becameMaster';

/**
 * Whether the note says that a sentinel aborted a failover, and found a replica unfit because its link had
 * been down too long.
 */
export const isStaleReplicaAbort = ({ type, context }: Note): boolean =>
  type === '-failover-abort-no-good-slave' && (context?.unfit ?? []).some(({ why }) => why === 'linkDown');

/** Returns the smaller side of a cut, which counts as the one that is cut off. */
export const smallerSide = ({ from, to }: Pick<NoteOf<'cut'>, 'from' | 'to'>): readonly string[] =>
  from.length <= to.length ? from : to;

/**
 * Returns the situation that describes the cut which separates the most pairs of nodes, or null if no cut
 * touches a server or a sentinel. Those that were cut off one after another count as one side.
 */
export function findWidestCut(facts: RunFacts): CutLine | null {
  const { cuts, ring, nodes, sentinels } = facts;
  const visibleCuts = cuts
    .map(({ from, to, oneWay }) => ({ from: from.filter(isNodeName), to: to.filter(isNodeName), oneWay }))
    .filter(({ from, to }) => from.length + to.length > 0);
  const [widest] = visibleCuts.toSorted((a, b) => b.from.length * b.to.length - a.from.length * a.to.length);
  const served = isAllServed({ ring });
  if (!widest) return null;
  const isCut = createCutTest(cuts);
  const unreplicatedMaster = nodes.find(({ name, slots }) => {
    if (!served || slots.length === 0) return false;
    const replicas = nodes.filter(({ master, process }) => master === name && process !== 'dead');
    return replicas.length > 0 && replicas.every((one) => isCut(name, one.name));
  });
  const from = cutOffInTurn(facts);
  const to = namesOf([...nodes, ...sentinels]).filter((name) => !from.includes(name));
  const isAmongRest = (cut: typeof widest): boolean =>
    [cut.from, cut.to].every((side) => side.length === 0 || side.some((name) => to.includes(name)));
  const line: CutLine =
    from.length > 0
      ? { type: 'cutLine', from, to, oneWay: false, more: visibleCuts.some(isAmongRest), served }
      : { type: 'cutLine', ...widest, more: visibleCuts.length > 1, served };
  return unreplicatedMaster?.process === 'up' ? { ...line, unreplicated: unreplicatedMaster.name } : line;
}

/**
 * Returns why a process is unavailable: cut off, frozen, or the way in which it ended. A running one is taken
 * to be cut off.
 */
export function absenceReasonOf({ name, process }: NodeView, notes: readonly Note[]): AbsenceReason {
  if (process === 'up') return 'cutOff';
  if (process === 'frozen') return 'frozen';
  // One note covers all the processes that make-cluster shuts down.
  const end = notes.findLast((note) =>
    note.type === 'conversionStep' ? note.step === 'stopping' : note.process === name && isProcessEnd(note),
  );
  if (end?.type === 'conversionStep') return 'exited';
  return end ? (end.type as AbsenceReason) : 'killed';
}

/** The smallest difference between the outages of reads and of writes at which the page tells them apart. */
const MIN_OUTAGE_DIFFERENCE_US = 500_000;

/**
 * Whether reads and writes were unavailable for noticeably different lengths of time. The page then labels
 * `Totals.unserved` as the time "without writes".
 */
export const doOutagesDiffer = ({ unserved, unreadable }: Totals): boolean =>
  Math.abs(unserved - unreadable) >= MIN_OUTAGE_DIFFERENCE_US;

/** Returns what the current incident has cost so far: time without service, lost data, and writes at risk. */
export function incidentCostOf(facts: RunFacts): Cost {
  const { unserved, outages, lost, keysLost, atRisk, earlierOutage, earlierLoss } = facts;
  const ongoing = !isAllWritable(facts);
  const loss = { lost, keysLost, atRisk, earlierLoss, hasEvicted: facts.hasEvicted };
  return { unserved, isWritesOnly: facts.isWritesOnly, outages, ongoing, earlierOutage, ...loss };
}

/** The latency from which a link counts as slow, because a replica behind it lags visibly. */
const SLOW_LINK_US = 50_000;

/**
 * Whether an action has made a link of this node slow or lossy. With `master`, only its link to that node
 * counts.
 */
export function hasSlowLink(name: string, notes: readonly Note[], master?: string | null): boolean {
  const change = notes.findLast(
    (note): note is NoteOf<'linkChanged'> =>
      note.type === 'linkChanged' &&
      [note.from, note.to].includes(name) &&
      (master === undefined || [note.from, note.to].includes(master ?? '')),
  );
  return change !== undefined && (change.loss > 0 || change.latency >= SLOW_LINK_US);
}

/**
 * Whether cuts had separated the node from most other nodes before the note number `healed`. Only cuts since
 * the last complete heal count.
 */
export function wasIsolated(name: string, healed: number, { notes, nodes, sentinels }: RunFacts): boolean {
  const lastFullHeal = notes.findLast(
    (note) => note.n < healed && note.type === 'healed' && note.from.length === 0,
  );
  const apart = notes.flatMap((note) => {
    if (note.type !== 'cut' || note.n < (lastFullHeal?.n ?? 0) || note.n > healed) return [];
    return note.from.includes(name) ? note.to : note.to.includes(name) ? note.from : [];
  });
  const others = [...nodes, ...sentinels].filter((other) => other.name !== name);
  return others.filter((other) => apart.includes(other.name)).length > others.length / 2;
}

/** How much of an outage may have another cause while it is still attributed to the failover. */
const OVERLAP_US = 500_000;

/**
 * Returns the outage and data loss to report with a promotion. `overlaps` is set if the failover does not
 * explain the whole outage: the outage began before the fault, another cause prolonged it, or another outage
 * began after everything had settled. `bystanders` are the masters that took no part in the failover. Their
 * faults are ignored.
 */
export function failoverCostOf(facts: RunFacts, bystanders: readonly ServerView[] = []): FailoverCost {
  const cost = incidentCostOf(facts);
  const { notes, outageFrom } = facts;
  if (cost.ongoing || cost.unserved === 0 || outageFrom === undefined) return cost;
  const fault = notes.find(
    (note) =>
      isProcessOrLinkLoss(note) &&
      (note.type === 'cut' || !bystanders.some(({ name }) => name === note.process)),
  );
  const beganEarlier = fault !== undefined && fault.at > outageFrom + OVERLAP_US;
  const endedLater = (facts.unexplained ?? 0) > OVERLAP_US;
  const lastChange = latestNoteOfType(
    notes,
    'promoted',
    'becameMaster',
    'demoted',
    'becameReplica',
    'restarted',
    'thawed',
    'healed',
  );
  const cameAfter = lastChange !== undefined && (facts.lastOutageFrom ?? 0) > lastChange.at + OVERLAP_US;
  return beganEarlier || endedLater || cameAfter ? { ...cost, overlaps: true } : cost;
}
