// A preset's actions that are still to come outlast a person's commands.
import { expect, test } from 'vitest';
import { create, parseConfig } from '../../engine/index.ts';
import type { Action, Config, Instant, TimedAction } from '../../engine/index.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import { print, revive, seek } from '../../runs/timeline/index.ts';
import { applyUserAction, createOpenRun, switchBranch } from '../openRun.ts';
import { allMarksOf } from '../frames/strip.ts';

const preset = presetNamed('split-brain');
const config = parseConfig({ ...preset?.config, preload: 0, rate: 1 }) as Config;
const set: Action = { type: 'command', id: 'c1', argv: ['SET', 'Mina', 'one'] };

function openAt(at: number, timeline: readonly TimedAction[] = preset?.timeline ?? []) {
  const ear = { note() {}, flight() {} };
  const side = createOpenRun({ type: 'open', run: 1, config, seed: 7, timeline, from: 0 }, create, ear);
  const go = (to: number | null): void => seek(side.player, to ?? 0);
  go(at);
  return { side, go, types: () => side.player.actions.map(({ action }) => action.type).join(' ') };
}

test.each<Action>([set, { type: 'type', id: 't1', line: 'ls' }, { type: 'add' }])(
  'the cut still comes after $type',
  (action) => {
    const { side, go, types } = openAt(3_000_000);
    go(11_000_000); // leaves checkpoints that have the cut alone
    go(3_000_000);
    expect(applyUserAction(side, action)).toBeNull();
    expect(types()).toBe(`${action.type} cut`);
    go(11_000_000);
    const afresh = openAt(11_000_000, side.player.actions);
    expect(side.player.simulation.hash()).toBe(afresh.side.player.simulation.hash());
  },
);

test('further commands stay on the same branch, and undoing and redoing them keeps the cut', () => {
  const { side, go, types } = openAt(3_000_000);
  for (const at of [3_100_000, 3_200_000]) {
    applyUserAction(side, set);
    go(at);
  }
  expect(side.branching.branches.all).toHaveLength(2);
  const seen = (['undo', 'undo', 'redo', 'redo'] as const).map((type) => {
    go(switchBranch(side, { type, run: 1 }));
    const { branches } = side.branching;
    const revived = revive({ ...branches, all: print(branches) });
    expect(revived.all.map(({ actions }) => actions)).toEqual(branches.all.map(({ actions }) => actions));
    return types();
  });
  expect(seen).toEqual(['command cut', 'cut', 'command cut', 'command command cut']);
});

test('a command in the past drops a person’s later actions, and those of a stored run', () => {
  const { side, go, types } = openAt(5_000_000);
  applyUserAction(side, { type: 'kill', id: 'n2' });
  go(3_000_000);
  applyUserAction(side, set);
  expect(types()).toBe('command cut');

  const kill: TimedAction = { at: 5_000_000 as Instant, action: { type: 'kill', id: 'n2' } };
  const stored = openAt(3_000_000, [...(preset?.timeline ?? []), kill]);
  applyUserAction(stored.side, set);
  expect(stored.types()).toBe('command');
});

test.each([
  ['scale-out', 'workload'],
  ['hot-key', 'workload workload'],
  ['split-brain', 'workload cut'],
])('a person’s rate drops only a scheduled rate: %s', (name, left) => {
  const { side, types } = openAt(3_000_000, presetNamed(name)?.timeline);
  applyUserAction(side, { type: 'workload', rate: 5 });
  expect(types()).toBe(left);
});

test('a drag has one mark, and one undo takes it back without the scenario’s own change before it', () => {
  const { side, go, types } = openAt(6_500_000, presetNamed('scale-out')?.timeline);
  const drag = (...instants: number[]): void => {
    for (const at of instants) {
      go(at);
      applyUserAction(side, { type: 'workload', rate: 5 });
    }
  };
  drag(6_500_000, 6_800_000, 9_000_000, 9_300_000, 9_600_000);
  const marks = allMarksOf(side.framing.strip, side.player.actions).filter(({ kind }) => kind === 'action');
  expect(marks.map(({ at }) => at)).toEqual([6_000_000, 9_000_000]);
  const left = (['undo', 'undo', 'redo', 'redo'] as const).map((type) => {
    go(switchBranch(side, { type, run: 1 }));
    return types().split(' ').length;
  });
  expect(left).toEqual([3, 1, 3, 6]);
});
