// The engine's host: it handles the page's messages, keeps the open runs, and answers each tick with one
// frame per run. Real time exists only in src/worker and src/node/bridge.
// Boundary: uses no DOM or worker API. The wall clock and the engine are passed in, so it runs in a worker,
// on a page and in tests.
import type { CreateSimulation } from '../runs/timeline';
import { createClock, join, settle, tick } from './time/clock';
import type { Clock, Wall } from './time/clockState';
import { isJob, runJob } from './jobs';
import type { Job } from './jobs';
import { followKey, wantData } from './frames/frames';
import type { FromWorker, RunNumber, ToWorker } from './protocol';
import { grow } from './served';
import { actOn, asSent, lookAt, nameBranch, openedAs, recordOf, totalsAt, tripleOf } from './side';
import type { Side } from './side';
import { steer, turnTo, answerSoon } from './time/steering';
import { createTracer } from './trace/tracer';

export interface HostOptions {
  readonly post: (message: FromWorker, transfer?: Transferable[]) => void;
  readonly create: CreateSimulation;
  readonly wall: Wall;
}

export interface Host {
  receive(message: ToWorker): void;
}

interface Held {
  readonly clock: Clock;
  readonly side: Side;
}

interface Holding extends HostOptions {
  readonly runs: Map<RunNumber, Held>;
}

export function createHost(options: HostOptions): Host {
  const host: Holding = { ...options, runs: new Map() };
  const trace = createTracer();
  return {
    receive(message) {
      const hosted = host.runs.get(message.run);
      try {
        if (message.type === 'open') open(host, message);
        else if (message.type === 'trace')
          options.post({ type: 'traced', run: message.run, trace: trace(message.wanted) });
        else if (isJob(message)) options.post(runJob(message, options.post));
        else if (hosted) answer(host, hosted, message);
        // The page matches answers to queries by their order, so every query must get an answer.
        else if (message.type === 'look') options.post({ type: 'seen', run: message.run, answer: null });
      } catch (error) {
        host.runs.delete(message.run);
        const broken = message.type === 'tick' ? hosted?.clock.playback.running : hosted?.side;
        options.post({
          type: 'panic',
          run: message.run,
          error: error instanceof Error ? (error.stack ?? error.message) : String(error),
          what: JSON.stringify(message),
          triple: broken ? tripleOf(broken) : null,
        });
      }
    },
  };
}

function open(host: Holding, message: Extract<ToWorker, { type: 'open' }>): void {
  const { runs, create, wall, post } = host;
  const clock = runs.get(message.beside ?? 0)?.clock;
  // Close all other runs, except the first one if the new run is compared with it.
  for (const [number, { side }] of runs) if (side !== clock?.sides[0]) runs.delete(number);
  const hosted = clock
    ? { clock, side: join(clock, message, create) }
    : alone(createClock(message, { create, wall }));
  runs.set(message.run, hosted);
  post({ type: 'opened', run: message.run, ...openedAs(hosted.side) });
}

const alone = (clock: Clock): Held => ({ clock, side: clock.sides[0] });

const seenIn = (side: Side, { question }: Extract<ToWorker, { type: 'look' }>) =>
  question.kind === 'totals' ? { answer: null, totals: totalsAt(side) } : { answer: lookAt(side, question) };

function answer(
  host: Holding,
  hosted: Held,
  message: Exclude<ToWorker, Job | { type: 'open' | 'trace' }>,
): void {
  const { clock, side } = hosted;
  const { run } = message;
  switch (message.type) {
    case 'grow':
      if (!side.served) return;
      side.served.isOver = message.isOver;
      if (grow(side.served, message.actions, message.until)) side.framing.strip.changed = true;
      return;
    case 'act': {
      if (side.served) {
        const action = asSent(side, message.action);
        return host.post({ type: 'forServers', run, action, isLive: clock.playback.isLive });
      }
      settle(clock);
      const refusal = actOn(side, message.action);
      if (refusal) host.post({ type: 'refused', run, error: refusal });
      else {
        clock.playback.steppedTo = 0;
        if (message.isTyped && message.action.type === 'command')
          clock.pendingReplies.set(message.action.id, 0);
        if (message.isTyped) answerSoon(clock, 1, message.lingers);
        if (message.action.type === 'type' || message.action.type === 'interrupt') answerSoon(clock);
      }
      return;
    }
    case 'follow':
      return followKey(side.framing, message.key);
    case 'want':
      return wantData(side.framing, message.wanted);
    case 'tick':
      return answerTick(host, clock, message.elapsed);
    case 'hash':
      host.post({ type: 'hash', run, ...recordOf(side, host.create) });
      return;
    case 'look':
      return host.post({ type: 'seen', run, ...seenIn(side, message) });
    case 'restart':
    case 'replaceTimeline':
    case 'undo':
    case 'redo':
    case 'switchTo':
      return turnTo(clock, side, message);
    case 'nameBranch':
      return nameBranch(side, message.branch, message.name);
    case 'close':
      return close(host, hosted, run);
    default:
      steer(clock, message);
  }
}

/**
 * Advances the clock and posts one frame per run. The first run's frame comes last, so the page has all
 * frames when that one arrives.
 */
function answerTick({ runs, post }: Holding, clock: Clock, elapsed: number): void {
  const frames = tick(clock, elapsed);
  const numbers = new Map([...runs].map(([number, { side }]) => [side, number]));
  for (const [i, side] of [...clock.sides.entries()].toReversed()) {
    const frame = frames[i];
    const run = numbers.get(side);
    if (frame && run !== undefined)
      post({ type: 'frame', run, frame }, [frame.metrics.buffer, frame.flights.buffer] as Transferable[]);
  }
}

function close({ runs }: Holding, { clock, side }: Held, run: RunNumber): void {
  runs.delete(run);
  const at = clock.sides.indexOf(side);
  if (at > 0) clock.sides.splice(at, 1);
}
