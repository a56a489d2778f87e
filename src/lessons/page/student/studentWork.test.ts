// What counts of a student's work, through reloads, tabs, numbers and storage that is damaged or forbidden.
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { seededShare } from '../../../engine/index.ts';

// These tests need no built-in lesson, and reading all of them for each tab takes long.
vi.doMock('../../versions.ts', () => ({ recordedVersions: [] }));
afterAll(() => vi.doUnmock('../../versions.ts'));

function storageOf(entries: Readonly<Record<string, string>> = {}) {
  const items = new Map(Object.entries(entries));
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
  };
}

async function openTab(local: object, session: object = storageOf()) {
  vi.stubGlobal('localStorage', local);
  vi.stubGlobal('sessionStorage', session);
  vi.resetModules();
  const tab = { ...(await import('../navigation/stepState.ts')), ...(await import('./studentWork.ts')) };
  return { ...tab, first: (at = place) => tab.firstAnswer(tab.studentWorkStore.getState(), at) };
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

const place = { id: 'l1:9z.Ab3_-Ab3_-Ab3', step: 1, seed: 12, isFree: false };

test('an answer counts when it is committed, and stays through a reload, another tab and another number', async () => {
  const local = storageOf();
  const session = storageOf();
  (await openTab(local, session)).updateStepState(place, { chosen: 0 });
  const reloaded = await openTab(local, session);
  expect([reloaded.first(), reloaded.stepStateAt(place).chosen]).toEqual([undefined, 0]);
  reloaded.updateStepState(place, { chosen: 2 });
  reloaded.updateStepState(place, { phase: 'playing' });
  const other = await openTab(local);
  other.updateStepState(
    { ...place, id: place.id.replace(':', '%3A'), seed: 13 },
    { chosen: 1, phase: 'answered' },
  );
  expect([other.first(), other.first({ ...place, id: place.id.replace(':', '%3A') })]).toEqual([2, 2]);
});

test('a result that was watched without an answer leaves the question unanswered', async () => {
  const tab = await openTab(storageOf());
  tab.updateStepState(place, { phase: 'playing' });
  tab.updateStepState(place, { chosen: 1, phase: 'answered' });
  expect(tab.first()).toBeNull();
});

test('a presentation stores nothing, and gives the student’s choices back', async () => {
  const local = storageOf();
  const session = storageOf();
  const tab = await openTab(local, session);
  tab.updateStepState(place, { chosen: 0 });
  const before = [local.getItem('hashslot.work'), session.getItem('hashslot.predictions')];
  tab.beginPresentation();
  tab.updateStepState(place, { chosen: 1, phase: 'answered', isSolutionShown: true });
  tab.endPresentation();
  expect([local.getItem('hashslot.work'), session.getItem('hashslot.predictions')]).toEqual(before);
  expect(tab.stepStateAt(place)).toMatchObject({ chosen: 0, phase: 'asked', isSolutionShown: false });
});

test('the predictions of an earlier release count', async () => {
  const tab = await openTab(storageOf(), storageOf({ 'hashslot.predictions': `{"${place.id} 1 17":1}` }));
  expect(tab.first()).toBe(1);
});

test('a new student gets nothing of the last one, in no tab', async () => {
  const local = storageOf();
  const session = storageOf();
  (await openTab(local, session)).updateStepState(place, {
    chosen: 1,
    phase: 'answered',
    isSolutionShown: true,
  });
  (await openTab(local)).eraseWork(13);
  const tab = await openTab(local, session);
  expect([tab.workInStep(tab.studentWorkStore.getState(), place), tab.stepStateAt(place).chosen]).toEqual([
    {},
    null,
  ]);
  expect(tab.wasErased(tab.studentWorkStore.getState(), place.id)).toBe(true);
});

test('without storage, the first answer counts until the page is left', async () => {
  const tab = await openTab({}, {});
  tab.updateStepState(place, { chosen: 1, phase: 'answered' });
  tab.updateStepState(place, { chosen: 0, phase: 'answered' });
  expect(tab.first()).toBe(1);
});

test('damaged storage throws nothing', async () => {
  const local = storageOf();
  const tab = await openTab(local);
  const values = [
    'null',
    '7',
    '"a"',
    '[]',
    '[null]',
    '{}',
    '{"a 1":null}',
    '{"a 1":{"solved":7,"first":{}}}',
    '{',
  ];
  for (let seed = 0; seed < 200; seed++) {
    const fields = ['by', 'number', 'steps', 'erased'].map(
      (name, i) =>
        `"${name}":${i === 0 && seed % 2 ? '"b"' : values[Math.floor(seededShare(seed, i) * values.length)]}`,
    );
    local.setItem('hashslot.work', `{${fields.join()}}`);
    tab.recordSolutionSeen(place);
    expect(tab.workInStep(tab.studentWorkStore.getState(), place).hasSeen).toBe(true);
  }
});
