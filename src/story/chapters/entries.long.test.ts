// Which entries the story shows, and which it folds.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { chaptersOf } from './index.ts';
import { chapterText } from './text.ts';
import { storyEntriesOf, foldOldSteps } from './entries.ts';
import { withoutFirstRedirects } from './firstRedirects.ts';
import type { StoryEntry } from './entries.ts';
import { kill, playPreset, restart, say } from '../testdata/playPreset.ts';
import type { PresetSnapshot } from '../testdata/playPreset.ts';

const entriesIn = ({ notes, run }: PresetSnapshot) =>
  storyEntriesOf(withoutFirstRedirects(chaptersOf(notes, run)), null, notes);
const titles = (entries: readonly StoryEntry[]) =>
  entries.map(({ of }) => ('summary' in of ? chapterText(of, en).title : of.type));
const none = new Set<string>();

test('no redirect is told before the first action, and that of a person’s command is', () => {
  const idle = playPreset('three-masters', [], 1);
  expect(chaptersOf(idle.notes, idle.run).map(({ summary }) => summary.type)).toEqual(['redirected']);
  expect(entriesIn(idle)).toEqual([]);
  expect(titles(entriesIn(playPreset('three-masters', [[1, say('c1', 'GET name')]], 2)))).toContainEqual(
    expect.stringContaining('moved to n2'),
  );
});

test.each(['three-masters', 'sentinel'] as const)('the first failover is told whole: %s', (name) => {
  const entries = entriesIn(playPreset(name, [[2, kill('n1')]], 13));
  expect(entries.length).toBeGreaterThan(5);
  expect(foldOldSteps(entries, none)).toEqual(entries);
});

test('after the next action, a failover is its cause and its outcome, and what the reader has opened', () => {
  const acts = [
    [2, kill('n1')],
    [13, restart('n1')],
    [20, kill('n2')],
  ] as const;
  const entries = entriesIn(playPreset('three-masters', acts, 21));
  expect(titles(foldOldSteps(entries, none))).toEqual([
    'You killed n1',
    'n4 becomes master',
    'You brought back n1',
    'You killed n2',
  ]);
  const opened = new Set(entries.slice(1, 2).map(({ key }) => key));
  expect(titles(foldOldSteps(entries, opened))[1]).toContain('suspect');
});

test('a copy that fails is not folded', () => {
  const entries = entriesIn(playPreset('upgrade', [[7, kill('n2')]], 7.1));
  expect(foldOldSteps(entries, none).length).toBeLessThan(entries.length);
  expect(titles(foldOldSteps(entries, none))).toContain('n1 cannot read the full copy of n4');
});
