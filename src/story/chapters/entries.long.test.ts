// Which entries the story shows, and which it folds.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en';
import { chaptersOf } from '.';
import { chapterText } from './text';
import { entriesOf, folded, withoutFirstRedirects } from './entries';
import type { Entry } from './entries';
import { kill, play, restart, say } from '../testdata/played';
import type { Played } from '../testdata/played';

const entriesIn = ({ notes, run }: Played) =>
  entriesOf(withoutFirstRedirects(chaptersOf(notes, run)), null, notes);
const titles = (entries: readonly Entry[]) =>
  entries.map(({ of }) => ('summary' in of ? chapterText(of, en).title : of.type));
const none = new Set<string>();

test('no redirect is told before the first action, and that of a person’s command is', () => {
  const idle = play('three-masters', [], 1);
  expect(chaptersOf(idle.notes, idle.run).map(({ summary }) => summary.type)).toEqual(['redirected']);
  expect(entriesIn(idle)).toEqual([]);
  expect(titles(entriesIn(play('three-masters', [[1, say('c1', 'GET name')]], 2)))).toContainEqual(
    expect.stringContaining('moved to n2'),
  );
});

test.each(['three-masters', 'sentinel'] as const)('the first failover is told whole: %s', (name) => {
  const entries = entriesIn(play(name, [[2, kill('n1')]], 13));
  expect(entries.length).toBeGreaterThan(5);
  expect(folded(entries, none)).toEqual(entries);
});

test('after the next action, a failover is its cause and its outcome, and what the reader has opened', () => {
  const acts = [
    [2, kill('n1')],
    [13, restart('n1')],
    [20, kill('n2')],
  ] as const;
  const entries = entriesIn(play('three-masters', acts, 21));
  expect(titles(folded(entries, none))).toEqual([
    'You killed n1',
    'n4 becomes master',
    'You brought back n1',
    'You killed n2',
  ]);
  const opened = new Set(entries.slice(1, 2).map(({ key }) => key));
  expect(titles(folded(entries, opened))[1]).toContain('suspect');
});

test('a copy that fails is not folded', () => {
  const entries = entriesIn(play('upgrade', [[7, kill('n2')]], 7.1));
  expect(folded(entries, none).length).toBeLessThan(entries.length);
  expect(titles(folded(entries, none))).toContain('n1 cannot read the full copy of n4');
});
