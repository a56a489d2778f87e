// What can be selected besides a process, and which of several messages a click selects.
import { expect, test } from 'vitest';
import { measurePath } from '../../scene/diagram/paths.ts';
import { messageDotAt } from '../../scene/draw/paintDots.ts';
import { createMessageAnimation } from '../../scene/diagram/messageAnimation.ts';
import type { MessageDot } from '../../scene/diagram/messageAnimation.ts';
import { linkName, messageName, parseLinkOrMessage } from '../../story/state/selectionNames.ts';

test('a selection is a process, a link or a message, and nothing else', () => {
  expect(parseLinkOrMessage(linkName('n1', 's12'))).toEqual({ from: 'n1', to: 's12', arrivesAt: null });
  expect(parseLinkOrMessage(messageName({ from: 'w1', to: 'n3', arrivesAt: 1_234_567 }))).toEqual({
    from: 'w1',
    to: 'n3',
    arrivesAt: 1_234_567,
  });
  for (const other of [null, '', 'n1', 'n1>n2', 'n1>n2@', 'n1-', 'n1-n2-n3'])
    expect(parseLinkOrMessage(other)).toBeNull();
});

test('the name of a listed server may have a dash or a dot, and is no link', () => {
  for (const name of ['cache-0', '11-6379', '10.0.0.1']) expect(parseLinkOrMessage(name)).toBeNull();
  const ends = { from: 'cache-0', to: '10.0.0.1' };
  expect(parseLinkOrMessage(linkName(ends.from, ends.to))).toEqual({ ...ends, arrivesAt: null });
  expect(parseLinkOrMessage(messageName({ ...ends, arrivesAt: 5 }))).toEqual({ ...ends, arrivesAt: 5 });
});

const mover = (key: string, x: number, progress: number): MessageDot =>
  ({
    key,
    path: measurePath([
      { x, y: 0 },
      { x, y: 100 },
    ]),
    progress,
    lead: null,
    gone: progress === 1,
  }) as MessageDot;

test('of several messages the nearest is meant, of those that have arrived none', () => {
  const movers = [mover('far', 0, 0.5), mover('near', 20, 0.5), mover('there', 18, 1)];
  const at = (x: number, y: number) =>
    messageDotAt({ ...createMessageAnimation(), movers }, { x, y }, 14)?.key ?? null;
  expect(at(12, 50)).toBe('near');
  expect(at(8, 50)).toBe('far');
  expect(at(18, 99)).toBeNull();
  expect(at(20, 90)).toBeNull();
});
