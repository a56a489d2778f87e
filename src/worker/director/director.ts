// The director sets the pace: it runs through waiting fast and slows down where something happens, so that one action tells its
// whole story in about a quarter of a minute. Pure: wall time is handed in, so that tests drive it by hand.
import { isLoss, isAction } from '../../engine/actions/notes';
import { isLabName } from '../../engine/names';
import type { Note } from '../../engine/record';
import { hasteAfter, isExchange, isNews } from './haste';
import type { Brief } from './haste';
import { isTurnComing, KEY_BY_KEY_PACE } from './situation';
import type { Situation } from './situation';
import { FLIGHT_PACE, STILL_PACE, VOTE_PACE } from './weight';
import { weightOf } from './weights';

export interface Director {
  nodeTimeoutMs: number;
  /** The pace while nothing happens. */
  usual: number;
  situation: Situation;
  /** Where the pace is heading while nothing happens; chosen once for each wait. */
  cruise: number;
  /** The present wait will end. */
  isWaiting: boolean;
  /** The instant at which play will pause (virtual µs), and the pace towards it while nothing is expected. */
  end: number;
  calm: number;
  /** Number of the note that the picture holds at, or 0; its weight, the wall ms that are left, and whether time stands still. */
  holding: number;
  weight: number;
  left: number;
  still: boolean;
  /** The pace after the last note of weight, and the wall ms since the picture moved on from it. */
  start: number;
  quiet: number;
  /** Wall ms since a person's last action, and the virtual µs of that action or of the last note of weight. */
  age: number;
  changedAt: number;
  /** Wall ms of waiting since that action, or since the last turning point. */
  waited: number;
  /** The node that took over in this story, and whether a person's command is part of it. Both decide which redirects matter. */
  promoted: string | null;
  commanded: boolean;
  /** The kinds of notes that have held the picture in this story, and the notes about each process. */
  readonly held: Set<string>;
  /** Wall ms in all, and when a redirect of each kind last held the picture. */
  wall: number;
  readonly redirects: Map<'MOVED' | 'ASK', number>;
  /** The instant until which a scenario's script has something to show, whether it sets the pace now, and the wall ms since its last news. */
  scriptEnd: number;
  isScripted: boolean;
  stale: number;
  hasWorkload: boolean;
  /** Load is felt only in real time, so only a failover is directed. */
  isRealTime: boolean;
  brief: Brief | null;
}

/** Nothing happens: heartbeats can be watched, a few a second. */
export const CALM_PACE = 1 / 4;
/** A tutorial's waits are meant in real time, and so is load. */
export const LAB_PACE = 1;
/** The pace at the beginning of a run, from which it speeds up: the first 20 ms take two seconds. */
const OPENING_PACE = 1 / 20_000;
/** Time speeds up: its pace doubles every so many wall ms. */
const DOUBLING_MS = 200;
/** If play pauses at a known instant, as at the end of a lesson's step, a calm until then passes in so many wall ms. */
const CALM_MS = 4000;
/** The wall ms in which a silence of one node timeout passes. */
const SILENCE_MS = 2000;
const ELECTION_DELAY_MS = 700;
const RETRY_MS = 2500;
/** A copy begins up to five virtual seconds after it was asked for (the master waits for others who want one). */
const COPY_PACE = 2;
/** Sentinels notice a master that is back only at their next INFO, and demote it at the one after. */
const RETURN_PACE = 8;
/** The first slots that move are watched one by one. Then time speeds up, so that thousands take about as long as a failover. */
const OPERATION_PACE = 12;
const OPERATION_DOUBLING_MS = 800;
const FASTEST = 100;
/** No headline should stand for 5 s while more is to come. Between these wall ms after a turning point, holds shrink to a tenth. */
const TURN_HURRY_FROM_MS = 1500;
const TURN_HURRY_FULL_MS = 3000;
/** From so many wall ms after a turning point, the pace of a wait doubles again and again. */
const PATIENCE_MS = 2400;
const IMPATIENT_DOUBLING_MS = 200;
/** The longest wait that depends on no setting: three of Sentinel's INFO periods. */
const LONGEST_RETURN_MS = 30_000;
/** A story older than this is hurried: holds shrink, down to a quarter at the second age. */
const HURRY_FROM_MS = 12_500;
const HURRY_FULL_MS = 17_000;
/** The share of its weight that a note keeps when the same was shown about another process. */
const ANOTHER = 0.35;
/** A redirect that belongs to no story holds the picture again after this long. */
const REDIRECT_AGAIN_MS = 90_000;
/** How long a vote, or the request for one, is seen flying. */
const VOTE_FLIES_MS = 1400;
/** What a lighter note that comes during a hold may add. */
const SHARE_MS = 350;

