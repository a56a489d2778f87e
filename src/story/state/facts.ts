// Questions about the run that several situations ask, with slots or without. Pure.
import type { ClientView } from '../../engine';
import { isLoss, isProcessEnd } from '../../engine/actions/notes';
import type { WorkloadView } from '../../engine/survey/view';
import type { Away, Cost, CutLine } from '../../i18n';
import type { FailoverCost } from '../../i18n/situation';
import { isAllServed, isAllWritable } from './run';
import type { NodeView, Note, SentinelView, ServerView, RunInfo, RunView, Totals } from './run';
import { hasSeat } from '../../engine/names';

export type Known = Pick<RunView, 'ring' | 'outlook' | 'cuts' | 'notes'> & {
  readonly nodes: readonly ServerView[];
  readonly sentinels: readonly SentinelView[];
  readonly run: RunInfo;
  /** Number of the first note that is still new. What passes quickly is shown for a moment only. */
  readonly justFrom: number;
  /** The same for the answer to a person's command, which stays a little longer. */
  readonly recentFrom: number;
} & Figures;

/** The present settings of the workload, if there is one. */
export type Traffic = Partial<Pick<WorkloadView, 'rate' | 'keys' | 'readFrom'>>;

export function trafficOf(clients: readonly ClientView[]): Traffic {
  const workload = clients.find((client) => client.workload)?.workload;
  return workload ? { rate: workload.rate, keys: workload.keys, readFrom: workload.readFrom } : {};
}

type Figures = Traffic &
  Omit<Cost, 'ongoing'> &
  Pick<Totals, 'outageFrom' | 'lastOutageFrom' | 'unexplained'> & {
    /** Without a cluster: the master to which all clients write. Null if they differ, or if there are none. */
    readonly writesTo: string | null;
  };

function commonMaster(clients: readonly ClientView[]): string | null {
  const first = clients[0]?.master ?? null;
  return clients.every(({ master }) => master === first) ? first : null;
}

/** No figure of a run is read in µs. */
export const toWholeMs = (us: number): number => Math.round(us / 1000) * 1000;

/** Sentences speak only of writes that are not back. The counter also has those that are. */
export const writesStillLost = ({ writesLost, writesRecovered }: Totals): number =>
  writesLost - writesRecovered;

/** What sentences take from the counters and the clients, which change all the time. */
export const figuresOf = (totals: Totals, clients: readonly ClientView[]): Figures => ({
  ...trafficOf(clients),
  writesTo: commonMaster(clients),
  unserved: toWholeMs(totals.unservedInIncident),
  outages: totals.outagesInIncident,
  outageFrom: totals.outageFrom,
  lastOutageFrom: totals.lastOutageFrom,
  unexplained: toWholeMs(totals.unexplained ?? 0),
  lost: totals.lostInIncident,
  keysLost: totals.keysLost,
  atRisk: totals.writesAtRisk,
  earlierOutage: toWholeMs(totals.unserved) > toWholeMs(totals.unservedInIncident),
  earlierLoss: writesStillLost(totals) > totals.lostInIncident,
});

/** How long a redirect or a stale read is shown, µs of virtual time. */
const MOMENT = 1_000_000;

/** And how long if a person has asked. */
export const WHILE = 5_000_000;

const firstWithin =
  (us: number) =>
  (notes: readonly Note[], at: number): number =>
    notes[notes.findLastIndex((note) => at - note.at >= us) + 1]?.n ?? Infinity;

export const justFrom = firstWithin(MOMENT);
export const recentFrom = firstWithin(WHILE);

type NoteOf<K extends Note['type']> = Extract<Note, { readonly type: K }>;

export const latest = <K extends Note['type']>(notes: readonly Note[], ...types: readonly K[]) =>
  notes.findLast((note): note is NoteOf<K> => (types as readonly string[]).includes(note.type));

export const isPromotion = ({ type }: Note): boolean => type === 'promoted' || type === 'becameMaster';

/** A sentinel gave up a failover, with a replica that had lost its link too long ago. */
export const isTooFarBehind = ({ type, context }: Note): boolean =>
  type === '-failover-abort-no-good-slave' && (context?.unfit ?? []).some(({ why }) => why === 'linkDown');

/** The side that a cut has shut off. */
export const smallerSide = ({ from, to }: Pick<NoteOf<'cut'>, 'from' | 'to'>): readonly string[] =>
  from.length <= to.length ? from : to;

/** Whether a cut swallows what `a` sends to `b`. */
export const isCutTowards = (cuts: Known['cuts'], a: string, b: string): boolean =>
  cuts.some(
    ({ from, to, oneWay }) =>
      (from.includes(a) && to.includes(b)) || (!oneWay && from.includes(b) && to.includes(a)),
  );

