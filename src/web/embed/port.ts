// The frame's side of the port to the page around it: does what that page asks for, and tells it what happens in the scene.
// Boundary: player/messages.ts reads what comes. The page can do what a reader can do in the frame, and nothing else.
import type { ShareRefusal } from '../../runs/share/refusal';
import { describeMistake } from '../../runs/transcript';
import { LONGEST_TEXT, readToFrame } from '../player/messages';
import type { ToFrame, ToPage } from '../player/messages';
import { controls, frames, useLive, useStore } from '../store';
import type { State } from '../store';
import { ending } from '../store/ending';
import { act, command } from './command';
import { replay } from './ending';
import { forwardKeys } from './keys';
import { linkToRun } from './link';
import { awake, stopWaiting } from './seen';
import { hasTranscript } from './transcript';

interface Shown {
  readonly refusal: ShareRefusal | null;
}

export interface Scenes {
  /** The scene of the frame's own address. */
  readonly first: Promise<Shown>;
  /** Shows another scene in this document. */
  readonly show: (address: { readonly search: string; readonly hash: string }) => Promise<Shown>;
}

type Post = (message: ToPage) => void;

const SECOND_US = 1_000_000;
const POST_EVERY_MS = 200;

export function answerOn(port: MessagePort, { first, show }: Scenes): void {
  const post: Post = (message) => port.postMessage(message);
  post({ type: 'hello' });
  const onUnusedKey = forwardKeys(post);
  /** What the page asks for waits for the scene before. */
  let scene = opened(first, post);
  port.onmessage = ({ data }) => {
    const message = readToFrame(data);
    if (message?.type === 'show') {
      const { query: search, run } = message;
      const next = scene.then(() => show({ search, hash: run && `#${run}` }));
      scene = opened(next, post);
    } else if (message?.type === 'unusedKey') onUnusedKey(message.key);
    else if (message) void scene.then((isOpen) => isOpen && obey(message, post));
  };
  postTime(post);
  postNotes(post);
  postProblems(post);
}

/** Resolves when the engine has the run of the scene, or with false when it was refused. */
async function opened(scene: Promise<Shown>, post: Post): Promise<boolean> {
  const { refusal } = await scene;
  if (refusal) post({ type: 'refused', reason: reasonOf(refusal), isExplained: hasTranscript() });
  else await until(({ run }) => run !== null);
  return !refusal;
}

const reasonOf = (refusal: ShareRefusal): string =>
  refusal.why === 'wrongLine'
    ? describeMistake({ ...refusal, message: refusal.expected })
    : `the run is refused: ${refusal.why}`;

const until = (holds: (state: State) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (holds(useStore.getState())) return resolve();
    const stop = useStore.subscribe((state) => {
      if (!holds(state)) return;
      stop();
      resolve();
    });
  });

function obey(message: Exclude<ToFrame, { type: 'show' | 'unusedKey' }>, post: Post): void {
  if (['play', 'pause', 'replay'].includes(message.type)) stopWaiting();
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
    case 'link':
      return answer(message.id, linkToRun().then(orTooLarge), post);
  }
}

function orTooLarge(link: string | null): string {
  if (link === null) throw new Error('the run is too large for a link');
  return link;
}

function answer(id: number, work: Promise<string>, post: Post): void {
  const refuse = (refusal: string): void => post({ type: 'answer', id, text: '', refusal });
  work.then(
    (text) =>
      text.length > LONGEST_TEXT
        ? refuse('the reply is too long')
        : post({ type: 'answer', id, text, refusal: '' }),
    (error: unknown) => refuse(error instanceof Error ? error.message : String(error)),
  );
}

function moment(): ToPage {
  const { at, speed } = useLive.getState();
  const paused = !useStore.getState().playing;
  return { type: 'time', at: at / SECOND_US, speed, paused, ended: ending.getState().isEnd };
}

/** Tells the present instant, at most five times a second, and the last one in any case. */
function postTime(post: Post): void {
  let timer = 0;
  let postedAt = -Infinity;
  const say = (): void => {
    timer = 0;
    if (!frames.current() || controls.isSeeking()) return;
    postedAt = performance.now();
    post(moment());
  };
  const soon = (): void => {
    timer ||= window.setTimeout(say, Math.max(0, postedAt + POST_EVERY_MS - performance.now()));
  };
  useLive.subscribe(soon);
  ending.subscribe(soon);
  useStore.subscribe(({ playing }, before) => playing !== before.playing && soon());
  soon();
}

/** Tells when a run stands at its first moment, and from then on what happens in it while time runs forward. */
function postNotes(post: Post): void {
  let ready = 0;
  /** The run hurries to another instant. It sets out and arrives with a frame that resets the page. */
  let isJumping = false;
  frames.subscribe(({ run, at, reset, fresh }) => {
    if (run !== ready && at >= (controls.opened()?.from ?? Infinity)) {
      ready = run;
      post(moment());
      post({ type: 'ready' });
    }
    if (reset) isJumping = controls.isSeeking();
    if (run !== ready || reset || isJumping) return;
    for (const note of fresh) {
      const about = 'about' in note && typeof note.about === 'string' ? note.about : '';
      post({ type: 'note', what: note.type, process: note.process, about, at: note.at / SECOND_US });
    }
  });
}

function postProblems(post: Post): void {
  const say = ({ problem, run }: State): void => {
    if (problem?.kind === 'missing' && !run)
      post({ type: 'error', reason: 'the engine could not be loaded' });
    if (problem?.kind === 'panic') post({ type: 'error', reason: problem.report });
    if (problem?.kind === 'engine') post({ type: 'error', reason: problem.text });
  };
  useStore.subscribe((state, before) => state.problem !== before.problem && say(state));
  say(useStore.getState());
}
