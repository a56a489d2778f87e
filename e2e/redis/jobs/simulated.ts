// A trial in the engine. Its counts are those that the page shows.
import { create } from '../../../src/engine/index.ts';
import type { Action, Instant } from '../../../src/engine/index.ts';
import type { Reply } from '../../../src/runs/rediscli/index.ts';
import { isMistake, parseTranscript } from '../../../src/runs/transcript/index.ts';
import { CACHE, CLIENT_TIMEOUT_MS, PATIENCE_MS } from './trial.ts';
import type { Setup, TrialRunner } from './trial.ts';

const SEED = 7;
const STEP_US = 20_000;

function configOf({ world, app, rate, retries, discovery }: Setup) {
  const { keys, ttlSeconds, databaseRate, databaseTimeoutMs } = CACHE;
  const client = `client-timeout=${CLIENT_TIMEOUT_MS}ms client-retry=${retries ? 'yes' : 'no'} client-discovery=${discovery}`;
  const cache = `keys=${keys} preload=${keys} cache-ttl=${ttlSeconds}s database-rate=${databaseRate} database-timeout=${databaseTimeoutMs}ms`;
  const script = parseTranscript(
    `${world} app=${app} rate=${rate} ${client} ${app === 'cache' ? cache : ''}`,
  );
  if (isMistake(script)) throw new Error(JSON.stringify(script));
  return script.world.config;
}

export const runSimulated: TrialRunner = (setup, use) => {
  const simulation = create(configOf(setup), SEED);
  const replies: Reply[] = [];
  simulation.listen({
    note: (note) => {
      if (note.type === 'reply') replies.push(note.reply);
    },
  });
  const app = () => simulation.survey().clients.find(({ name }) => name === 'w1')?.app;

  function act(action: Action): void {
    const refusal = simulation.act(action);
    if (refusal) throw new Error(JSON.stringify(refusal));
  }

  async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
    const deadline = simulation.now + PATIENCE_MS * 1000;
    while (!(await holds())) {
      if (simulation.now > deadline) throw new Error(`the simulation did not get there: ${what}`);
      simulation.runUntil((simulation.now + STEP_US) as Instant);
    }
  }

  return use({
    until,
    pass: async (ms) => simulation.runUntil((simulation.now + ms * 1000) as Instant),
    async ask(id, ...argv) {
      act({ type: 'command', id, argv });
      await until(`a reply from ${id}`, async () => replies.length > 0);
      return replies.pop() as Reply;
    },
    kill: async (id) => act({ type: 'kill', id }),
    restart: async (id) => act({ type: 'restart', id }),
    loseReplies: () => act({ type: 'cut', from: ['n1'], to: ['w1'], oneWay: true }),
    setRate: (rate) => act({ type: 'workload', rate }),
    requests() {
      const { requests = 0, failed = 0, ordersConfirmed = 0 } = simulation.survey().totals.app ?? {};
      // A page that is still loading counts as loaded, until it fails.
      return { succeeded: setup.app === 'orders' ? ordersConfirmed : requests - failed, failed };
    },
    async orders() {
      const view = app();
      if (view?.job !== 'orders') throw new Error('the job is not orders');
      const { doubled, placedAnyway, lost } = view.orders;
      return { doubled: doubled.count, placedAnyway: placedAnyway.count, lost: lost.count };
    },
  });
};
