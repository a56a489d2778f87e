// A tab of release 1.1 that reloads into this release gets its run back.
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { loadSavedRuns } from './savedRuns';

const storageFile = new URL(
  '../../../node/cli/testdata/released/rules-8-browser-storage.txt',
  import.meta.url,
);
const { sessionStorage: items } = JSON.parse(readFileSync(storageFile, 'utf8')) as {
  sessionStorage: Record<'hashslot.run' | 'hashslot.shownAt', string>;
};

function load(type: 'reload' | 'navigate', state: object | null = null) {
  const held = new Map(Object.entries(items));
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => held.get(key) ?? null,
    setItem: (key: string, text: string) => held.set(key, text),
    removeItem: (key: string) => held.delete(key),
  });
  vi.stubGlobal('location', { href: items['hashslot.shownAt'] });
  vi.stubGlobal('history', { state, replaceState: () => undefined });
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
  return loadSavedRuns();
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test("the browser's Reload resumes it, and a new visit offers it", () => {
  const run = { seed: 81, at: 10_151_770, beside: { config: { parameters: { appendonly: 'yes' } } } };
  expect(load('reload').resumed).toMatchObject(run);
  expect(load('navigate')).toMatchObject({ resumed: null, stored: run });
});

test('"Reload, keep the run" resumes it with its comparison and its speed', () => {
  const { comparedWith: second, ...first } = JSON.parse(items['hashslot.run']) as Record<string, unknown>;
  const handedOver = {
    first: JSON.stringify(first),
    second,
    compared: 1,
    setUp: [0],
    speed: 5,
    director: false,
  };
  const { resumed, stored } = load('reload', { handedOver });
  expect(resumed).toMatchObject({
    id: stored?.id,
    compared: 1,
    beside: { given: 3 },
    view: { speed: 5, director: false, setUp: [0] },
  });
});
