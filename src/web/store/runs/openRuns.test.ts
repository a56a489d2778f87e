// The transitions between one run, a comparison, a replayed remedy and a result.
import { beforeEach, expect, test } from 'vitest';
import { beside, front } from '../stores.ts';
import {
  chosenRun,
  comparedBranch,
  comparisonTitle,
  recordMitigation,
  replayedMitigation,
  setComparedBranch,
  setResultCardOpen,
  showComparison,
  showOneRun,
  triedOf,
  updatePair,
  useOpenRuns,
} from './openRuns.ts';
import type { TriedMitigation } from './openRuns.ts';

const tried: TriedMitigation = {
  mitigation: { kind: 'minReplicas', values: {}, current: {}, isForLoss: true, faultAt: 9, from: 5 },
  resume: { at: 12, isPlaying: false, actedAt: 1 },
};
const kind = () => useOpenRuns.getState().kind;

beforeEach(() => showOneRun(null));

test('one run has no title, branch, second side or result', () => {
  updatePair({ title: 'Two timeouts', chosen: beside });
  setComparedBranch(2);
  setResultCardOpen(true);
  expect(useOpenRuns.getState()).toEqual({ kind: 'one', tried: null });
});

test('a comparison that is closed leaves nothing to the next one', () => {
  showComparison();
  updatePair({ title: 'Two timeouts', chosen: beside });
  setComparedBranch(2);
  setResultCardOpen(true);
  expect([kind(), comparisonTitle(), comparedBranch()]).toEqual(['result', 'Two timeouts', 2]);
  showOneRun();
  showComparison();
  expect([kind(), comparisonTitle(), comparedBranch()]).toEqual(['comparison', '', null]);
  expect(chosenRun()).toBe(front);
});

test('a comparison that replaces a replay keeps its title and its card', () => {
  showComparison();
  recordMitigation({ ...tried, isShown: true });
  updatePair({ title: 'Two timeouts' });
  setResultCardOpen(true);
  showComparison(null);
  expect([kind(), comparisonTitle(), replayedMitigation()]).toEqual(['result', 'Two timeouts', null]);
});

test('a replay outlasts the card of its result, and its mitigation stays tried', () => {
  showComparison();
  recordMitigation({ ...tried, isShown: true });
  setResultCardOpen(true);
  expect(replayedMitigation()).toBe(tried.mitigation);
  setResultCardOpen(false);
  expect(kind()).toBe('replay');
  showOneRun();
  showComparison();
  expect([replayedMitigation(), triedOf()]).toEqual([null, tried]);
});
