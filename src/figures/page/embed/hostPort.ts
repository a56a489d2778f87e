// The iframe's end of the MessageChannel to the host page: handles that page's requests, and reports what
// happens in the run.
// Boundary: player/messages.ts validates the messages. The host page can do only what a reader can do in the
// iframe.
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { inSeconds, printTotals } from '../../../runs/totals.ts';
import { describeMistake } from '../../../runs/transcript/script.ts';
import { MAX_MESSAGE_TEXT_LENGTH, parseMessageToIframe } from '../player/messages.ts';
import type { MessageToIframe, MessageToHost } from '../player/messages.ts';
import { controls, frames, useLive, useStore, waitForState } from '../../../web/store/index.ts';
import type { State } from '../../../web/store/index.ts';
import { useAuthorOptions } from '../../../web/store/figure/authorOptions.ts';
import { figureEndStore } from '../../../web/store/figure/figureEndStore.ts';
import { currentMarks } from '../../../web/store/playback/marks.ts';
import { clickerHandlers } from '../../../web/store/figure/clickerHandlers.ts';
import { performLine, sendCommand } from './command.ts';
import { cueHandlers } from './cues.ts';
import { stepCount } from './deckSteps.ts';
import { replay } from './figureEnd.ts';
import { endGlide } from './glide.ts';
import { forwardKeys } from './keyForwarding.ts';
import { linkToRun } from './playgroundUrl.ts';
import { keepAwakeDuring, cancelAutoplay } from './visibility.ts';
import { hasTranscript } from './figureHash.ts';

interface OpenResult {
  readonly refusal: ShareRefusal | null;
}

export interface FigureLoader {
  /** Resolves when the figure in the iframe's own URL has been opened or refused. */
  readonly first: Promise<OpenResult>;
  /** Opens the figure of another URL without reloading the document. */
  readonly show: (address: { readonly search: string; readonly hash: string }) => Promise<OpenResult>;
}

type PostToHost = (message: MessageToHost) => void;

const SECOND_US = 1_000_000;
const POST_EVERY_MS = 200;

/** Loads the code that saves and restores a figure. If that fails, the host page's request is refused. */
const loadSavedFigure = () => import('./savedFigure.ts');

/**
 * Serves the host page on this port: handles its messages, and starts sending it time, state, notes and
 * errors.
 */
export function serveHostPage(port: MessagePort, { first, show }: FigureLoader): void {
  const post: PostToHost = (message) => port.postMessage(message);
  post({ type: 'hello' });
  const onUnusedKey = forwardKeys(post);
  /** Resolves with whether the latest figure has opened. The host page's requests wait for it. */
  let opening = waitUntilOpen(first, post);
  /**
   * The latest message from the host page. A slider sends `show` faster than runs open, so all waiting `show`
   * messages but the last are skipped.
   */
  let lastMessage: MessageToIframe | null = null;
  port.onmessage = ({ data }) => {
    const message = parseMessageToIframe(data);
    if (message) lastMessage = message;
    if (message?.type === 'show') {
      const { query: search, run } = message;
      const isSuperseded = () =>
        lastMessage !== message && lastMessage?.type === 'show' && lastMessage.query.includes('setting=');
      opening = opening.then((isOpen) => {
        if (isSuperseded()) return isOpen;
        endGlide();
        return waitUntilOpen(show({ search, hash: run && `#${run}` }), post);
      });
    } else if (message?.type === 'restore') {
      loadSavedFigure().catch(() => undefined); // while the engine starts; `handleRestore` reports a failure
      opening = opening.then((isOpen) => isOpen && handleRestore(message, post));
    } else if (message?.type === 'unusedKey') onUnusedKey(message.key);
    else if (message) void opening.then((isOpen) => isOpen && handleWhenOpen(message, post));
  };
  reportTime(post);
  reportState(post);
  reportNotes(post);
  reportProblems(post);
}

