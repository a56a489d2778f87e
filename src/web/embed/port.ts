// The iframe's end of the MessageChannel to the host page: handles that page's requests, and reports what
// happens in the run.
// Boundary: player/messages.ts validates the messages. The host page can do only what a reader can do in the
// iframe.
import type { ShareRefusal } from '../../runs/share/refusal';
import { inSeconds, printTotals } from '../../runs/share/totals';
import { describeMistake } from '../../runs/transcript';
import { LONGEST_TEXT, readToFrame } from '../player/messages';
import type { ToFrame, ToPage } from '../player/messages';
import { controls, frames, useLive, useStore } from '../store';
import type { State } from '../store';
import { useDirection } from '../store/direction';
import { ending } from '../store/ending';
import { marksNow } from '../store/marks';
import { beats } from '../store/beats';
import { act, command } from './command';
import { cues } from './cues';
import { replay } from './ending';
import { endGlide } from './glide';
import { keep, restore } from './keeping';
import { forwardKeys } from './keys';
import { linkToRun } from './link';
import { awake, stopWaiting } from './seen';
import { hasTranscript } from './transcript';

interface Shown {
  readonly refusal: ShareRefusal | null;
}

export interface Scenes {
  /** Resolves when the figure in the iframe's own URL has been opened or refused. */
  readonly first: Promise<Shown>;
  /** Opens the figure of another URL without reloading the document. */
  readonly show: (address: { readonly search: string; readonly hash: string }) => Promise<Shown>;
}

type Post = (message: ToPage) => void;

const SECOND_US = 1_000_000;
const POST_EVERY_MS = 200;

/**
 * Serves the host page on this port: handles its messages, and starts sending it time, state, notes and
 * errors.
 */
export function answerOn(port: MessagePort, { first, show }: Scenes): void {
  const post: Post = (message) => port.postMessage(message);
  post({ type: 'hello' });
  const onUnusedKey = forwardKeys(post);
  /** Resolves with whether the latest figure has opened. The host page's requests wait for it. */
  let opening = opened(first, post);
  /**
   * The latest message. A slider sends `show` faster than runs open, so all but the last waiting one are
   * skipped.
   */
  let lastMessage: ToFrame | null = null;
  port.onmessage = ({ data }) => {
    const message = readToFrame(data);
    if (message) lastMessage = message;
    if (message?.type === 'show') {
      const { query: search, run } = message;
      const isSuperseded = () =>
        lastMessage !== message && lastMessage?.type === 'show' && lastMessage.query.includes('setting=');
      opening = opening.then((isOpen) => {
        if (isSuperseded()) return isOpen;
        endGlide();
        return opened(show({ search, hash: run && `#${run}` }), post);
      });
    } else if (message?.type === 'restore') opening = opening.then((isOpen) => isOpen && wake(message, post));
    else if (message?.type === 'unusedKey') onUnusedKey(message.key);
    else if (message) void opening.then((isOpen) => isOpen && obey(message, post));
  };
  postTime(post);
  postState(post);
  postNotes(post);
  postProblems(post);
}

/**
 * Resolves with true when the engine has the figure's run. If the run was refused, it reports that to the
 * host page and resolves with false.
 */
async function opened(result: Promise<Shown>, post: Post): Promise<boolean> {
  const { refusal } = await result;
  if (refusal) post({ type: 'refused', reason: reasonOf(refusal), isExplained: hasTranscript() });
  else await until(({ run }) => run !== null);
  return !refusal;
}

/**
 * Restores a saved figure, and answers the request when the run is back at its instant. Later requests wait
 * only until the run has opened, because a browser may delay rendering outside the viewport.
 */
async function wake({ id, kept }: Extract<ToFrame, { type: 'restore' }>, post: Post): Promise<boolean> {
  const opening = (async () => {
    const selection = restore(kept);
    await until(({ run }) => run !== null);
    controls.select(selection);
  })();
  answer(
    id,
    opening.then(() => awake(controls.arrival())).then(() => ''),
    post,
    () => {
      post(moment());
      void sayState(post);
    },
  );
  await opening.catch(() => undefined); // the answer has the reason
  return true;
}

const reasonOf = (refusal: ShareRefusal): string =>
  refusal.why === 'wrongLine'
    ? describeMistake({ ...refusal, message: refusal.expected })
    : `the run is refused: ${refusal.why}`;

const until = (predicate: (state: State) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (predicate(useStore.getState())) return resolve();
    const stop = useStore.subscribe((state) => {
      if (!predicate(state)) return;
      stop();
      resolve();
    });
  });

function obey(message: Exclude<ToFrame, { type: 'show' | 'restore' | 'unusedKey' }>, post: Post): void {
  if (['play', 'pause', 'replay'].includes(message.type)) stopWaiting();
  if (['play', 'pause', 'seek', 'speed'].includes(message.type)) endGlide();
  switch (message.type) {
    case 'play':
      return controls.play();
    case 'pause':
      return controls.pause();
    case 'replay':
      return replay();
    case 'seek':
      return controls.seek(Math.round(message.at * SECOND_US));
    case 'speed':
      return controls.speed(message.speed);
    case 'act':
      return answer(
        message.id,
        act(message.line).then(() => ''),
        post,
      );
    case 'command':
      return answer(message.id, awake(command(message.line, message.to)).then(JSON.stringify), post);
    case 'cue': {
      const done = cues[message.cue](message.value);
      return answer(
        message.id,
        done.then(() => (post(moment()), sayState(post))).then(() => ''),
        post,
      );
    }
    case 'keep':
      return answer(message.id, Promise.resolve().then(keep), post);
    case 'link':
      return answer(message.id, linkToRun().then(orTooLarge), post);
  }
}

