// The engine's host: it handles the page's messages, keeps the open runs, and answers each tick with one
// frame per run. Real time exists only in src/worker and src/node/bridge.
// Boundary: uses no DOM or worker API. The wall clock and the engine are passed in, so it runs in a worker,
// on a page and in tests.
import { MissingPart } from '../engine/index.ts';
import type { CreateSimulation } from '../runs/timeline/index.ts';
import { createClock, addComparedRun, tickClock } from './time/clock.ts';
import type { PlaybackClock, WallTimeBudget } from './time/clockState.ts';
import type { Bug } from './bugReport.ts';
import { followKey, wantData } from './frames/frames.ts';
import type { FromWorker, Job, RunNumber, ToWorker } from './protocol.ts';
import { handlePress, refusalOf } from './press.ts';
import { extendServedRun } from './servedRun.ts';
import { queryRun, openedMessageFields, hashAndTripleOf, currentTotalsOf, tripleOf } from './openRun.ts';
import type { OpenRun } from './openRun.ts';
import { handlePlaybackMessage, switchBranchAndSeek } from './time/playbackControls.ts';
import { renameOn } from '../runs/timeline/index.ts';

export interface HostOptions {
  readonly post: (message: FromWorker, transfer?: Transferable[]) => void;
  readonly create: CreateSimulation;
  readonly wall: WallTimeBudget;
}

export interface Host {
  receive(message: ToWorker): void;
}

/** Runs background jobs, which need no open run: see jobs.ts. */
export interface Jobs {
  run(job: Job): FromWorker;
  /** Posts a `panic` message, with the run as a transcript. */
  reportBug(bug: Bug): void;
}

export const isJob = (message: ToWorker): message is Job =>
  ['script', 'print', 'study', 'compare', 'countOrders', 'chart', 'trace'].includes(message.type);

/** A message for lazyHost.ts. A host that has all its code ignores it. */
type DownloadMessage = Extract<ToWorker, { type: 'loadParts' | 'skipStalled' | 'cancelPresses' }>;

const isAboutDownloads = (message: ToWorker): message is DownloadMessage =>
  ['loadParts', 'skipStalled', 'cancelPresses'].includes(message.type);

interface HostedRun {
  readonly clock: PlaybackClock;
  readonly side: OpenRun;
}

interface HostState extends HostOptions {
  readonly runs: Map<RunNumber, HostedRun>;
}

/** Creates a host. It answers an error with a `panic` message, but lets MissingPart through to its caller. */
export function createRunHost(options: HostOptions, jobs: Jobs): Host {
  const host: HostState = { ...options, runs: new Map() };
  return {
    receive(message) {
      const hosted = host.runs.get(message.run);
      try {
        if (message.type === 'open') openRun(host, message);
        else if (isJob(message)) options.post(jobs.run(message));
        else if (isAboutDownloads(message)) return;
        else if (hosted) handleRunMessage(host, hosted, message);
        // The page matches answers to queries by their order, so every query must get an answer.
        else if (message.type === 'query') options.post({ type: 'answer', run: message.run, answer: null });
        else if (message.type === 'act') options.post(refusalOf(message, 'noRun'));
      } catch (error) {
        if (error instanceof MissingPart) throw error;
        host.runs.delete(message.run);
        const broken = message.type === 'tick' ? hosted?.clock.playback.running : hosted?.side;
        const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
        jobs.reportBug({ error: text, message, run: broken ? tripleOf(broken) : null });
      }
    },
  };
}

function openRun(host: HostState, message: Extract<ToWorker, { type: 'open' }>): void {
  const { runs, create, wall, post } = host;
  const clock = runs.get(message.beside ?? 0)?.clock;
  // Close all other runs, except the first one if the new run is compared with it.
  for (const [number, { side }] of runs) if (side !== clock?.sides[0]) runs.delete(number);
  const hosted = clock
    ? { clock, side: addComparedRun(clock, message, create) }
    : hostedRunOf(createClock(message, { create, wall }));
  runs.set(message.run, hosted);
  post({ type: 'opened', run: message.run, ...openedMessageFields(hosted.side) });
}

const hostedRunOf = (clock: PlaybackClock): HostedRun => ({ clock, side: clock.sides[0] });

const answerQuery = (side: OpenRun, { question }: Extract<ToWorker, { type: 'query' }>) =>
  question.kind === 'totals'
    ? { answer: null, totals: currentTotalsOf(side) }
    : { answer: queryRun(side, question) };

function handleRunMessage(
  host: HostState,
  hosted: HostedRun,
  message: Exclude<ToWorker, Job | DownloadMessage | { type: 'open' }>,
): void {
  const { clock, side } = hosted;
  const { run } = message;
  switch (message.type) {
    case 'grow':
      if (!side.served) return;
      side.served.isOver = message.isOver;
      if (extendServedRun(side.served, message.actions, message.until)) side.framing.strip.changed = true;
      return;
    case 'act':
      return handlePress(host, clock, side, message);
    case 'follow':
      return followKey(side.framing, message.key);
    case 'subscribe':
      return wantData(side.framing, message.wanted);
    case 'tick':
      return answerTick(host, clock, message.elapsed);
    case 'hash':
      host.post({ type: 'hash', run, ...hashAndTripleOf(side, host.create) });
      return;
    case 'query':
      return host.post({ type: 'answer', run, ...answerQuery(side, message) });
    case 'restart':
    case 'replaceTimeline':
    case 'undo':
    case 'redo':
    case 'switchTo':
      return switchBranchAndSeek(clock, side, message);
    case 'nameBranch':
      return renameOn(side.branching, message.branch, message.name);
    case 'close':
      return closeRun(host, hosted, run);
    default:
      handlePlaybackMessage(clock, message);
  }
}

/**
 * Advances the clock and posts one frame per run. The first run's frame comes last, so the page has all
 * frames when that one arrives.
 */
function answerTick({ runs, post }: HostState, clock: PlaybackClock, elapsed: number): void {
  const frames = tickClock(clock, elapsed);
  const numbers = new Map([...runs].map(([number, { side }]) => [side, number]));
  for (const [i, side] of [...clock.sides.entries()].toReversed()) {
    const frame = frames[i];
    const run = numbers.get(side);
    if (frame && run !== undefined)
      post({ type: 'frame', run, frame }, [frame.metrics.buffer, frame.flights.buffer] as Transferable[]);
  }
}

function closeRun({ runs }: HostState, { clock, side }: HostedRun, run: RunNumber): void {
  runs.delete(run);
  const at = clock.sides.indexOf(side);
  if (at > 0) clock.sides.splice(at, 1);
}
