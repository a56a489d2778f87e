// One panel is open at a time, also with settings from releases in which several could be.
import { expect, test } from 'vitest';
import { panelOf, withPanel } from './panel';

test('a first visit shows the story', () => {
  expect(panelOf({ panels: {} })).toBe('story');
});

test('a run that was saved with open panes opens the first of them, under its present name', () => {
  expect(panelOf({ panels: { table: false, ledger: true, writes: true } })).toBe('writes');
  expect(panelOf({ panels: { steer: true } })).toBe('details');
});

test('opening one closes the other, and leaves open sections of the details alone', () => {
  const panels = withPanel({ panels: { terminal: true, 'section keys': true } }, 'writes');
  expect(panels).toEqual({ 'section keys': true, writes: true });
  expect(panelOf({ panels })).toBe('writes');
});