/** Returns why the figure has no run to show, if the page has given up on that for now. */
function failureOf({ problem, run }: State): string | null {
  const isMissing = problem?.kind === 'missing' || (problem?.kind === 'lost' && problem.now !== 'silent');
  if (isMissing && !run) return 'the engine could not be loaded';
  return problem?.kind === 'panic' ? problem.report : problem?.kind === 'engine' ? problem.text : null;
}

/**
 * Resolves with true when the engine has the figure's run, or could not be loaded. If the run was refused, it
 * reports that to the host page and resolves with false.
 */
async function waitUntilOpen(result: Promise<OpenResult>, post: PostToHost): Promise<boolean> {
  const { refusal } = await result;
  if (refusal) post({ type: 'refused', reason: describeRefusal(refusal), isExplained: hasTranscript() });
  else await waitForState((state) => state.run !== null || failureOf(state) !== null);
  return !refusal;
}

/**
 * Restores a saved figure, and answers the request when the run is back at the saved instant. Later requests
 * wait only until the run has opened, because a browser may delay rendering outside the viewport.
 */
async function handleRestore(
  { id, kept }: Extract<MessageToIframe, { type: 'restore' }>,
  post: PostToHost,
): Promise<boolean> {
  const opening = (async () => {
    const selection = (await loadSavedFigure()).restoreFigure(kept);
    await waitForState(({ run }) => run !== null);
    controls.select(selection);
  })();
  postAnswer(
    id,
    opening.then(() => keepAwakeDuring(controls.whenRunLoaded())).then(() => ''),
    post,
    () => {
      post(timeMessage());
      void postFigureState(post);
    },
  );
  await opening.catch(() => undefined); // the answer has the reason
  return true;
}

const describeRefusal = (refusal: ShareRefusal): string =>
  refusal.why === 'wrongLine'
    ? describeMistake({ ...refusal, message: refusal.expected })
    : `the run is refused: ${refusal.why}`;

type HostRequest = Exclude<MessageToIframe, { type: 'show' | 'restore' | 'unusedKey' }>;

/** Handles a request. Without a run, one that has a promise is refused, so that it does not run after a retry. */
function handleWhenOpen(message: HostRequest, post: PostToHost): void {
  const state = useStore.getState();
  if (state.run) handleRequest(message, post);
  else if ('id' in message)
    post({ type: 'answer', id: message.id, text: '', refusal: failureOf(state) ?? 'the scene was closed' });
  else void waitForState(({ run }) => run !== null).then(() => handleRequest(message, post));
}

function handleRequest(message: HostRequest, post: PostToHost): void {
  if (['play', 'pause', 'replay'].includes(message.type)) cancelAutoplay();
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
      return controls.setSpeed(message.speed);
    case 'act':
      return postAnswer(
        message.id,
        performLine(message.line).then(() => ''),
        post,
      );
    case 'command':
      return postAnswer(
        message.id,
        keepAwakeDuring(sendCommand(message.line, message.to)).then(JSON.stringify),
        post,
      );
    case 'cue': {
      const done = cueHandlers[message.cue](message.value);
      return postAnswer(
        message.id,
        done.then(() => (post(timeMessage()), postFigureState(post))).then(() => ''),
        post,
      );
    }
    case 'keep':
      return postAnswer(
        message.id,
        loadSavedFigure().then(({ saveFigure }) => saveFigure()),
        post,
      );
    case 'link':
      return postAnswer(message.id, linkToRun().then(orTooLarge), post);
  }
}

function orTooLarge(link: string | null): string {
  if (link === null) throw new Error('the run is too large for a link');
  return link;
}

/** Sends the result or the error of `work` as the answer to request `id`, and then calls `after`. */
function postAnswer(id: number, work: Promise<string>, post: PostToHost, after?: () => void): void {
  const refuse = (refusal: string): void => post({ type: 'answer', id, text: '', refusal });
  void work
    .then(
      (text) =>
        text.length > MAX_MESSAGE_TEXT_LENGTH
          ? refuse('the reply is too long')
          : post({ type: 'answer', id, text, refusal: '' }),
      (error: unknown) => refuse(error instanceof Error ? error.message : String(error)),
    )
    .then(after);
}

