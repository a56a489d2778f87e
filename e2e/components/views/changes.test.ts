// Changes of a comparison's settings: none is dropped, however quickly they come.
import { fireEvent, screen, waitFor, within } from '@testing-library/dom';
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { linkToSentinelOrCluster } from '../../browser/views/comparisonLink.ts';
import { pass } from '../clock.ts';
import {
  all,
  chooseAction,
  click,
  fill,
  find,
  get,
  openTab,
  press,
  textOf,
  texts,
  type,
  user,
} from '../controls.ts';
import { openPage } from '../page.ts';
import { copied } from '../sharing/shareDialog.ts';
import { expectCount } from '../waiting.ts';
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
  await press(new RegExp(`^${letter} · `), 'radio', await find('dialog'));
  return copied(`Settings (side ${letter})`, `The lines of ${letter}`);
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

test('Undo takes back settings and actions in their order', async () => {
  const expectShown = async (...values: string[]) => {
    await pass(1500); // until the rows show only what the servers report
    expect(['downAfter', 'minReplicas'].map(checked)).toEqual(values);
  };
  await openPage('?compare=sentinel-or-cluster');
  await openTab('Settings');
  await find('[data-setting="downAfter"]');
  const usual = checked('downAfter');
  await choose('downAfter', /^2\ss/);
  await pass(1500);
  await choose('minReplicas', /^1/);
  await expectShown('2 s', '1');
  await chooseAction('n2', 'Kill n2');
  await expectCount('[data-node="n2"][data-process="dead"]', 2);
  await press('Undo');
  await expectCount('[data-node="n2"][data-process="dead"]', 0);
  await expectShown('2 s', '1');
  await press('Undo');
  await expectShown('2 s', '0 (default)');
  await type('{Control>}z{/Control}');
  await expectShown(usual, '0 (default)');
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
});

test('another number stands in order among the usual ones', async () => {
  await openPage('?scenario=sentinel');
  await openTab('Settings');
  await fill(await find('[data-setting="downAfter"] .typed-setting input'), '3 s');
  await type('{Enter}');
  await pass(500);
  expect(texts('[data-setting="downAfter"] [data-checked]')).toEqual(['2 s', '3 s', '5 s', '30 s (default)']);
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
