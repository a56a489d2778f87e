// Marks for puzzles, whose seed is fixed. src/lessons/cli/check.long.test.ts marks the work of a whole class.
import { expect, test } from 'vitest';
import { createMainThreadEngine } from '../../worker/page/mainThreadEngine.ts';
import { versionsOf } from '../versions.ts';
import { linksIn } from './pasted.ts';
import { engineOver } from '../play/replay.ts';
import threeStudents from '../testdata/puzzle-three-students.txt?raw';
import { judge } from './verdict.ts';

async function remarksOn(text: string) {
  const remarks = [];
  for await (const { verdict } of judge(linksIn(text), {
    engine: engineOver(createMainThreadEngine()),
    versionsOf,
    numbers: null,
  }))
    remarks.push(verdict.kind === 'judged' && verdict.reached ? verdict.remarks : verdict);
  return remarks;
}

test('three students who solve a puzzle in the same way get no remark', async () => {
  expect(await remarksOn(threeStudents)).toEqual([[], [], []]);
});

test('a forwarded link still shows by its number', async () => {
  const [ada = ''] = threeStudents.split('\n');
  const forwarded = ada.replace('Ada Lovelace', 'Max Planck');
  expect(await remarksOn(`${ada}\n${forwarded}`)).toEqual([[], [{ kind: 'sameSeed', row: 1 }]]);
});
