// The Traffic slider: on the page, and in a figure.
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, find, get, node, press, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectText, expectToContain } from '../waiting.ts';
import { isPlaying } from './steps.ts';

const load = () => Number(node('n1').getAttribute('data-load'));
const untilRate = (rate: number) => expectText('.traffic-rate', `${rate} requests a second`);

test('a drag overloads the server, and the slider follows the run back in time', async () => {
  await openPage('?scenario=too-busy&t=3s&autoplay=no&speed=1');
  const slider = await screen.findByRole('slider', { name: 'Traffic' });
  await untilRate(60);
  expect(slider).toHaveAccessibleDescription('This server is slowed to about 100 requests a second.');
  expect(load()).toBeCloseTo(0.6, 1);

  fireEvent.pointerDown(slider);
  fireEvent.input(slider, { target: { value: 600 } });
  await waitFor(() => expect(load()).toBeGreaterThan(0.98)); // before it is let go
  fireEvent.pointerUp(slider);
  await expectToContain('.transport', /0:(?:0[89]|[1-5]\d)/);
  expect(get('.traffic-rate')).toHaveTextContent(/^600 requests a second$/); // the scenario's own change has not come

  fireEvent.input(slider, { target: { value: 590 } });
  await waitFor(() => expect(slider).toHaveAttribute('aria-valuetext', '590 requests a second'));
  await type(' ', slider);
  expect(isPlaying()).toBe(false);
  await type('{Control>}z{/Control}');
  await untilRate(600);
  await type('{Control>}{Shift>}z{/Shift}{/Control}');
  await untilRate(590);
  await type('{Home}', get('.strip'));
  await untilRate(60);
});

test.each([
  ['scenario=scale-out', 1],
  ['scenario=scale-out&traffic=no', 0],
  ['scenario=scale-out&bare', 0],
  ['scenario=scale-out&bare&traffic', 1],
  ['scenario=scale-out&actions=kill n1', 0],
  ['scenario=scale-out&actions=workload rate=300', 1],
  ['scenario=three-masters', 0],
])(
  'a figure has the slider if its world is about load, unless its author leaves it out: %s',
  async (query, count) => {
    await openPage(`embed.html?${query}`);
    expect(all('.traffic-row')).toHaveLength(count);
  },
);

test('the slider keeps a mark at the rate that has overloaded the database', async () => {
  await openPage('?scenario=cache&speed=10');
  const slider = await screen.findByRole('slider', { name: 'Traffic' });
  await press(/^Kill n1/);
  await expectToContain('.sentence', 'Your site is down');
  expect(all('.traffic-former')).toEqual([]);
  fireEvent.input(slider, { target: { value: 80 } });
  expect(await find('.traffic-former')).toHaveAttribute('data-rate', '200');
});
