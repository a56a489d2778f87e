// An engine that carries out transcripts and replays shared runs: in a worker for the page, on the same thread in Node.
// Boundary: speaks the worker's protocol; verdict.ts knows what the answers mean.
import type { Fact } from '../../engine/index.ts';
import type { OrderResult } from '../../runs/comparison/result.ts';
import type { OrderTrial } from '../../runs/comparison/trial.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import type { Script } from '../../runs/transcript/index.ts';
import type { TranscriptResult, FromWorker, ToWorker } from '../../worker/protocol.ts';
import type { EngineConnection } from '../../worker/page/engineConnection.ts';

export interface ReplayResult {
  readonly hash: string;
  /** Whether each fact holds, in the order in which they were asked. */
  readonly holds: readonly boolean[];
}

export interface Engine {
  carryOut(script: Script): Promise<TranscriptResult>;
  /** Replays a run up to its instant, and returns its hash and which facts hold there. */
  replay(run: SharedRun, facts: readonly Fact[]): Promise<ReplayResult>;
  /** Runs one box of a scorecard. */
  countOrders(trial: OrderTrial): Promise<OrderResult>;
  close(): void;
}

type Answer<T extends FromWorker['type']> = Extract<FromWorker, { type: T }>;

/** Wraps a worker as an Engine. It takes one request at a time, and throws if the engine panics. */
export function engineOver(remote: EngineConnection): Engine {
  let onMessage: (message: FromWorker) => void = () => undefined;
  let runs = 0;
  remote.listen((message) => onMessage(message));

  const ask = <T extends FromWorker['type']>(message: ToWorker, type: T): Promise<Answer<T>> =>
    new Promise((resolve, reject) => {
      onMessage = (reply) => {
        if (reply.type === type) resolve(reply as Answer<T>);
        else if (reply.type === 'panic') reject(new Error(reply.error));
      };
      remote.send(message);
    });

  /** Ticks until the run has reached an instant. Each tick brings it as far as it gets in a second. */
  async function arrive(run: number, at: number): Promise<void> {
    const { frame } = await ask({ type: 'tick', run, elapsed: 1000 }, 'frame');
    if (frame.at < at || frame.behind) await arrive(run, at);
  }

  return {
    carryOut: async (script) => (await ask({ type: 'script', run: 0, script }, 'scripted')).done,
    async replay({ config, seed, timeline, at }, facts) {
      const run = ++runs;
      const actions = timeline.filter((action) => action.at <= at);
      await ask({ type: 'open', run, config, seed, timeline: actions, from: at }, 'opened');
      remote.send({ type: 'pause', run });
      await arrive(run, at);
      const { hash } = await ask({ type: 'hash', run }, 'hash');
      const { answer } = await ask({ type: 'query', run, question: { kind: 'facts', facts } }, 'answer');
      if (answer?.kind !== 'facts') throw new Error('the engine did not answer with facts');
      return { hash, holds: answer.facts.map(({ holds }) => holds) };
    },
    countOrders: async (trial) => (await ask({ type: 'countOrders', run: 0, trial }, 'ordersCounted')).result,
    close: () => remote.close(),
  };
}
