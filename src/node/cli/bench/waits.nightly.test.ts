// While a scenario has more to show, no headline stands for long. The wall time is counted by hand, so it is the same anywhere.
import { expect, test } from 'vitest';
import { presets } from '../../../runs/scenarios/presets.ts';
import { visit } from './waits.ts';

test.each(presets)('$name makes progress within 5 s', { timeout: 120_000 }, (preset) => {
  expect(visit(preset).waits.filter(({ seconds }) => seconds > 5)).toEqual([]);
});