export const createDirector = (nodeTimeoutMs: number, usual = CALM_PACE): Director => ({
  nodeTimeoutMs,
  usual,
  situation: { waiting: 'nothing' },
  cruise: usual,
  isWaiting: false,
  end: Infinity,
  calm: usual,
  holding: 0,
  weight: 0,
  left: 0,
  still: false,
  start: CALM_PACE,
  quiet: 0,
  age: 0,
  changedAt: 0,
  waited: 0,
  promoted: null,
  commanded: false,
  held: new Set(),
  wall: 0,
  redirects: new Map(),
  scriptEnd: 0,
  isScripted: false,
  stale: 0,
  hasWorkload: true,
  isRealTime: false,
  brief: null,
});

/** Takes a note in; true when it has weight, so that the slice of virtual time ends here. */
export function hear(director: Director, note: Note): boolean {
  const { opens, from, still } = weightOf(note.type);
  if (opens && !('by' in note && note.by === 'operator')) openStory(director);
  if (note.type === 'promoted') director.promoted = note.process;
  if (note.type === 'command') director.commanded = true;
  if (director.brief?.even || !isMeant(director, note)) return false;
  const turns = isTurn(director, note);
  const hold = holdFor(director, note);
  if (opens || hold > 0) director.changedAt = note.at;
  if (hold <= 0) return false;
  if (isNews(note, director.promoted) || (!director.hasWorkload && isExchange(note))) director.stale = 0;
  if (turns && !('isUnnoticed' in director.situation)) director.waited = 0;
  if (director.left > 0 && hold <= director.weight) {
    director.left = Math.max(director.left, Math.min(SHARE_MS, hold));
  } else {
    director.left = Math.max(director.left, director.left > 0 ? 0.75 * hold : hold);
    director.holding = note.n;
    director.weight = hold;
    director.still = still === true;
  }
  director.start = from ?? CALM_PACE;
  director.quiet = 0;
  return true;
}

/** The first note of its kind in a story changes the headline. While a master is unnoticed, a suspicion may be about another node. */
const isTurn = ({ held }: Director, { type }: Note): boolean =>
  weightOf(type).turns === true && !held.has(type);

const isOfFailover = ({ situation }: Director, note: Note): boolean =>
  note.type !== 'redirected' &&
  (isLoss(note) || weightOf(note.type).turns === true || isTurnComing(situation));

/** Some notes matter only in some stories: redirects, answers to clients, votes refused by a node that has none. */
function isMeant(director: Director, note: Note): boolean {
  if (note.type === 'conversionStep') return true;
  if ('pace' in director.situation && !isAction(note)) return false;
  if (director.isRealTime && !isOfFailover(director, note)) return false;
  switch (note.type) {
    case 'redirected':
      return isRedirectMeant(director, note);
    case 'reply':
    case 'clientError':
    case 'gaveUp':
      return director.commanded;
    case 'added':
      return !isLabName(note.process);
    case 'voteRefused':
      return note.why !== 'notMaster';
    default:
      return true;
  }
}

/**
 * Traffic is redirected all the time. The picture holds at a redirect of a person's own command, at one to a new master, and at
 * the first in a while when all is well.
 */
function isRedirectMeant(director: Director, { how, to, causes }: Redirect): boolean {
  const { promoted, commanded, held, situation, wall, redirects } = director;
  const isNew = !held.has(redirectOf(how));
  if (commanded && causes.length > 0) return isNew;
  if (promoted !== null && isNew) return to === promoted;
  const isWell = situation.waiting === 'nothing' || situation.waiting === 'operation';
  return isWell && !held.has(`fail ${to} `) && wall - (redirects.get(how) ?? -Infinity) > REDIRECT_AGAIN_MS;
}