function timeMessage(): MessageToHost {
  const { at, speed } = useLive.getState();
  const paused = !useStore.getState().playing;
  return { type: 'time', at: at / SECOND_US, speed, paused, ended: figureEndStore.getState().isEnd };
}

/**
 * Sends the current time whenever it changes. This is throttled to five messages a second, and the last value
 * is always sent. The start of playback is sent at once.
 */
function reportTime(post: PostToHost): void {
  let timer = 0;
  let postedAt = -Infinity;
  let wasPaused = true;
  const postNow = (): void => {
    clearTimeout(timer);
    timer = 0;
    if (!frames.current() || controls.isSeeking()) return;
    postedAt = performance.now();
    wasPaused = !useStore.getState().playing;
    post(timeMessage());
  };
  const schedule = (): void => {
    // A short replay may be over before the timer fires, and the host page would get no `play` event.
    if (wasPaused && useStore.getState().playing) return postNow();
    timer ||= window.setTimeout(postNow, Math.max(0, postedAt + POST_EVERY_MS - performance.now()));
  };
  useLive.subscribe(schedule);
  figureEndStore.subscribe(schedule);
  useStore.subscribe(({ playing }, before) => playing !== before.playing && schedule());
  schedule();
}

/**
 * Returns, for each mark's name, whether the run is paused at that mark. `queriedAt` is the instant at which
 * the totals were queried, and a mark counts only if it is at that instant too.
 */
function pausedAtMarks(queriedAt: number | undefined): Record<string, boolean> {
  const latest = frames.current();
  const marksHere = currentMarks().filter(
    ({ at }) => at === queriedAt && at === latest?.at && !latest.playing,
  );
  const all = controls.currentOpening()?.marks ?? [];
  return Object.fromEntries(all.map(({ name }) => [name, marksHere.some((mark) => mark.name === name)]));
}

/** Queries the totals and sends the figure's state, unless a seek is in progress. */
async function postFigureState(post: PostToHost): Promise<void> {
  const isSettled = () => controls.hasRunLoaded() && !controls.isSeeking() && !useStore.getState().isJumping;
  const queriedAt = frames.current()?.at;
  const totals = queriedAt !== undefined && isSettled() ? await controls.fetchClientTotals() : null;
  if (!totals || !isSettled()) return;
  const state = {
    totals: inSeconds(totals),
    numbers: printTotals(totals),
    headline: useAuthorOptions.getState().shown,
    marks: pausedAtMarks(queriedAt),
    beats: { next: clickerHandlers.getState().next !== null, back: clickerHandlers.getState().back !== null },
    stepCount: stepCount(),
  };
  post({ type: 'state', json: JSON.stringify(state) });
}

/** Sends the totals and the headline whenever they may have changed. The element ignores repeats. */
function reportState(post: PostToHost): void {
  let timer = 0;
  const schedule = (): void => {
    timer ||= window.setTimeout(() => {
      timer = 0;
      void postFigureState(post);
    });
  };
  clickerHandlers.subscribe(schedule);
  useLive.subscribe(schedule);
  useAuthorOptions.subscribe(schedule);
  schedule();
}

/**
 * Sends `ready` when a run has reached its first instant, and then each of its notes, except during a seek.
 */
function reportNotes(post: PostToHost): void {
  let readyRun = 0;
  /** Whether a seek is in progress. A seek begins and ends with a frame that has `reset`. */
  let isJumping = false;
  frames.subscribe(({ run, at, reset, fresh }) => {
    if (run !== readyRun && at >= (controls.currentOpening()?.from ?? Infinity)) {
      readyRun = run;
      post(timeMessage());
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

function reportProblems(post: PostToHost): void {
  const postProblem = (state: State): void => {
    const reason = failureOf(state);
    if (reason !== null) post({ type: 'error', reason });
  };
  useStore.subscribe((state, before) => state.problem !== before.problem && postProblem(state));
  postProblem(useStore.getState());
}
