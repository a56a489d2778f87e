// What the cases of a job have in common: their usual steps, and their tests in the simulation and on real servers.
import { describe, expect, test } from 'vitest';
import { formatReply } from '../../../src/runs/rediscli/index.ts';
import { withRedis } from '../needs.ts';
import { runReal } from './real.ts';
import { runSimulated } from './simulated.ts';
import type { Setup, Trial, TrialRunner } from './trial.ts';

export type Case = [name: string, Setup, steps: (trial: Trial) => Promise<object>, outcome: object];

const WINDOW_SECONDS = 3;
const MAX_WINDOWS = 8;

/** Whether the requests of some window, soon after now, all succeed. */
export async function works(trial: Trial, rate: number): Promise<boolean> {
  for (let window = 0; window < MAX_WINDOWS; window++) {
    const before = trial.requests();
    await trial.until('more requests have ended', async () => {
      const { succeeded, failed } = trial.requests();
      return succeeded + failed - before.succeeded - before.failed >= WINDOW_SECONDS * rate;
    });
    if (trial.requests().failed === before.failed) return true;
  }
  return false;
}

export const untilRole = (trial: Trial, server: string, role: 'master' | 'slave'): Promise<void> =>
  trial.until(`${server} is a ${role}`, async () =>
    formatReply(await trial.ask(server, 'ROLE')).includes(`"${role}"`),
  );

export async function failOver(trial: Trial): Promise<void> {
  await trial.kill('n1');
  await untilRole(trial, 'n2', 'master');
}

async function check(run: TrialRunner, [, setup, steps, outcome]: Case): Promise<void> {
  await run(setup, async (trial) => {
    expect(await works(trial, setup.rate), 'it works before the fault').toBe(true);
    expect(await steps(trial)).toEqual(outcome);
  });
}

export function testCases(cases: readonly Case[]): void {
  // A simulation holds the event loop, so none may run beside a real program.
  describe('in the simulation', () => {
    test.for(cases)('%s', (each) => check(runSimulated, each));
  });

  withRedis.describe('on real servers', () => {
    test.concurrent.for(cases)('%s', { timeout: 600_000 }, (each) => check(runReal, each));
  });
}