/** The widest cut that is in force. */
export function cutLine({ cuts, ring, nodes, atRisk }: Known): CutLine | null {
  const seen = cuts
    .map(({ from, to, oneWay }) => ({ from: from.filter(hasSeat), to: to.filter(hasSeat), oneWay }))
    .filter(({ from, to }) => from.length + to.length > 0);
  const [widest] = seen.toSorted((a, b) => b.from.length * b.to.length - a.from.length * a.to.length);
  const served = isAllServed({ ring });
  if (!widest) return null;
  const lone = nodes.find(({ name, slots }) => {
    if (!served || slots.length === 0) return false;
    const replicas = nodes.filter(({ master, process }) => master === name && process !== 'dead');
    return replicas.length > 0 && replicas.every((one) => isCutTowards(cuts, name, one.name));
  });
  const line: CutLine = { type: 'cutLine', ...widest, more: seen.length > 1, served, atRisk };
  return lone?.process === 'up' ? { ...line, unreplicated: lone.name } : line;
}

/** Why a process is away, according to the notes. */
export function awayOf({ name, process }: NodeView, notes: readonly Note[]): Away {
  if (process === 'up') return 'cutOff';
  if (process === 'frozen') return 'frozen';
  // The story has one note for all that make-cluster shuts down.
  const end = notes.findLast((note) =>
    note.type === 'conversionStep' ? note.step === 'stopping' : note.process === name && isProcessEnd(note),
  );
  if (end?.type === 'conversionStep') return 'exited';
  return end ? (end.type as Away) : 'killed';
}

export function costOf(known: Known): Cost {
  const { unserved, outages, lost, keysLost, atRisk, earlierOutage, earlierLoss, isInHeadline } = known;
  const ongoing = !isAllWritable(known);
  return { unserved, outages, ongoing, lost, keysLost, atRisk, earlierOutage, earlierLoss, isInHeadline };
}

/** With this delay or more, or with any loss, a replica falls behind visibly, µs. */
const slowUs = 50_000;

/** Whether a person has made a link of this node slow; with `master`, its link to that one. */
export function isSlow(name: string, notes: readonly Note[], master?: string | null): boolean {
  const set = notes.findLast(
    (note): note is NoteOf<'linkChanged'> =>
      note.type === 'linkChanged' &&
      [note.from, note.to].includes(name) &&
      (master === undefined || [note.from, note.to].includes(master ?? '')),
  );
  return set !== undefined && (set.loss > 0 || set.latency >= slowUs);
}

/** Whether the cuts up to that note, since the network was last whole, had parted the node from most of the others. */
export function wasShutOff(name: string, healed: number, { notes, nodes, sentinels }: Known): boolean {
  const whole = notes.findLast((note) => note.n < healed && note.type === 'healed' && note.from.length === 0);
  const apart = notes.flatMap((note) => {
    if (note.type !== 'cut' || note.n < (whole?.n ?? 0) || note.n > healed) return [];
    return note.from.includes(name) ? note.to : note.to.includes(name) ? note.from : [];
  });
  const others = [...nodes, ...sentinels].filter((other) => other.name !== name);
  return others.filter((other) => apart.includes(other.name)).length > others.length / 2;
}

/** So much of an outage may have another cause, and it still counts as that of a failover, µs. */
const OVERLAP_US = 500_000;

/**
 * The cost under the news of a promotion. It `overlaps` if the outage began before the fault (those of `bystanders`, the
 * masters that have no part in the failover, do not count); if another cause prolonged it; or if another began after all was settled.
 */
export function failoverCostOf(known: Known, bystanders: readonly ServerView[] = []): FailoverCost {
  const cost = costOf(known);
  const { notes, outageFrom } = known;
  if (cost.ongoing || cost.unserved === 0 || outageFrom === undefined) return cost;
  const fault = notes.find(
    (note) => isLoss(note) && (note.type === 'cut' || !bystanders.some(({ name }) => name === note.process)),
  );
  const beganEarlier = fault !== undefined && fault.at > outageFrom + OVERLAP_US;
  const endedLater = (known.unexplained ?? 0) > OVERLAP_US;
  const turn = latest(
    notes,
    'promoted',
    'becameMaster',
    'demoted',
    'becameReplica',
    'restarted',
    'thawed',
    'healed',
  );
  const cameAfter = turn !== undefined && (known.lastOutageFrom ?? 0) > turn.at + OVERLAP_US;
  return beganEarlier || endedLater || cameAfter ? { ...cost, overlaps: true } : cost;
}