type Redirect = Extract<Note, { readonly type: 'redirected' }>;
const redirectOf = (how: Redirect['how']): string => `redirected ${how}`;

function openStory(director: Director): void {
  director.age = 0;
  director.waited = 0;
  director.promoted = null;
  director.commanded = false;
  director.held.clear();
}

/** Nothing for a note that has been shown, less for the same about another process, and less in a long story. */
function holdFor(director: Director, note: Note): number {
  const { hold, from } = weightOf(note.type);
  if (hold === 0) return 0;
  const { held } = director;
  if (note.type === 'redirected') {
    held.add(redirectOf(note.how));
    director.redirects.set(note.how, director.wall);
    return hold; // a redirect is a story of its own, however late it comes
  }
  if (note.type === 'conversionStep') return note.step === 'stopping' ? hold : 1;
  const subject = `${note.type} ${'about' in note ? note.about : ''} ${'epoch' in note ? note.epoch : ''}`;
  if (held.has(subject)) return 0;
  const share = held.has(note.type) ? ANOTHER : 1;
  const isSpared = isTurn(director, note) || from === VOTE_PACE;
  held.add(subject).add(note.type);
  return share * hold * (isSpared ? calmness(director) : leisure(director));
}

function calmness({ age }: Director): number {
  const hurry = (age - HURRY_FROM_MS) / (HURRY_FULL_MS - HURRY_FROM_MS);
  return 1 - 0.75 * Math.min(1, Math.max(0, hurry));
}

/** Also less when the next turning point is overdue. */
function leisure(director: Director): number {
  const hurry = (director.waited - TURN_HURRY_FROM_MS) / (TURN_HURRY_FULL_MS - TURN_HURRY_FROM_MS);
  return Math.min(calmness(director), 1 - 0.9 * clamp(hurry, 0, 1));
}

/** Learns what the run is waiting for, and when play will pause. */
export function look(director: Director, situation: Situation, now: number, end = Infinity): void {
  keepTime(director, situation, now, end);
  const before = director.situation;
  const due = 'due' in situation ? situation.due : null;
  const same =
    before.waiting === situation.waiting &&
    ('due' in before ? before.due : null) === due &&
    director.end === end;
  director.situation = situation;
  if ('isUnnoticed' in before && !('isUnnoticed' in situation)) director.waited = 0;
  if (director.end !== end) {
    director.end = end;
    director.calm =
      end === Infinity || director.isRealTime
        ? director.usual
        : clamp(paceFor(end, now, CALM_MS), CALM_PACE, FASTEST);
  }
  const isWaiting = willEnd(director, situation, now);
  if (same && isWaiting === director.isWaiting) return;
  if (isWaiting && !director.isWaiting) director.quiet = 0;
  if (!isWaiting) director.waited = 0;
  director.isWaiting = isWaiting;
  director.cruise = isWaiting ? cruiseFor(director, now) : director.calm;
}

/** A failover keeps its own pace, also in a script. */
function keepTime(director: Director, situation: Situation, now: number, end: number): void {
  director.isScripted = !director.isRealTime && now < director.scriptEnd && !isTurnComing(situation);
  if (!director.isScripted) director.stale = 0;
  if (end === Infinity) director.brief = null;
  const { brief } = director;
  if (!brief || brief.directedMs > 0) return;
  brief.even ??= clamp(paceFor(end, now, brief.restMs), FLIGHT_PACE, FASTEST);
  director.left = 0;
}

/** A wait that lasts longer than detection ever takes will not end: a minority suspects for ever. */
export function willEnd(
  { changedAt, nodeTimeoutMs }: Director,
  { waiting }: Situation,
  now: number,
): boolean {
  if (!['detection', 'gossip', 'copy', 'return'].includes(waiting)) return waiting !== 'nothing';
  const longestMs = Math.max(3 * nodeTimeoutMs + 2000, waiting === 'return' ? LONGEST_RETURN_MS : 0);
  return now - changedAt <= longestMs * 1000;
}

