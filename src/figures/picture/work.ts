// Work that needs a run: a generator that asks the page's own host for one frame at a time. A program carries it out at once. A page
// gives it an engine in a worker, so that it stays usable and can stop the work.
import { create } from '../../engine/index.ts';
import { createHost } from '../../worker/host.ts';
import type { Frame, FromWorker, ToWorker } from '../../worker/protocol.ts';
import type { EngineConnection } from '../../worker/page/engineConnection.ts';
import type { Trace } from '../../worker/trace/types.ts';

type WithoutRunNumber<M> = M extends unknown ? Omit<M, 'run'> : never;
export type Message = WithoutRunNumber<ToWorker>;

/** Messages for the host, and the wall ms of the tick that follows them. */
interface Step {
  readonly messages: readonly Message[];
  readonly elapsed: number;
}

/** The frame of a step, and the trace if it has asked for one. */
type Answer = Frame & { readonly trace?: Trace };

export type Work<T> = Generator<Step, T, Answer>;

function send(receive: (message: ToWorker) => void, { messages, elapsed }: Step): void {
  for (const message of [...messages, { type: 'tick', elapsed } as const]) receive({ ...message, run: 1 });
}

/**
 * Creates an engine that answers each step synchronously. The host's clock is stopped, so an answer does not
 * depend on the computer's speed.
 */
function createLocalEngine(): (step: Step) => Answer {
  const answers: FromWorker[] = [];
  const wall = { now: () => 0, sliceMs: Infinity, share: 0 };
  const host = createHost({ create, wall, post: (answer) => void answers.push(answer) });
  return (step) => {
    send((message) => host.receive(message), step);
    const trace = answers.find((each) => each.type === 'traced')?.trace;
    const answer = answers.splice(0).find(({ type }) => type === 'frame' || type === 'panic');
    if (answer?.type !== 'frame')
      throw new Error(answer?.type === 'panic' ? answer.error : 'the run has sent no frame');
    return { ...answer.frame, trace };
  };
}

/** Runs the work synchronously, by default on an engine of its own. */
export function carryOut<T>(work: Work<T>, answerTo = createLocalEngine()): T {
  let step = work.next();
  while (!step.done) step = work.next(answerTo(step.value));
  return step.value;
}

/** The answers that earlier work has got, by its first step. `next` has those to the steps after that one. */
export type AnswerCache = Map<string, { readonly answer: Answer; readonly next: AnswerCache }>;

/**
 * Runs the work like `carryOut`, but simulates nothing as long as it takes the same steps as earlier work. So
 * one simulation serves a figure in several languages and widths.
 */
export function carryOutCached<T>(work: Work<T>, cache: AnswerCache): T {
  const engine = createLocalEngine();
  const skipped: Step[] = [];
  let known = cache;
  return carryOut(work, (step) => {
    const key = JSON.stringify(step);
    let entry = known.get(key);
    if (entry) skipped.push(step);
    else {
      for (const earlier of skipped.splice(0)) engine(earlier);
      entry = { answer: engine(step), next: new Map() };
      known.set(key, entry);
    }
    known = entry.next;
    return entry.answer;
  });
}

/**
 * Runs the work on a remote engine, whose listener it replaces. Rejects with the signal's reason when that is
 * aborted.
 */
export async function carryOutOn<T>(
  engine: EngineConnection,
  work: Work<T>,
  signal: AbortSignal,
): Promise<T> {
  let hear = (_: FromWorker): void => undefined;
  engine.listen((answer) => hear(answer));
  const frameAfter = (asked: Step): Promise<Answer> =>
    new Promise((resolve, reject) => {
      let trace: Trace | undefined;
      hear = (answer) => {
        if (answer.type === 'traced') ({ trace } = answer);
        if (answer.type === 'frame') resolve({ ...answer.frame, trace });
        if (answer.type === 'panic') reject(new Error(answer.error));
      };
      send((message) => engine.send(message), asked);
    });
  let step = work.next();
  while (!step.done) {
    const frame = await frameAfter(step.value);
    if (engine.place === 'page') await new Promise((resume) => setTimeout(resume)); // the page draws meanwhile
    signal.throwIfAborted();
    step = work.next(frame);
  }
  return step.value;
}
