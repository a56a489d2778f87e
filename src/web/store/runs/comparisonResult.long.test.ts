// The page measures each comparison, and has its result once the playback is there. Uses the real engine.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Mitigation } from '../../../offers/mitigation/mitigation.ts';
import { SECOND, kill, restart, runOf } from '../../../runs/comparison/testdata/runs.ts';
import { createMainThreadEngine } from '../../../worker/page/mainThreadEngine.ts';
import { chaptersOf } from '../../../story/chapters/index.ts';
import { controls, useLive, useStore } from '../index.ts';
import { compareAgainWith, continueWith, inputsOfSide } from './afterResult.ts';
import { currentComparisonResult, jumpToResult } from './comparisonResult.ts';

const alone = { deployment: 'standalone', rate: 2, reads: 0, parameters: { save: '' } };
const incidentAt = (seconds: number) =>
  [
    [seconds, kill('n1')],
    [seconds + 1, restart('n1')],
  ] as const;
const world = { ...runOf(alone, ...incidentAt(1), ...incidentAt(6)), from: 0, preset: null };

const frames: (() => void)[] = [];

/** Lets animation frames pass until a condition holds. */
const until = (condition: () => unknown): Promise<void> =>
  vi.waitFor(
    () => {
      for (const frame of frames.splice(0)) frame();
      expect(condition()).toBeTruthy();
    },
    { interval: 5, timeout: 120_000 },
  );

beforeEach(async () => {
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('location', { search: '?worker=off' });
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  vi.stubGlobal('requestAnimationFrame', (frame: () => void) => frames.push(frame));
  controls.startPage({ remote: createMainThreadEngine(), opening: world, playing: false });
  await until(() => useStore.getState().strip.actions.length > 0);
});

afterEach(async () => {
  controls.stopComparing();
  controls.pause();
  await until(() => !useStore.getState().playing);
  vi.unstubAllGlobals();
});

test('the result is there from its instant on, and gives way to a new action', async () => {
  controls.openBeside({ ...world, config: { ...alone, parameters: { appendonly: 'yes' } } });
  jumpToResult();
  await until(currentComparisonResult);
  const end = useLive.getState().at;
  expect(currentComparisonResult()).toMatchObject({ from: SECOND, until: end });
  controls.seek(end - 1);
  await until(() => !currentComparisonResult());
  controls.seek(end);
  await until(currentComparisonResult);
  controls.kill('n1');
  await until(() => !currentComparisonResult());
  jumpToResult();
  await until(() => currentComparisonResult()?.until === end + 60 * SECOND);
  // Neither side recovers, so later counters are no longer the result's.
  controls.seek(end + 61 * SECOND);
  await until(() => !currentComparisonResult());
});

test('the replay of a mitigation is about its incident, and pauses at the result', async () => {
  const mitigation: Mitigation = {
    kind: 'appendOnly',
    values: { appendonly: 'yes' },
    current: { appendonly: 'no' },
    isForLoss: true,
    faultAt: 6 * SECOND,
    since: 6 * SECOND,
    from: 5 * SECOND,
  };
  await controls.compareWithMitigation(mitigation);
  await until(() => currentComparisonResult() && !useStore.getState().playing);
  expect(currentComparisonResult()).toMatchObject({ from: 6 * SECOND, until: useLive.getState().at });
});

test('a change holds if the next one comes before the first frame', async () => {
  controls.openBeside(world);
  for (const side of [0, 1] as const)
    compareAgainWith(side, (run) => ({ ...run, config: { ...run.config, rate: 5 + side } }), {
      playing: false,
    });
  await until(() => useStore.getState().strip.actions.length > 0);
  expect([inputsOfSide(0), inputsOfSide(1)]).toMatchObject([
    { config: { rate: 5 }, timeline: world.timeline },
    { config: { rate: 6 }, timeline: world.timeline },
  ]);
});

test("a script's commands do not become the user's when the remedy goes on alone", async () => {
  controls.openPreset('two-masters');
  await until(() => useStore.getState().strip.actions.length > 0);
  await controls.compareWithMitigation({
    kind: 'minReplicas',
    values: { 'min-replicas-to-write': '1' },
    current: { 'min-replicas-to-write': '0' },
    isForLoss: true,
    faultAt: SECOND,
    since: SECOND,
    from: 0,
  });
  continueWith(1);
  controls.seek(10 * SECOND);
  await until(() =>
    useStore.getState().notes.some((note) => note.type === 'command' && note.argv[1] === 'x'),
  );
  const { notes, run } = useStore.getState();
  const summaries = run && chaptersOf(notes, run).map(({ summary }) => summary);
  expect(JSON.stringify(summaries)).not.toContain('"by":"you"');
});