function cruiseFor({ situation, calm, nodeTimeoutMs }: Director, now: number): number {
  switch (situation.waiting) {
    case 'nothing':
    case 'load':
      return calm;
    case 'detection':
    case 'gossip':
      return clamp(nodeTimeoutMs / SILENCE_MS, CALM_PACE, FASTEST);
    case 'election':
      return clamp(paceFor(situation.due, now, ELECTION_DELAY_MS), CALM_PACE, FASTEST);
    case 'retry':
      return clamp(paceFor(situation.due, now, RETRY_MS), 1, FASTEST);
    case 'votes':
      return 0.02;
    case 'operation':
      return OPERATION_PACE;
    case 'copy':
      return COPY_PACE;
    case 'return':
      return RETURN_PACE;
  }
}

const paceFor = (due: number | null, now: number, wallMs: number): number =>
  due === null ? 1 : (due - now) / 1000 / wallMs;

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

/** Time stands still until the hold is over, so that notes of the same microsecond are shown one after the other. */
export const isStill = ({ left, still }: Director): boolean => still && left > 0;

/** Virtual seconds per wall second right now. */
export const pace = (director: Director): number =>
  director.brief?.even ?? Math.min(FASTEST, usualPace(director) * hasteAfter(director.stale));

function usualPace(director: Director): number {
  if (isStill(director)) return STILL_PACE;
  const isVoting = director.start === VOTE_PACE;
  if (director.left > 0) return isVoting ? VOTE_PACE : FLIGHT_PACE;
  if (isVoting && director.quiet < VOTE_FLIES_MS) return VOTE_PACE;
  const { situation } = director;
  if ('pace' in situation && situation.pace) return situation.pace;
  if (director.isRealTime && !isTurnComing(situation))
    return 'isKeyByKey' in situation ? KEY_BY_KEY_PACE : director.usual;
  const operating = director.situation.waiting === 'operation';
  const doubling = operating ? OPERATION_DOUBLING_MS : DOUBLING_MS * leisure(director);
  const start = operating ? Math.max(director.start, CALM_PACE) : director.start;
  const gathered = start * 2 ** (director.quiet / doubling);
  const cruise = impatient(director);
  return cruise < director.start ? cruise : Math.min(cruise, gathered);
}

/** The cruising pace, which grows in a long wait. That of a retry is chosen for its whole length. */
function impatient({ cruise, situation, waited }: Director): number {
  if (situation.waiting === 'retry') return cruise;
  return Math.min(FASTEST, cruise * 2 ** (Math.max(0, waited - PATIENCE_MS) / IMPATIENT_DOUBLING_MS));
}

/** Wall time passes. */
export function spend(director: Director, wallMs: number): void {
  const elapsedMs = wallMs * hasteAfter(director.stale);
  if (director.isScripted) director.stale += wallMs;
  if (director.brief) director.brief.directedMs -= wallMs;
  director.age += elapsedMs;
  director.wall += elapsedMs;
  // An operation shows its progress, and has a pace of its own.
  if (director.situation.waiting === 'operation') director.waited = 0;
  else if (director.isWaiting) director.waited += elapsedMs;
  const ofHold = Math.min(director.left, elapsedMs);
  director.left -= ofHold;
  director.quiet += elapsedMs - ofHold;
  if (director.left <= 0) {
    director.holding = 0;
    director.weight = 0;
  }
}

/** Forgets the story, because another instant of the run is shown. A run begins slowly, so that its first picture can be read. */
export function reset(director: Director, now: number): void {
  openStory(director);
  director.redirects.clear();
  Object.assign(director, {
    holding: 0,
    weight: 0,
    left: 0,
    quiet: 0,
    stale: 0,
    start: now === 0 && director.usual === CALM_PACE ? OPENING_PACE : CALM_PACE,
    changedAt: now,
  });
}

/** Queues are watched in real time. A pool may come or go during a run. */
export function followPool(director: Director, hasPool: boolean): void {
  if (director.isRealTime === hasPool) return;
  director.isRealTime = hasPool;
  director.usual = hasPool ? LAB_PACE : CALM_PACE;
}
