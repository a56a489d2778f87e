// The texts of a client's requests in a still: their places, margins and backgrounds.
import { expect, test } from 'vitest';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { flow } from '../../scene/flow/index.ts';
import { pausedIn } from './testdata/paused.ts';
import { stillAfter } from './testdata/still.ts';

const cart = [
  'cluster masters=3 replicas=1 version=valkey-9.1',
  'client checkout SET {user:7}:cart book',
  'run for=1s',
];

/** Returns the numbers that the groups of `pattern` match in a picture. */
function numbersIn(svg: string, pattern: RegExp): number[] {
  expect(svg).toMatch(pattern);
  return pattern.exec(svg)?.slice(1).map(Number) ?? [];
}

test('the cross of a lost message is below the letters of its label', () => {
  const lost = [...cart, 'cut n1 | *', 'client checkout SET {user:7}:cart pen', 'run for=2s'];
  const { svg } = stillAfter(lost, { view: 'sequence' });
  const [baseline = 0] = numbersIn(svg, / y="([\d.]+)"[^>]*>SET \{user:7\}:cart pen</);
  const [top = 0] = numbersIn(svg, /,([\d.]+)l8,8/);
  expect(top - baseline).toBeGreaterThan(5);
});

test('a transparent sequence diagram has white behind its labels, and an opaque one its own background', () => {
  const fillsOf = (bare: boolean) =>
    new Set(stillAfter(cart, { view: 'sequence', bare }).svg.match(/(?<=<text [^>]*stroke=")#\w+/g));
  expect([fillsOf(true), fillsOf(false)]).toEqual([new Set(['#ffffff']), new Set(['#fbfaf7'])]);
});

test('a label of a sequence diagram hides a lane only around its letters, whatever the font', () => {
  const { svg } = stillAfter(cart, { view: 'sequence' });
  expect(svg).toMatch(/<text [^>]*paint-order="stroke"[^>]*>SET \{user:7\}:cart book</);
  expect(svg).not.toMatch(/<rect [^>]*fill-opacity/);
});

const redirect = [
  ...cart,
  'kill n1',
  'run until=promoted',
  'run for=1s',
  'client checkout GET {user:7}:cart',
];

test('in Flow, a command keeps a margin within its card', () => {
  const { clients } = pausedIn(flow, redirect, null, { width: 760, height: 570 }).scene;
  const [card] = clients;
  const command = card?.lines.find(({ kind }) => kind === 'command')?.text ?? '';
  const width = (card?.box.right ?? 0) - (card?.box.left ?? 0);
  expect(command).toBe('GET {user:7}:cart');
  expect(width - estimateTextWidth(command, 'mono', 12)).toBeGreaterThan(10);
});
