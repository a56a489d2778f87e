// Each change that may happen without an action, and the changes next to it that may not.
import { describe, expect, test } from 'vitest';
import type { Box } from '../../../src/scene/diagram/geometry.ts';
import { unexplainedChanges } from './compareFrames.ts';
import type { JudgedFrame, ServerFacts } from './compareFrames.ts';

const boxAt = (left: number, top: number, width = 90): Box => ({
  left,
  right: left + width,
  top,
  bottom: top + 50,
});

const factsOf = (shard: number, role: string, reasonsToShow = ''): ServerFacts => ({
  shard,
  role,
  reasonsToShow,
});

const marksOf = (unit: number, rows: number): JudgedFrame['marks'] =>
  new Map([['n1', { unit, placement: '', capacity: 10 * rows }]]);

const before: JudgedFrame = {
  boxes: new Map([
    ['n1', boxAt(0, 0)],
    ['n2', boxAt(100, 0)],
    ['n3', boxAt(0, 60)],
    ['n4', boxAt(100, 60)],
    ['s1', boxAt(0, 120)],
  ]),
  servers: new Map([
    ['n1', factsOf(0, 'master')],
    ['n2', factsOf(1, 'master')],
    ['n3', factsOf(0, 'replica')],
    ['n4', factsOf(1, 'replica')],
  ]),
  marks: marksOf(5, 4),
  amounts: new Map([['n1', 200]]),
  labelled: ['n1', 'n3'],
  hasMemoryLimit: false,
  peakAmount: 200,
  layoutReasons: '',
};

const moved = (frame: JudgedFrame, boxes: Record<string, Box>): JudgedFrame => ({
  ...frame,
  boxes: new Map([...frame.boxes, ...Object.entries(boxes)]),
});

const withFacts = (name: string, facts: ServerFacts): JudgedFrame => ({
  ...before,
  servers: new Map([...before.servers, [name, facts]]),
});

const opened = moved({ ...before, labelled: ['n1', 'n3', 's1'] }, { s1: boxAt(0, 120, 300) });
const promoted = moved(withFacts('n3', factsOf(0, 'master')), { n1: boxAt(0, 60), n3: boxAt(0, 0) });
const failed = moved(withFacts('n2', factsOf(1, 'master', 'dead')), { n2: boxAt(100, 0, 200) });
const unfolded = { ...failed, labelled: ['n1', 'n2', 'n3', 'n4'] };
const shrunk = { ...before, layoutReasons: 'an action', marks: marksOf(10, 2) };

describe('the judge', () => {
  test.for<[string, JudgedFrame]>([
    ['a group opens for a label', opened],
    ['a promoted replica changes places with its master', promoted],
    ['a narrow shard gets cards after its fault', unfolded],
    ['a square stands for more in less room', shrunk],
  ])('accepts that %s', ([, now]) => {
    expect(unexplainedChanges(before, now)).toEqual([]);
  });

  test.for<[string, JudgedFrame, string]>([
    ['a group opens without a label', { ...opened, labelled: ['n1', 'n3'] }, 's1 moves'],
    ['a group leaves its row', moved(opened, { s1: boxAt(0, 130, 300) }), 's1 moves'],
    ['a group slides along its row', moved(opened, { s1: boxAt(40, 120, 300) }), 's1 moves'],
    ['a group narrows for a label', moved(opened, { s1: boxAt(0, 120, 60) }), 's1 moves'],
    ['a server moves while a group opens', moved(opened, { n1: boxAt(0, 5) }), 'n1 moves'],
    ['another shard changes places', moved(promoted, { n2: boxAt(100, 60), n4: boxAt(100, 0) }), 'n2 moves'],
    ['the old master takes a new row', moved(promoted, { n1: boxAt(0, 70) }), 'n1 moves'],
    ['the old master stays in the same place', moved(promoted, { n1: boxAt(0, 0) }), 'n3 moves'],
    ['a fault moves a server, but unfolds none', failed, 'n2 moves'],
    [
      'a shard gets cards after the fault of another',
      { ...unfolded, servers: withFacts('n1', factsOf(0, 'master', 'dead')).servers },
      'n2 moves',
    ],
    ['a square stands for more in the same room', { ...shrunk, marks: marksOf(10, 4) }, 'stands for 10'],
    ['a square stands for less in less room', { ...shrunk, marks: marksOf(2, 2) }, 'stands for 2'],
    ['a server loses its marks', { ...opened, marks: new Map() }, 'n1 loses its marks'],
  ])('notices that %s', ([, now, finding]) => {
    expect(unexplainedChanges(before, now).join()).toContain(finding);
  });
});
