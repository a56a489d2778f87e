// One press of a clicker: the run plays to its next turning point, and rests there on the result.
// Boundary: decides where and how fast; the clock moves.
import { firstKey } from '../../engine';
import type { Action, Note, TimedAction } from '../../engine';
import { isAction } from '../../engine/actions/notes';
import { NEWS_US } from '../../runs/timeline/results';
import type { Situation } from '../director/situation';
import type { Side } from '../side';

export interface Beat {
  /** More actions are scheduled, so it would not end by itself. */
  readonly isScripted: boolean;
  /** Null until a turning point has come. */
  restAt: number | null;
  /** What it rests on. The first consequence of a fault takes its place. A promotion waits for the other replicas. */
  restsOn: 'fault' | 'promotion' | 'other';
  /** The latest action, and whether a command on a key awaits its reply. */
  actedAt: number;
  isAsking: boolean;
  /** One wait often leads to another, a moment later. */
  settledAt: number;
  wallMs: number;
}

export const createBeat = (from: number, isScripted: boolean): Beat => ({
  isScripted,
  restAt: null,
  restsOn: 'other',
  actedAt: from,
  isAsking: false,
  settledAt: from + 3 * NEWS_US,
  wallMs: 0,
});

/** Long enough for requests to fail, and for a replica to fall behind, µs. */
const FAULT_US = 1_000_000;
/** Load and latency are averages, which need this long to show a change. */
const AVERAGED_US = 2_000_000;
/** Some waits never end, such as a copy that fails again and again. */
const PATIENCE_US = 30_000_000;

const faults: ReadonlySet<Note['type']> = new Set(['killed', 'unplugged', 'frozen', 'cut'] as const);

/** From a turning point to its result, µs; null for any other note. `isStep`: a failover is coming, and this is the first such note. */
function delayAfter(note: Note, isStep: boolean, { isAsking, isScripted }: Beat): number | null {
  switch (note.type) {
    case 'pfail':
    case 'fail':
    case 'electionStarted':
    case '+sdown':
    case '+odown':
    case '+elected-leader':
      return isStep ? 0 : null;
    case 'voteCounted':
      return isStep && note.votes === 1 && note.needed > 1 ? 0 : null;
    case 'reply':
    case 'gaveUp':
    case 'clientError':
      return isAsking && note.process !== 'w1' ? NEWS_US / 10 : null;
    case 'promoted':
      return 2 * NEWS_US;
    case 'replicaLinkUp':
      return isScripted ? 2 * NEWS_US : null;
    case '+switch-master':
      return 2 * FAULT_US;
    case 'conversionStep':
      return note.step === 'joining' ? FAULT_US : null;
    default:
      return null;
  }
}

const hopeful: ReadonlySet<string> = new Set([
  'unnoticed',
  'suspected',
  'waitingElection',
  'waitingVotes',
  'retry',
  'uncertain',
]);

/** Of many suspicions, the timeline marks the first. One that leads to no failover is no step. */
function isFailoverStep(note: Note, { framing }: Side): boolean {
  if (note.type !== 'voteCounted' && !framing.strip.marks.some(({ n }) => n === note.n)) return false;
  const { outlook = [], nodes = [] } = framing.survey ?? {};
  const masters = [
    ...outlook.flatMap(({ master, state }) => (hopeful.has(state) ? master : [])),
    ...nodes.flatMap(({ name, sentinelOutlook }) => (sentinelOutlook?.obstacle === null ? name : [])),
  ];
  return note.type === 'pfail' || note.type === 'fail' ? masters.includes(note.about) : masters.length > 0;
}

/** `note` is one that the story shows. Returns whether the beat now rests elsewhere. */
export function hearInBeat(beat: Beat, note: Note, side: Side): boolean {
  if (note.type === 'restarted' && note.at === beat.actedAt) beat.restAt = null;
  if (isAction(note)) beat.actedAt = note.at;
  if (note.type === 'command' && firstKey(note.argv) !== null) beat.isAsking = true;
  const isFault = faults.has(note.type);
  const delay = isFault ? FAULT_US : delayAfter(note, isFailoverStep(note, side), beat);
  if (delay === null) return false;
  const { restAt, restsOn } = beat;
  if (restAt !== null && note.at <= restAt && !(restsOn === 'fault' && note.at + delay < restAt))
    return false;
  const isPromotion = note.type === 'promoted' || note.type === '+switch-master';
  beat.restAt = note.at + delay;
  beat.restsOn = isFault ? 'fault' : isPromotion ? 'promotion' : 'other';
  return true;
}

/** Commands without a key only set something up. */
const beginsBeat = (action: Action): boolean => action.type !== 'command' || firstKey(action.argv) !== null;

/** Where the beat ends, as far as that is known now. A result is seen before the next scheduled action changes it. */
export function restOf(
  beat: Beat,
  now: number,
  actions: readonly TimedAction[],
  wait: Situation['waiting'],
): number {
  if (wait !== 'nothing' && now < beat.actedAt + PATIENCE_US)
    beat.settledAt = now + (wait === 'load' ? AVERAGED_US : 3 * NEWS_US);
  const ahead = actions.filter(({ at }) => at > now);
  const next = ahead.find(({ action }) => beginsBeat(action));
  if (beat.restAt !== null) {
    if (beat.restsOn === 'fault' && next?.action.type === 'heal') return next.at - 1;
    const extra =
      beat.restsOn === 'promotion' && (wait === 'copy' || wait === 'detection') ? PATIENCE_US / 3 : 0;
    return Math.min(beat.restAt + extra, (next?.at ?? Infinity) - 1);
  }
  if (ahead.length > 0 || wait === 'operation') return Infinity;
  return Math.max(now, beat.actedAt + (wait === 'nothing' ? FAULT_US : PATIENCE_US), beat.settledAt);
}

/** Virtual seconds per wall second: real time at first, and twice as fast each half second. */
export const paceIn = ({ wallMs }: Beat): number => Math.min(100, 2 ** (wallMs / 500));

/** A second press. */
export const hurryBeat = (beat: Beat): void => void (beat.wallMs = Infinity);
