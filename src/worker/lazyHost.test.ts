// A download that never ends. e2e/judges/loading has delayed and failing downloads in whole runs.
import { expect, onTestFinished, test, vi } from 'vitest';
import { create, parseConfig } from '../engine';
import type { Config } from '../engine';
import { createLazyHost } from './lazyHost';
import type { FromWorker } from './protocol';

const never = () => new Promise<never>(() => {});

test('a download that hangs is reported like one that fails, and the run can go on without it', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const answers: FromWorker['type'][] = [];
  const host = createLazyHost(
    { create, post: ({ type }) => void answers.push(type), wall: { now: () => 0, sliceMs: 28, share: 0 } },
    { installPart: never, loadJobs: never },
  );
  const config = parseConfig({ masters: 3 }) as Config;
  host.receive({ type: 'open', run: 1, config, seed: 7, timeline: [], from: 0 });
  host.receive({ type: 'act', run: 1, action: { type: 'command', id: 'c1', argv: ['LPUSH', 'list', 'a'] } });
  host.receive({ type: 'tick', run: 1, elapsed: 0 });

  await vi.advanceTimersByTimeAsync(10_000);
  expect(answers.at(-1)).toBe('loading');
  await vi.advanceTimersByTimeAsync(10_000);
  expect(answers.at(-1)).toBe('stalled');
  host.receive({ type: 'skipStalled', run: 1 });
  expect(answers.at(-1)).toBe('frame');
});
