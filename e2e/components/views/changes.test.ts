// Changes of a comparison's settings: none is dropped, however quickly they come.
import { fireEvent, screen, waitFor, within } from '@testing-library/dom';
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { linkToSentinelOrCluster } from '../../browser/views/comparisonLink.ts';
import { pass } from '../clock.ts';
import { all, click, find, get, openTab, press, textOf, texts, type, user } from '../controls.ts';
import { openPage } from '../page.ts';
import { CARD, card, openForResult, showWorld, skipToResult } from './comparing.ts';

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

test('a choice replays its side, or both, and the tab stays on that side with the focus', async () => {
  const valuesOf = async (letter: 'A' | 'B', ...names: string[]) => {
    await showWorld(letter);
    await pass(1500); // until the rows show only what the servers report
    return names.map(checked);
  };
  await openPage('?compare=sentinel-or-cluster');
  await openTab('Settings');
  await showWorld('B');
  await choose('fsync', /^before each reply/);
  await pass(1500);
  expect(screen.getByLabelText('Settings of')).toHaveDisplayValue('B only');
  expect(within(row('fsync')).getByRole('radio', { name: /^before each reply/ })).toHaveFocus();
  await showWorld('A');
  await choose('minReplicas', /^1/);
  await user().selectOptions(screen.getByLabelText('Settings of'), 'A and B');
  await choose('downAfter', /^5\ss/);
  await choose('disk', /^every write \(AOF\)/);
  const shared = ['minReplicas', 'disk', 'fsync'];
  expect(await valuesOf('A', 'downAfter', ...shared)).toEqual([
    '5 s',
    '1',
    'every write (AOF)',
    'once a second (default)',
  ]);
  expect(await valuesOf('B', ...shared)).toEqual(['0 (default)', 'every write (AOF)', 'before each reply']);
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
