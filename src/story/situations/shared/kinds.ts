// The traits of each type of situation's headline: its colour, and what may replace or amend it. A headline
// has a `line` of detail below it. Pure.
// Boundary: situation.ts and slotlessSituation.ts decide when each is shown. i18n/texts/story/situation.ts and
// i18n/texts/story/slotlessSituation.ts say what each type means.
import type { Situation, SlotlessSituation } from '../../../i18n';
import type { Tone } from '../../chapters/tone';

export interface HeadlineTraits {
  readonly tone: Tone;
  /**
   * What the headline reports: that nothing is wrong (`calm`), that replication is slow or cut (`lagging`),
   * the result of an incident (`outcome`), or a state that goes on (`lasting`). That decides which texts
   * about the user's keys and commands may replace it.
   * An urgent headline, such as an outage or a failover in progress, has no phase and is never replaced.
   */
  readonly phase?: 'calm' | 'lagging' | 'outcome' | 'lasting';
  /** Which part claims that every key can be used or that nothing was lost: the line, or the headline too. */
  readonly reassures?: 'line' | 'headline';
  /** The headline reports no event or trouble, so a lesson may show its own instead. */
  readonly onlyDescribesWorld?: true;
  /** While acknowledged writes may still be lost, a headline about them is shown instead of this one. */
  readonly yieldsToRisk?: true;
  /** A new loss of data takes the headline, and this sentence moves to the line. */
  readonly yieldsToLoss?: true;
  /** The headline is about stopped processes, and begins with their zone if the whole zone has stopped. */
  readonly namesZone?: true;
}

const loadKinds = {
  strained: { tone: 'failed', phase: 'lasting' },
  balanced: { tone: 'ink', phase: 'calm', onlyDescribesWorld: true },
} as const;

/**
 * Gives each situation of a cluster its headline's tone, and the flags that decide which other headlines may
 * replace it.
 */
export const clusterHeadlineTraits: Readonly<Record<Situation['type'], HeadlineTraits>> = {
  ...loadKinds,
  quiet: { tone: 'ink', phase: 'calm', reassures: 'headline', onlyDescribesWorld: true },
  ready: { tone: 'agreed', phase: 'calm' },
  unformed: { tone: 'ink' },
  unowned: { tone: 'failed' },
  lagging: { tone: 'redirected', phase: 'lagging', yieldsToRisk: true },
  unfed: { tone: 'ink', phase: 'lagging' },
  cutLine: { tone: 'ink', phase: 'lagging', reassures: 'line' },
  outage: { tone: 'failed' },
  unnoticed: { tone: 'ink', namesZone: true },
  suspected: { tone: 'suspected', namesZone: true },
  failed: { tone: 'failed' },
  asksVotes: { tone: 'asking' },
  noQuorum: { tone: 'failed', namesZone: true },
  noReplica: { tone: 'failed', namesZone: true },
  dataTooOld: { tone: 'failed' },
  forbidden: { tone: 'failed' },
  forgotten: { tone: 'failed' },
  retry: { tone: 'asking' },
  promoted: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  returning: { tone: 'ink', phase: 'outcome' },
  rejoined: { tone: 'agreed', phase: 'outcome', yieldsToLoss: true },
  recovered: { tone: 'agreed', phase: 'outcome', reassures: 'headline', yieldsToRisk: true },
  manualFailover: { tone: 'asking' },
  handedOver: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  moving: { tone: 'redirected', phase: 'lasting', reassures: 'line', yieldsToRisk: true },
  migrating: { tone: 'redirected', phase: 'lasting', reassures: 'line', yieldsToRisk: true },
  openSlot: { tone: 'redirected', phase: 'lasting', reassures: 'line', yieldsToRisk: true },
  astray: { tone: 'failed' },
  stranded: { tone: 'failed' },
  reset: { tone: 'failed', yieldsToLoss: true },
  newcomer: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  separate: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  follows: { tone: 'ink', phase: 'outcome' },
  redirected: { tone: 'redirected', phase: 'calm' },
  awaitsCopy: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  copying: { tone: 'ink', phase: 'lasting' },
  resynced: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  replicaAway: {
    tone: 'suspected',
    phase: 'lasting',
    reassures: 'line',
    yieldsToRisk: true,
    namesZone: true,
  },
  orphaned: { tone: 'suspected', phase: 'lasting', reassures: 'line', yieldsToRisk: true },
  nobodyLeft: { tone: 'failed' },
  newAddresses: { tone: 'failed' },
  replicaCutOff: { tone: 'failed', phase: 'lasting' },
  minority: { tone: 'failed' },
  undecided: { tone: 'failed' },
  twoMasters: { tone: 'failed', phase: 'outcome' },
  repeatedCopy: { tone: 'suspected' },
  unreadableCopy: { tone: 'suspected' },
  wrongPassword: { tone: 'suspected' },
  doubted: { tone: 'suspected', reassures: 'line', yieldsToRisk: true },
  notHandedOver: { tone: 'suspected' },
  switchover: { tone: 'agreed', phase: 'outcome' },
  drained: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  unsynced: { tone: 'ink', phase: 'lasting', reassures: 'line', yieldsToRisk: true },
  clusterDown: { tone: 'failed' },
};

