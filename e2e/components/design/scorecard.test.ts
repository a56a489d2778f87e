// The scorecard on the page, with real runs of small designs.
import { expect, test } from 'vitest';
import { all, click, find, get, press, textOf, texts } from '../controls.ts';
import { expectAttribute, expectText } from '../waiting.ts';
import { ONE_SERVER, applyText, holdScorecards, openBoard, untilScored } from './board.ts';

const CRASH = '[data-box="crash z1"]';

async function openWithoutDisk(): Promise<void> {
  await openBoard();
  await applyText('standalone save=""');
  await untilScored();
}

test('totals say what they were, and no number of the old design stays after a change', async () => {
  await openWithoutDisk();
  const crashed = textOf(get('[data-total="crash"] strong'));
  expect(crashed).toMatch(/^\d+ lost/);
  expect(textOf(get('.design-headline'))).toMatch(/^(If .*|In a rush), [\d,]+ orders/);
  await press('log', 'radio');
  await untilScored();
  expect(textOf(get('[data-total="crash"] strong'))).not.toContain('lost');
  expect(textOf(get('[data-total="crash"] > span'))).toBe(`before: ${crashed}`);

  await holdScorecards();
  await press('snapshot', 'radio');
  await expectText('.design-headline', 'Running the faults …');
  expect(texts('.score-counts')).toEqual(['running', 'running', 'running']);
  expect(texts('.score-total').join('')).toBe('');
  expect(all('.score-strip path')).toEqual([]);
});

test('a box plays its run to the same numbers, and Back returns to the design', async () => {
  await openWithoutDisk();
  const counts = textOf(get(`${CRASH} .score-counts`));
  const [lost, failed] = counts.match(/\d+/g) ?? [];
  await click(get(CRASH));
  await find('[data-node="n1"]');
  await expectAttribute('.strip', 'aria-valuenow', '28000');
  await expectAttribute('.play', 'aria-label', 'Play');
  expect(texts('.counters > *')).toEqual([`orders failed${failed}`, `orders lost${lost}`, 'orders doubled0']);
  await press(/Back to the design/);
  await expectText(`${CRASH} .score-counts`, counts);
});

test('a design that fails orders before any fault says that instead', async () => {
  await openBoard();
  await press('Write only with a replica', 'switch');
  await expectText('.design-headline', 'Orders fail before any fault');
  expect(all('.score-box')).toEqual([]);
});

test('in Korean, the board, its scorecard and its picture have no English sentence', async () => {
  await openBoard(`${ONE_SERVER}&lang=ko`);
  await untilScored();
  expect(textOf(get('.design-headline'))).toMatch(/주문 [\d,]+건/);
  expect(textOf(get('.workbench'))).not.toMatch(/[a-z]{3} [a-z]{3}/i);
  await press('공유');
  const svg = decodeURIComponent((await find('.design-preview')).getAttribute('src') ?? '');
  expect(svg).toContain('접수된 뒤 유실');
  expect(svg).not.toMatch(/served|Zone|fault/);
});
