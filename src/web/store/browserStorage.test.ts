import { afterEach, expect, test, vi } from 'vitest';
import { DraftStorage } from '../../figures/page/editor/draftStorage.ts';
import { storeHandedInLink } from '../../lessons/page/class/handedInLinks.ts';
import { saveStepsDone } from '../../lessons/page/student/progress.ts';
import { recordSolutionSeen } from '../../lessons/page/student/studentWork.ts';

afterEach(() => vi.unstubAllGlobals());

function stubBrowser() {
  const items = new Map<string, string>();
  const persist = vi.fn<() => Promise<boolean>>(() => Promise.reject(new Error('refused')));
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
  });
  vi.stubGlobal('navigator', { storage: { persist } });
  return persist;
}

const drafts = () => new DraftStorage({ tab: () => localStorage, browser: () => localStorage });

test.each<[string, () => unknown]>([
  ['a draft', () => drafts().change({ text: 'standalone' }, 'edited')],
  ['progress', () => saveStepsDone('cache', 1)],
  ['work on a step', () => recordSolutionSeen({ id: 'cache', step: 1, seed: null, isFree: false })],
  ['a handed-in link', () => storeHandedInLink({ key: 'a 1 cache', address: '?class', lesson: 'cache' })],
])('saving %s asks for persistent storage, once', (_, save) => {
  const persist = stubBrowser();
  save();
  save();
  expect(persist).toHaveBeenCalledOnce();
});

test('the tour does not ask, and a browser without the API still saves', () => {
  const persist = stubBrowser();
  saveStepsDone('tour', 1);
  expect(persist).not.toHaveBeenCalled();
  vi.stubGlobal('navigator', {});
  expect(storeHandedInLink({ key: 'a 1 cache', address: '?class', lesson: 'cache' })).toBe(true);
});