/** The traits for each situation of a standalone, replicated or Sentinel world. */
export const slotlessHeadlineTraits: Readonly<Record<SlotlessSituation['type'], HeadlineTraits>> = {
  ...loadKinds,
  watched: { tone: 'ink', phase: 'calm', onlyDescribesWorld: true, yieldsToRisk: true },
  unwatched: { tone: 'suspected', phase: 'lasting' },
  noPassword: { tone: 'suspected' },
  connecting: { tone: 'ink', phase: 'lasting' },
  unnoticed: { tone: 'failed', namesZone: true },
  sdown: { tone: 'suspected', namesZone: true },
  noQuorum: { tone: 'suspected', namesZone: true },
  doubted: { tone: 'suspected', reassures: 'line' },
  odown: { tone: 'failed' },
  leader: { tone: 'asking' },
  leads: { tone: 'asking' },
  coordinated: { tone: 'asking' },
  tooFew: { tone: 'failed', namesZone: true },
  noReplica: { tone: 'failed', namesZone: true },
  delayed: { tone: 'asking' },
  misdirected: { tone: 'failed' },
  sentinelAway: { tone: 'suspected', phase: 'lasting', namesZone: true },
  ignored: { tone: 'failed' },
  tilt: { tone: 'redirected' },
  returning: { tone: 'ink', phase: 'outcome' },
  alone: { tone: 'ink', phase: 'calm', reassures: 'headline', onlyDescribesWorld: true, yieldsToRisk: true },
  copied: { tone: 'ink', phase: 'calm', onlyDescribesWorld: true, yieldsToRisk: true },
  silent: { tone: 'failed', namesZone: true },
  oldAddress: { tone: 'failed' },
  noMaster: { tone: 'failed' },
  awaitsHeir: { tone: 'asking' },
  twoMasters: { tone: 'failed', phase: 'outcome' },
  starting: { tone: 'ink', phase: 'outcome' },
  back: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  promoted: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  follows: { tone: 'agreed', phase: 'outcome', yieldsToLoss: true },
  staleRead: { tone: 'redirected', phase: 'lasting' },
  lagging: { tone: 'redirected', phase: 'lagging' },
  unfed: { tone: 'redirected', phase: 'lagging' },
  awaitsCopy: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  copying: { tone: 'ink', phase: 'lasting' },
  resynced: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  serverAway: { tone: 'suspected', phase: 'lasting', namesZone: true },
  spare: { tone: 'ink', phase: 'lasting', yieldsToRisk: true },
  endangered: { tone: 'failed', phase: 'lagging' },
  well: { tone: 'agreed', phase: 'outcome', reassures: 'line' },
  cutLine: { tone: 'ink', phase: 'lagging', reassures: 'line' },
  outage: { tone: 'failed' },
  repeatedCopy: { tone: 'suspected' },
  unreadableCopy: { tone: 'suspected' },
  wrongPassword: { tone: 'suspected' },
};
