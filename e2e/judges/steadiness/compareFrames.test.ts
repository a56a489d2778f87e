// Without an action, only a group of sentinels may change its box: it widens for their labels.
import { expect, test } from 'vitest';
import { unexplainedChanges } from './compareFrames.ts';
import type { JudgedFrame } from './compareFrames.ts';

const boxAt = (left: number, top: number, height: number) => ({
  left,
  right: left + 90,
  top,
  bottom: top + height,
});

const before: JudgedFrame = {
  boxes: new Map([
    ['n1', boxAt(0, 0, 50)],
    ['s1', boxAt(0, 60, 50)],
  ]),
  marks: new Map([['n1', { unit: 5, placement: '' }]]),
  amounts: new Map([['n1', 10]]),
  openSentinels: new Map([['s1', '']]),
  hasMemoryLimit: false,
  peakAmount: 10,
  layoutReasons: '',
  roles: '',
};
const opened: JudgedFrame = {
  ...before,
  boxes: new Map([...before.boxes, ['s1', { ...boxAt(0, 60, 50), right: 300 }]]),
  openSentinels: new Map([['s1', 's1']]),
};

test('a group may open', () => {
  expect(unexplainedChanges(before, opened)).toEqual([]);
});

test.for<[string, Partial<JudgedFrame>]>([
  ['s1 moves', { openSentinels: new Map([['s1', '']]) }],
  ['s1 moves', { boxes: new Map([...opened.boxes, ['s1', boxAt(0, 80, 50)]]) }],
  ['n1 moves', { boxes: new Map([...opened.boxes, ['n1', boxAt(0, 0, 55)]]) }],
  ['n1 loses its marks', { marks: new Map() }],
])('the judge still notices that %s', ([finding, change]) => {
  expect(unexplainedChanges(before, { ...opened, ...change }).join()).toContain(finding);
});
