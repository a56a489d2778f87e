// A beat is what one press of a presentation clicker plays: the run goes to its next turning point, and
// pauses once the result is visible.
// Boundary: decides where to pause and how fast to play. The clock moves the run.
import { firstKey } from '../../engine/index.ts';
import type { Action, Note, TimedAction } from '../../engine/index.ts';
import { isAction } from '../../engine/actions/notes.ts';
import { NEWS_US } from '../../runs/timeline/results.ts';
import type { Situation } from '../director/situation.ts';
import type { OpenRun } from '../openRun.ts';
import { mayStopAtRedirect, redirectStopOf } from './redirectStop.ts';

export interface ClickerBeat {
  /** The instant (µs) to which Page Up returns. If the beat begins with an action, it is just before that. */
  readonly from: number;
  /** The instant at which this beat paused when it was played before, or else null. */
  readonly knownEnd: number | null;
  /** Whether more actions are scheduled, so that the beat would not end by itself. */
  readonly isScripted: boolean;
  /** The instant at which to pause. It is null until a turning point has come. */
  pauseAt: number | null;
  /**
   * The kind of turning point that set `pauseAt`. A fault is replaced by its first consequence. After a
   * promotion, the beat waits for the other replicas.
   */
  pausesOn: 'fault' | 'promotion' | 'other';
  /** The instant (µs) of the latest action. */
  actedAt: number;
  /** Whether a command on a key has been sent in this beat, so that the beat waits for its reply. */
  awaitsReply: boolean;
  /**
   * The instant from which the run counts as settled. It is a little after the last wait, since one wait
   * often leads to another.
   */
  settledAt: number;
  wallMs: number;
}

export const createBeat = (
  now: number,
  given: Pick<ClickerBeat, 'from' | 'knownEnd' | 'isScripted'>,
): ClickerBeat => ({
  ...given,
  pauseAt: null,
  pausesOn: 'other',
  actedAt: now,
  awaitsReply: false,
  settledAt: now + 3 * NEWS_US,
  wallMs: 0,
});

/**
 * How long a beat plays on after a fault: long enough for requests to fail, and for a replica to fall behind.
 */
const FAULT_US = 1_000_000;
/**
 * How long a beat plays on after a change of load. Load and latency are averages, which need this long to
 * show it.
 */
const AVERAGED_US = 2_000_000;
/** How long a beat plays on after the restart of a cache: long enough to show whether it fills again. */
const REFILL_US = 8_000_000;
/** The longest that a beat waits after an action. Some waits never end, such as a sync that keeps failing. */
const PATIENCE_US = 30_000_000;

const faultNoteTypes: ReadonlySet<Note['type']> = new Set(['killed', 'unplugged', 'frozen', 'cut'] as const);

/**
 * Returns the µs from a turning point until its result is visible, or null for any other note. `isStep` is
 * true if a failover is coming and this is the first such note.
 */
function delayAfter(note: Note, isStep: boolean, { awaitsReply, isScripted }: ClickerBeat): number | null {
  switch (note.type) {
    // Until the FAIL message has reached them all, only some of the masters refuse requests.
    case 'fail':
      return isStep ? NEWS_US / 10 : null;
    case 'pfail':
    case 'electionStarted':
    case '+sdown':
    case '+odown':
    case '+elected-leader':
      return isStep ? 0 : null;
    case 'reply':
    case 'gaveUp':
    case 'clientError':
      return awaitsReply && note.process !== 'w1' ? NEWS_US / 10 : null;
    case 'promoted':
      return 2 * NEWS_US;
    case 'replicaLinkUp':
      return isScripted ? 2 * NEWS_US : null;
    case '+switch-master':
      return 2 * FAULT_US;
    // The share of requests that fail is that of the last second.
    case 'appFailing':
      return 1.5 * FAULT_US;
    case 'appRecovered':
    case 'ordersLost':
    case 'ordersDoubled':
    case 'ordersStopped':
      return NEWS_US / 10;
    // The application counts as recovered two seconds after its last failure.
    case 'workloadChanged':
      return note.clientDiscovery ? 3 * FAULT_US : null;
    case 'conversionStep':
      return note.step === 'joining' ? FAULT_US : null;
    default:
      return null;
  }
}

const failoverComingStates: ReadonlySet<string> = new Set([
  'unnoticed',
  'suspected',
  'waitingElection',
  'waitingVotes',
  'retry',
  'uncertain',
]);

/**
 * Whether the note is a step of a coming failover. Of many suspicions, only the first counts, which the
 * timeline marks.
 */
