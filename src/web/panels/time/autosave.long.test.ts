// No click throws away a run in which a person has done something: when another run opens, the first one can be opened again.
// Uses the real engine, on a page without a window.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { create } from '../../../engine/index.ts';
import { readKept } from '../../../runs/share/kept.ts';
import { controls, frames, useStore } from '../../store/index.ts';
import { createHost } from '../../../worker/host.ts';
import type { FromWorker } from '../../../worker/protocol.ts';
import { loadSavedRuns } from '../../store/saving/savedRuns.ts';
import { discardOfferedRun, reopenOfferedRun, startAutosave, offeredRun } from './autosave.ts';
import { savedRunTexts } from '../../store/saving/runStorage.ts';
import { tabRuns } from '../../store/saving/tabRuns.ts';

const page = { frames: [] as (() => void)[], stop: () => undefined as void, leave: () => undefined as void };
/** On a slow machine, time passes whenever the engine looks at the clock. */
const wall = { ms: 0, isSlow: false };

function createStorage(): Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> {
  const held = new Map<string, string>();
  return {
    getItem: (key) => held.get(key) ?? null,
    setItem: (key, text) => void held.set(key, text),
    removeItem: (key) => void held.delete(key),
  };
}

/** Lets frames pass until the run is at its instant. */
function settle(): void {
  for (let i = 0; i < 40; i++) for (const frame of page.frames.splice(0)) frame();
}

beforeEach(() => {
  vi.useFakeTimers();
  const nothing = () => undefined;
  wall.isSlow = false;
  vi.stubGlobal('location', { href: '/' });
  vi.stubGlobal('history', { state: null });
  tabRuns.clear();
  vi.stubGlobal('addEventListener', (type: string, listener: (event: Event) => void) => {
    if (type === 'pagehide') page.leave = () => listener(new Event(type));
  });
  vi.stubGlobal('removeEventListener', nothing);
  for (const place of ['sessionStorage', 'localStorage']) vi.stubGlobal(place, createStorage());
  let say: (message: FromWorker) => void = nothing;
  const host = createHost({
    post: (message) => say(message),
    create,
    wall: { now: () => (wall.isSlow ? ++wall.ms : wall.ms), sliceMs: 1, share: 0 },
  });
  const soon = (frame: () => void): void => void page.frames.push(frame);
  controls.startPage({
    remote: { place: 'page', send: host.receive, listen: (next) => (say = next), close: nothing },
    clock: { now: () => 0, requestFrame: soon, soon, isHidden: () => false },
    opening: 'three-masters',
    playing: false,
  });
  settle();
  page.stop = startAutosave(loadSavedRuns().stored);
});
afterEach(() => {
  page.stop();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function act(id: string): void {
  controls.kill(id);
  settle();
}

test.each([
  ['another world', () => controls.openPreset('smallest')],
  ['another seed', controls.restartWithNewSeed],
])('%s leaves the run that was there to be gone back to', (_, leave) => {
  act('n1');
  const before = useStore.getState();
  leave();
  settle();
  expect(useStore.getState().branches.all[0]?.own).toEqual([]);
  const kept = offeredRun();
  if (!kept) throw new Error('nothing was kept');
  reopenOfferedRun(kept);
  settle();
  const { run, branches } = useStore.getState();
  expect(run).toMatchObject({ preset: 'three-masters', seed: before.run?.seed, config: before.run?.config });
  expect(branches).toEqual(before.branches);
  expect(offeredRun()).toBeNull();
});

test.each([
  ['another hash gets a banner', { hash: '0123456789abcdef' }, { rules: 3, verdict: 'other' }],
  ['the same hash gets none', {}, null],
])('a run of earlier rules with %s', (_, change, shared) => {
  act('n1');
  controls.openPreset('smallest');
  settle();
  const kept = offeredRun();
  if (!kept) throw new Error('nothing was kept');
  expect(kept.hash).toMatch(/^[0-9a-f]{16}$/);
  reopenOfferedRun({ ...kept, rules: 3, ...change });
  settle();
  expect(useStore.getState().shared).toEqual(shared && { ...shared, from: 'file' });
});

test("a world without a person's action is not offered again", () => {
  controls.openPreset('partition'); // this preset cuts its network itself
  settle();
  controls.openPreset('smallest');
  settle();
  expect(offeredRun()).toBeNull();
});

test('the first action in the next run ends the offer, also in a run that was opened again', () => {
  act('n1');
  act('n2');
  controls.openPreset('smallest');
  settle();
  const first = offeredRun() ?? expect.fail();
  act('n1');
  expect(offeredRun()).toBeNull();
  reopenOfferedRun(first);
  settle();
  expect(offeredRun()).toMatchObject({ preset: 'smallest' });
  act('n3');
  expect(offeredRun()).toBeNull();
  controls.openPreset('smallest');
  settle();
  expect(offeredRun()).toMatchObject({ preset: 'smallest' }); // it was not thrown away
});

test('what was kept in the last visit is offered, and gone when it is discarded', async () => {
  act('n1');
  vi.advanceTimersByTime(1000);
  page.stop();
  controls.openPreset('three-masters'); // like a new visit
  settle();
  page.stop = startAutosave(loadSavedRuns().stored);
  expect(offeredRun()).toMatchObject({ preset: 'three-masters', at: frames.current()?.at });
  await discardOfferedRun();
  expect(savedRunTexts()).toEqual([]);
});

test.each([
  ['a second passes', () => void vi.advanceTimersByTime(1000)],
  ['the page is left', () => page.leave()],
  ['another world opens', () => void controls.openPreset('smallest')],
])('a reopened run that is still catching up keeps its saved instant when %s', (_, happen) => {
  const saved = () => readKept(savedRunTexts()[0] ?? '');
  act('n1');
  controls.openPreset('smallest');
  settle();
  const kept = offeredRun();
  if (!kept) throw new Error('nothing was kept');
  const at = kept.at + 3_000_000;
  const reopen = (): void => reopenOfferedRun({ ...kept, at, hash: null });
  reopen();
  settle();
  vi.advanceTimersByTime(1000);
  expect(saved()?.at).toBe(at);
  wall.isSlow = true;
  reopen();
  for (let i = 0; i < 3; i++) for (const frame of page.frames.splice(0)) frame();
  expect(frames.current()?.at).toBeLessThan(at);
  happen();
  expect(saved()).toMatchObject({ at, branches: kept.branches });
});

test('a damaged run is passed over, and nothing is offered in its place that is none', () => {
  act('n1');
  vi.advanceTimersByTime(1000);
  page.stop();
  controls.openPreset('three-masters'); // like a new visit
  sessionStorage.setItem('hashslot.run', '{"rules":2,"conf');
  page.stop = startAutosave(loadSavedRuns().stored);
  expect(offeredRun()).toMatchObject({ preset: 'three-masters' }); // the latest run of all tabs
  page.stop();
  localStorage.setItem('hashslot.run', '[]');
  page.stop = startAutosave(loadSavedRuns().stored);
  expect(offeredRun()).toBeNull();
});
