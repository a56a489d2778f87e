// The view of a scenario when nobody names one: in the playground, in a figure, and from a stored link.
import { expect, test } from 'vitest';
import { defaultView } from './defaultView.ts';
import { presetFor } from './presets.ts';
import { RULES } from '../share/rules.ts';
import type { PresetName } from './index.ts';
import { topics } from './topics.ts';

const runOf = (scenario: PresetName) => ({ scenario, config: presetFor(scenario).config });

test('the topics on lost writes and on partitions open in Flow', () => {
  const views = new Map(topics.map(({ name, scenario }) => [name, defaultView(runOf(scenario))]));
  expect(views.get('loss')).toBe('flow');
  expect(views.get('partition')).toBe('flow');
});

test('a link of release 1.0.0 keeps the view in which it was shared', () => {
  expect(defaultView({ ...runOf('lagging-replica'), storedRules: 7 })).toBe('ring');
  expect(defaultView({ ...runOf('lagging-replica'), storedRules: RULES })).toBe('flow');
  expect(defaultView({ ...runOf('partition'), storedRules: 7 })).toBe('flow');
});

test.each([
  ['lagging-replica', 'ring'],
  ['partition', 'ring'],
  ['sentinel', 'ring'],
  ['reshard', 'ring'],
  ['hash-tags', 'shards'],
  ['grow', 'shards'],
] as const)('a figure of %s keeps the view of release 1.0.0: %s', (scenario, view) => {
  expect(defaultView(runOf(scenario), 'released')).toBe(view);
});
