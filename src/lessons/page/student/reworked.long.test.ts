// The lesson "lost" is replaced by a version with other parts, answers and another goal. What was stored before must survive.
import { readFileSync } from 'node:fs';
import { afterAll, expect, test, vi } from 'vitest';
import type { Lesson } from '../../lesson.ts';
import { parseLesson } from '../../format/parse.ts';
import { linksIn } from '../../class/pasted.ts';
import { doneUpTo, findStep, nearestStep, stepsDone, storedStep } from '../../places.ts';
import { engineOver } from '../../play/replay.ts';
import { rubricOf } from '../../rubric.ts';
import reworked from '../../testdata/reworked.txt?raw';
import { judge } from '../../class/verdict.ts';
import recorded from '../../versions.jsonl?raw';
import { createMainThreadEngine } from '../../../worker/page/mainThreadEngine.ts';

// Test files share their modules, so these are loaded afresh and then forgotten.
vi.resetModules();
const added = JSON.stringify({ lesson: 'lost', ...rubricOf(parseLesson(reworked) as Lesson) });
vi.doMock('../../versions.jsonl?raw', () => ({ default: `${recorded}${added}\n` }));
const { versionsOf } = await import('../../versions.ts');
const { readProgress } = await import('./progress.ts');
const { readPredictions, updateStepState } = await import('../navigation/stepState.ts');
afterAll(() => {
  vi.doUnmock('../../versions.jsonl?raw');
  vi.resetModules();
});

const versions = versionsOf('lost');

test('old work keeps its marks, and work of an unknown version gets none', async () => {
  const links = readFileSync(new URL('../../testdata/class-rules-3.txt', import.meta.url), 'utf8');
  const [ada = '', grace = ''] = links.match(/^(Ada|Grace) .*/gm) ?? [];
  const named = ada.replace('lost.4&said=1.1.0', 'lost.task&said=gone.stays.ok');
  const text = [ada, grace, named, named.replace('&', '&v=99&'), named.replace('&', '&v=100&')].join('\n');
  const verdicts = [];
  for await (const { verdict } of judge(linksIn(text), {
    engine: engineOver(createMainThreadEngine()),
    versionsOf,
    numbers: null,
  }))
    verdicts.push(verdict);
  const old = { version: 1, part: 4, predictions: ['right', 'right', 'wrong'] };
  expect(verdicts).toMatchObject([
    { ...old, reached: true, remarks: [] },
    { ...old, reached: false, remarks: [] },
    { ...old, reached: true, remarks: [{ kind: 'copied' }] },
    { version: 99, part: 2, reached: false, predictions: ['right', 'wrong'] },
    { kind: 'unknownVersion', version: 100 },
  ]);
});

test('step= leads to the same step, or to the one that followed a removed step', () => {
  expect([1, 2, 3, 4, 5, 6].map((step) => findStep(versions, step))).toEqual([null, 4, null, 3, 2, null]);
  expect([1, 2, 3, 'wait', 6, 'never'].map((step) => nearestStep(versions, step))).toEqual([
    4,
    4,
    3,
    3,
    null,
    null,
  ]);
  expect([1, 2, 3, 4].map((step) => storedStep(versions, step))).toEqual(['new', 'task', 'limit', 'kill']);
});

test('the steps that were done stay done, and a new one is not', () => {
  expect(stepsDone(versions, 2)).toEqual([false, false, false, true]);
  const { lost = 0 } = readProgress(JSON.stringify({ lost: doneUpTo(versions, 2, 1) }));
  expect(stepsDone(versions, lost)).toEqual([true, false, false, true]);
});

const chosenIn = (text: string) => [...readPredictions(text)].map(([key, { chosen }]) => `${key}: ${chosen}`);

test('a stored answer stays that answer, and a removed one becomes none', () => {
  expect(chosenIn('{"lost 2 17":1,"lost 3 17":0,"lost 4 17":1,"l1:own 2 null":1}')).toEqual([
    'lost 4 17: 2',
    'l1:own 2 null: 1',
  ]);
  const setItem = vi.fn<(key: string, text: string) => void>();
  vi.stubGlobal('sessionStorage', { setItem });
  updateStepState({ id: 'lost', step: 4, seed: 3, isFree: false }, { chosen: 0 });
  vi.unstubAllGlobals();
  expect(setItem).toHaveBeenCalledWith('hashslot.predictions', '{"lost kill 3":"added"}');
  expect(chosenIn('{"lost kill 3":"added"}')).toEqual(['lost 4 3: 0']);
});
