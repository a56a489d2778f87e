// After a loss, one press replays the user's actions beside a world with the setting that fits.
import { waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { pass } from '../clock.ts';
import { all, click, find, get, node, openTab, press, textOf, texts, type } from '../controls.ts';
import { expectToContain } from '../waiting.ts';
import { CARD, card, openForResult } from './comparing.ts';

const REMEDY = 'Would an append-only file help?';

async function loseWrites(): Promise<void> {
  await openForResult('?scenario=alone-rdb');
  await press('Kill n1');
  await press('Bring n1 back');
  await waitFor(() => expect(texts('.action-bar .primary')).toEqual([REMEDY]));
}

test('a restart loses writes, the append-only file is tried, and the run is back as it was', async () => {
  const lostNow = () => textOf(get('.counter[data-figure="lost"] dd'));
  const timeNow = () => get('.strip').getAttribute('aria-valuenow');
  await loseWrites();
  await press('Pause');
  expect(get('.play')).toHaveAccessibleName('Play');
  const [lost, time] = [lostNow(), timeNow()];

  await press(REMEDY);
  await waitFor(() => expect(texts('.world-name')).toEqual(['A appendonly no', 'B appendonly yes']));
  await expectToContain(CARD, 'no write is lost');
  expect(get('.result-numbers')).toHaveTextContent(`${lost} writes lost`);
  await click(within(card()).getByText('What this rests on'));
  expect(card()).toHaveTextContent('not simulated');
  expect(get('.play')).toHaveAccessibleName('Play');

  await press('Back to the story');
  await press('Stop comparing');
  expect(all('.other-pane')).toEqual([]);
  await waitFor(() => expect(timeNow()).toBe(time));
  expect(lostNow()).toBe(lost);
  expect(node('n1')).toHaveAttribute('data-process', 'up');
  expect(texts('.action-bar .primary')).toEqual(['Kill n1']);
});

test('the remedy can be kept', async () => {
  await loseWrites();
  await press(REMEDY);
  await press('Continue with B', 'button', await find(CARD));
  expect(all('.other-pane')).toEqual([]);
  await openTab('Settings');
  await expectToContain('[data-setting="disk"] [data-checked="true"]', /AOF|append|log|both/i);
});

test('the clicker never starts the mitigation', async () => {
  await loseWrites();
  await type('p');
  await find('.present-press');
  for (let presses = 0; location.search.includes('alone-rdb'); presses++) {
    expect(presses, 'presses before the next scenario').toBeLessThan(40);
    expect(get('.present-press')).not.toHaveTextContent(REMEDY);
    await type('{PageDown}');
    await pass(500);
    expect(all(`${CARD}, .other-pane`)).toEqual([]);
  }
});
