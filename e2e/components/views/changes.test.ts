// Changes of a comparison's settings: none is dropped, however quickly they come.
import { fireEvent, screen, waitFor, within } from '@testing-library/dom';
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { linkToSentinelOrCluster } from '../../browser/views/comparisonLink.ts';
import { all, click, find, get, openTab, press, textOf, texts, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { CARD, card, openForResult, showWorld, skipToResult } from './comparing.ts';

const buttons = (name: string) => screen.queryAllByRole('button', { name });
const row = (name: string) => get(`[data-setting="${name}"]`);
const checked = (name: string) => textOf(get('[data-checked="true"]', row(name)));
const choose = async (name: string, value: string | RegExp) =>
  press(value, 'radio', await find(`[data-setting="${name}"]`));

/** Chooses a value in each of these lists, before the engine can answer. */
function selectAtOnce(lists: string, values: readonly string[]): void {
  for (const [index, value] of values.entries())
    flushSync(() => fireEvent.change(all(lists)[index] as HTMLElement, { target: { value } }));
}

async function copiedSettings(letter: string): Promise<string> {
  await press(`Copy ${letter}’s settings`);
  await screen.findByText(new RegExp(`^The lines of ${letter}`));
  return navigator.clipboard.readText();
}

test('one press replays with all choices of its side, and those of the other side stay', async () => {
  await openPage('?compare=sentinel-or-cluster');
  await openTab('Settings');
  await showWorld('B');
  await choose('fsync', /^before each reply/);
  await showWorld('A');
  await choose('downAfter', /^5\ss/);
  await choose('minReplicas', /^1/);
  await choose('disk', /^every write \(AOF\)/);
  expect(buttons('Replay with 3 changes in A')).toHaveLength(3);
  await press('In both', 'button', row('disk'));
  await waitFor(() => expect(checked('downAfter')).toMatch(/^5\ss/));
  expect(checked('minReplicas')).toBe('1');
  expect(buttons('In both')).toEqual([]);
  await showWorld('B');
  expect(checked('minReplicas')).toBe('1');
  expect(checked('disk')).toBe('every write (AOF)');
  expect(within(row('fsync')).getByRole('button', { name: 'Replay with it in B' })).toBeVisible();
});

test('"From now on" leaves other choices pending, and "Side by side" takes them all', async () => {
  await openPage('?scenario=sentinel');
  await openTab('Settings');
  await choose('minReplicas', /^1/);
  await choose('fsync', /^before each reply/);
  await choose('disk', /^every write \(AOF\)/);
  await press('From now on', 'button', row('disk'));
  await waitFor(() => expect(buttons('Side by side')).toHaveLength(2));
  await press('Side by side');
  await waitFor(() => expect(texts('.world-name').at(-1)).toContain('min-replicas-to-write 1'));
  expect(texts('.world-name').at(-1)).toContain('appendfsync always');
});

test('two quick changes both hold on the card', async () => {
  const expectTimeouts = () =>
    expect(texts(`${CARD} .setting-input > span[aria-hidden]`).slice(0, 2)).toEqual([
      expect.stringMatching(/^5\ss/),
      expect.stringMatching(/^2\ss/),
    ]);
  await openForResult(await linkToSentinelOrCluster('orders', 'kill'));
  await waitFor(() => expect(texts('.world-name')).toEqual(['A Sentinel', 'B Cluster']));
  await skipToResult();

  await click(within(card()).getByText('What this rests on'));
  await find('.result-basis select');
  selectAtOnce('.result-basis select', ['5000', '2000']);
  expect(card()).toHaveAttribute('aria-busy', 'true');
  expectTimeouts();
  await press('Share', 'button', card());
  expect(await copiedSettings('A')).toContain('down-after-milliseconds mymaster 5000');
  expect(await copiedSettings('B')).toContain('cluster-node-timeout 2000');
  await type('{Escape}');
  await waitFor(() => expect(card()).toHaveAttribute('aria-busy', 'false'));
  expectTimeouts();
});