function isFailoverStep(note: Note, { framing }: OpenRun): boolean {
  if (!framing.strip.marks.some(({ n }) => n === note.n)) return false;
  const { outlook = [], nodes = [] } = framing.survey ?? {};
  const masters = [
    ...outlook.flatMap(({ master, state }) => (failoverComingStates.has(state) ? master : [])),
    ...nodes.flatMap(({ name, sentinelOutlook }) => (sentinelOutlook?.obstacle === null ? name : [])),
  ];
  return note.type === 'pfail' || note.type === 'fail' ? masters.includes(note.about) : masters.length > 0;
}

/**
 * Handles the first redirect to a new master. A beat that has played the promotion pauses before the redirect
 * shows, and any other beat pauses on it. Neither does while some masters still refuse requests.
 */
function onFailoverRedirect(beat: ClickerBeat, { at }: Note, side: OpenRun): boolean {
  if (side.player.simulation.service().blocker) return false;
  const pauseAt = beat.pausesOn === 'promotion' && mayStopAtRedirect(side) ? at : redirectStopOf(side);
  if (pauseAt === null) return false;
  beat.pauseAt = pauseAt;
  beat.pausesOn = 'other';
  return true;
}

/**
 * Updates a beat with a note that the story shows. Returns whether that has set a new instant at which to
 * pause.
 */
export function onBeatNote(beat: ClickerBeat, note: Note, side: OpenRun): boolean {
  if (note.type === 'restarted' && note.at === beat.actedAt) beat.pauseAt = null;
  if (isAction(note)) beat.actedAt = note.at;
  if (note.type === 'command' && firstKey(note.argv) !== null) beat.awaitsReply = true;
  if (note === side.framing.traffic.failover.progress.redirect) return onFailoverRedirect(beat, note, side);
  const isFault = faultNoteTypes.has(note.type);
  const isRefilling =
    note.type === 'restarted' && side.framing.survey?.clients.some(({ app }) => app?.job === 'cache');
  const delay = isFault
    ? FAULT_US
    : isRefilling
      ? REFILL_US
      : delayAfter(note, isFailoverStep(note, side), beat);
  if (delay === null) return false;
  const { pauseAt, pausesOn } = beat;
  // On Valkey, a whole election can pass while the FAIL message is still spreading.
  const mayPauseSooner = pausesOn === 'fault' || (pausesOn === 'other' && note.type === 'electionStarted');
  if (pauseAt !== null && note.at <= pauseAt && !(mayPauseSooner && note.at + delay < pauseAt)) return false;
  const isPromotion = note.type === 'promoted' || note.type === '+switch-master';
  beat.pauseAt = note.at + delay;
  beat.pausesOn = isFault ? 'fault' : isPromotion ? 'promotion' : 'other';
  return true;
}

/**
 * Whether a scheduled action starts a new beat. Commands without a key do not, since they only set something
 * up.
 */
const beginsBeat = (action: Action): boolean => action.type !== 'command' || firstKey(action.argv) !== null;

/**
 * Returns the instant at which the beat should pause, as far as is known now (Infinity if not yet), and
 * updates `settledAt`. It pauses on a result before the next scheduled action can change it.
 */
export function beatEndOf(
  beat: ClickerBeat,
  now: number,
  actions: readonly TimedAction[],
  wait: Situation['waiting'],
): number {
  if (beat.knownEnd !== null) return beat.knownEnd;
  if (wait !== 'nothing' && now < beat.actedAt + PATIENCE_US)
    beat.settledAt = now + (wait === 'load' ? AVERAGED_US : 3 * NEWS_US);
  const ahead = actions.filter(({ at }) => at > now);
  const next = ahead.find(({ action }) => beginsBeat(action));
  if (beat.pauseAt !== null) {
    if (beat.pausesOn === 'fault' && next?.action.type === 'heal') return next.at - 1;
    const extra =
      beat.pausesOn === 'promotion' && (wait === 'copy' || wait === 'detection') ? PATIENCE_US / 3 : 0;
    return Math.min(beat.pauseAt + extra, (next?.at ?? Infinity) - 1);
  }
  if (ahead.length > 0 || wait === 'operation') return Infinity;
  return Math.max(now, beat.actedAt + (wait === 'nothing' ? FAULT_US : PATIENCE_US), beat.settledAt);
}

/**
 * Returns a beat's speed in virtual seconds per wall second. It starts at real time, and doubles every half
 * second up to 100.
 */
export const beatPace = ({ wallMs }: ClickerBeat): number => Math.min(100, 2 ** (wallMs / 500));

/** Makes a beat play at top speed, after a second press of the clicker. */
export const hurryBeat = (beat: ClickerBeat): void => void (beat.wallMs = Infinity);
