// Small jobs share one engine, and a long one that is no longer wanted holds nothing up.
import { afterEach, expect, test, vi } from 'vitest';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { createEngineQueue } from './engineQueue.ts';

afterEach(() => vi.useRealTimers());

function setUp() {
  const engines: { isClosed: boolean }[] = [];
  const queue = createEngineQueue(async (): Promise<EngineConnection> => {
    const state = { isClosed: false };
    engines.push(state);
    return {
      place: 'worker',
      send: vi.fn<() => void>(),
      listen: vi.fn<() => void>(),
      close: () => void (state.isClosed = true),
    };
  });
  return { engines, queue };
}

const wanted = new AbortController().signal;

test('jobs run in order on one engine, and one that was aborted while it waited never runs', async () => {
  const { engines, queue } = setUp();
  const done: string[] = [];
  const run = (name: string, signal: AbortSignal) => queue.run(async () => done.push(name), signal);
  await Promise.allSettled([run('a', wanted), run('b', AbortSignal.abort()), run('c', wanted)]);
  expect([done, engines]).toEqual([['a', 'c'], [{ isClosed: false }]]);
});

test('a job that goes on after it was aborted loses its engine, and the next job gets a new one', async () => {
  vi.useFakeTimers();
  const { engines, queue } = setUp();
  const control = new AbortController();
  const endless = queue.run(() => new Promise(() => control.abort('typed on')), control.signal);
  const both = Promise.allSettled([endless, queue.run(async () => 'drawn', wanted)]);
  await vi.runAllTimersAsync();
  expect(await both).toMatchObject([{ reason: 'typed on' }, { value: 'drawn' }]);
  expect(engines).toEqual([{ isClosed: true }, { isClosed: false }]);
});