function orTooLarge(link: string | null): string {
  if (link === null) throw new Error('the run is too large for a link');
  return link;
}

/** Sends the result or the error of `work` as the answer to request `id`, and then calls `after`. */
function answer(id: number, work: Promise<string>, post: Post, after?: () => void): void {
  const refuse = (refusal: string): void => post({ type: 'answer', id, text: '', refusal });
  void work
    .then(
      (text) =>
        text.length > LONGEST_TEXT
          ? refuse('the reply is too long')
          : post({ type: 'answer', id, text, refusal: '' }),
      (error: unknown) => refuse(error instanceof Error ? error.message : String(error)),
    )
    .then(after);
}

function moment(): ToPage {
  const { at, speed } = useLive.getState();
  const paused = !useStore.getState().playing;
  return { type: 'time', at: at / SECOND_US, speed, paused, ended: ending.getState().isEnd };
}

/**
 * Sends the current time whenever it changes. This is throttled to five messages a second, and the last value
 * is always sent.
 */
function postTime(post: Post): void {
  let timer = 0;
  let postedAt = -Infinity;
  const postNow = (): void => {
    timer = 0;
    if (!frames.current() || controls.isSeeking()) return;
    postedAt = performance.now();
    post(moment());
  };
  const schedule = (): void => {
    timer ||= window.setTimeout(postNow, Math.max(0, postedAt + POST_EVERY_MS - performance.now()));
  };
  useLive.subscribe(schedule);
  ending.subscribe(schedule);
  useStore.subscribe(({ playing }, before) => playing !== before.playing && schedule());
  schedule();
}

/**
 * Returns, for each mark's name, whether the run is paused at that mark. `queriedAt` is the instant at which
 * the totals were queried, and must be the mark's too.
 */
function standsAtMarks(queriedAt: number | undefined): Record<string, boolean> {
  const latest = frames.current();
  const marksHere = marksNow().filter(({ at }) => at === queriedAt && at === latest?.at && !latest.playing);
  const all = controls.opened()?.marks ?? [];
  return Object.fromEntries(all.map(({ name }) => [name, marksHere.some((mark) => mark.name === name)]));
}

/** Queries the totals and sends the figure's state, unless a seek is in progress. */
async function sayState(post: Post): Promise<void> {
  const isSettled = () => controls.hasArrived() && !controls.isSeeking() && !useStore.getState().isJumping;
  const queriedAt = frames.current()?.at;
  const totals = queriedAt !== undefined && isSettled() ? await controls.totals() : null;
  if (!totals || !isSettled()) return;
  const state = {
    totals: inSeconds(totals),
    numbers: printTotals(totals),
    headline: useDirection.getState().shown,
    marks: standsAtMarks(queriedAt),
    beats: { next: beats.getState().next !== null, back: beats.getState().back !== null },
  };
  post({ type: 'state', json: JSON.stringify(state) });
}

/** Sends the totals and the headline whenever they may have changed. The element ignores repeats. */
function postState(post: Post): void {
  let timer = 0;
  const schedule = (): void => {
    timer ||= window.setTimeout(() => {
      timer = 0;
      void sayState(post);
    });
  };
  beats.subscribe(schedule);
  useLive.subscribe(schedule);
  useDirection.subscribe(schedule);
  schedule();
}

/**
 * Sends `ready` when a run has reached its first instant, and then each of its notes, except during a seek.
 */
function postNotes(post: Post): void {
  let readyRun = 0;
  /** Whether a seek is in progress. A seek begins and ends with a frame that has `reset`. */
  let isJumping = false;
  frames.subscribe(({ run, at, reset, fresh }) => {
    if (run !== readyRun && at >= (controls.opened()?.from ?? Infinity)) {
      readyRun = run;
      post(moment());
      post({ type: 'ready' });
    }
    if (reset) isJumping = controls.isSeeking();
    if (run !== readyRun || reset || isJumping) return;
    for (const note of fresh) {
      const about = 'about' in note && typeof note.about === 'string' ? note.about : '';
      post({ type: 'note', what: note.type, process: note.process, about, at: note.at / SECOND_US });
    }
  });
}

function postProblems(post: Post): void {
  const postProblem = ({ problem, run }: State): void => {
    if (problem?.kind === 'missing' && !run)
      post({ type: 'error', reason: 'the engine could not be loaded' });
    if (problem?.kind === 'panic') post({ type: 'error', reason: problem.report });
    if (problem?.kind === 'engine') post({ type: 'error', reason: problem.text });
  };
  useStore.subscribe((state, before) => state.problem !== before.problem && postProblem(state));
  postProblem(useStore.getState());
}
