// The frame's side of the port to the page around it: does what that page asks for, and tells it what happens in the scene.
// Boundary: player/messages.ts reads what comes. The page can do what a reader can do in the frame, and nothing else.
import { refusalText } from '../../engine/actions/refusals';
import { readToFrame } from '../player/messages';
import type { ToFrame, ToPage } from '../player/messages';
import { controls, frames, front, useLive, useStore } from '../store';
import type { State } from '../store';
import { isMistake, parseTimed } from '../../runs/transcript';
import { forwardKeys } from './keys';
import { linkToRun } from './link';

interface Shown {
  readonly refusal: { readonly why: string } | null;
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
  /** What the page asks for waits for the scene before. */
  let scene = opened(first, post);
  port.onmessage = ({ data }) => {
    const message = readToFrame(data);
    if (message?.type === 'show') {
      const { query: search, run } = message;
      const next = scene.then(() => show({ search, hash: run && `#${run}` }));
      scene = opened(next, post);
    } else if (message) void scene.then(() => obey(message, post));
  };
  postTime(post);
  postNotes(post);
  postProblems(post);
  forwardKeys(post);
}

/** Resolves when the engine has the run of the scene, or when its link was refused. */
async function opened(scene: Promise<Shown>, post: Post): Promise<void> {
  const { refusal } = await scene;
  if (refusal) return post({ type: 'error', reason: `the run is refused: ${refusal.why}` });
  await until(({ opened: run }) => run !== null);
}

const until = (holds: (state: State) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (holds(useStore.getState())) return resolve();
    const stop = useStore.subscribe((state) => {
      if (!holds(state)) return;
      stop();
      resolve();
    });
  });

async function obey(message: Exclude<ToFrame, { type: 'show' }>, post: Post): Promise<void> {
  switch (message.type) {
    case 'play':
      return controls.play();
    case 'pause':
      return controls.pause();
    case 'seek':
      return controls.seek(Math.round(message.at * SECOND_US));
    case 'speed':
      return controls.speed(message.speed);
    case 'act':
      return post({ type: 'answer', id: message.id, text: '', refusal: await act(message.line) });
    case 'link': {
      const text = await linkToRun().catch(() => null);
      const refusal = text === null ? 'the run is too large for a link' : '';
      return post({ type: 'answer', id: message.id, text: text ?? '', refusal });
    }
  }
}

/** Returns why the action was refused, or an empty text. */
async function act(line: string): Promise<string> {
  const listed = useStore.getState().run?.config.servers.map(({ name }) => name);
  const parsed = parseTimed(`0s ${line}`, listed);
  if (isMistake(parsed)) return parsed.message;
  const { problem: before } = useStore.getState();
  controls.perform(parsed.action);
  await controls.look(front, { kind: 'keySlot', key: '' }); // the engine answers in order
  const { problem } = useStore.getState();
  if (problem === before || problem?.kind !== 'action') return '';
  controls.dismissProblem(); // the page knows it, and a reader has done nothing wrong
  return refusalText(problem.error);
}

function moment(): ToPage {
  const { at, speed } = useLive.getState();
  return { type: 'time', at: at / SECOND_US, speed, paused: !useStore.getState().playing };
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
  const say = ({ problem }: State): void => {
    if (problem?.kind === 'panic') post({ type: 'error', reason: problem.report });
    if (problem?.kind === 'engine') post({ type: 'error', reason: problem.text });
  };
  useStore.subscribe((state, before) => state.problem !== before.problem && say(state));
  say(useStore.getState());
}
