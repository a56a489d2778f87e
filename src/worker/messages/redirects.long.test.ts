// A redirect is a story of its own at the page's first speed: the real engine and the real host, with ticks counted by hand.
import { describe, expect, test } from 'vitest';
import { create, parseConfig } from '../../engine/index.ts';
import type { Config } from '../../engine/index.ts';
import type { Action, TimedAction } from '../../engine/record.ts';
import { presets } from '../../runs/scenarios/presets.ts';
import { createHost } from '../host.ts';
import type { Frame, FromWorker } from '../protocol.ts';

const TICK_MS = 40;

interface Opened {
  readonly config: Readonly<Record<string, unknown>>;
  readonly seed: number;
  readonly from: number;
  readonly timeline?: readonly TimedAction[];
}

function play({ config, seed, from, timeline = [] }: Opened) {
  const latest: { frame: Frame | null } = { frame: null };
  const post = (message: FromWorker): void => {
    if (message.type === 'panic') throw new Error(message.error);
    if (message.type === 'frame') latest.frame = message.frame;
  };
  const host = createHost({ post, create, wall: { now: () => 0, sliceMs: 1, share: 0 } });
  host.receive({ type: 'open', run: 1, config: parseConfig(config) as Config, seed, timeline, from });
  const tick = (): Frame => {
    host.receive({ type: 'tick', run: 1, elapsed: TICK_MS });
    return latest.frame as Frame;
  };
  tick();
  return { tick, act: (action: Action) => host.receive({ type: 'act', run: 1, action }) };
}

interface Held {
  readonly how: string;
  /** Wall ms from the first picture, and how long the picture holds. */
  readonly after: number;
  ms: number;
  /** What the middle shows when the hold is over. */
  told: string;
}

/** The redirects at which the picture holds in so many wall ms. */
function redirectsIn(tick: () => Frame, ms: number): Held[] {
  const all: Held[] = [];
  let holding = 0;
  for (let after = 0; after < ms; after += TICK_MS) {
    const frame = tick();
    const note = frame.notes.find(({ n }) => n === frame.holding);
    if (note?.type === 'redirected') {
      holding = note.n;
      all.push({ how: note.how, after, ms: 0, told: '' });
    }
    const last = all.at(-1);
    if (!last || frame.holding !== holding) continue;
    last.ms += TICK_MS;
    last.told = (frame.exchanges[0]?.hops ?? []).map(({ to, how }) => `${to} ${how}`).join(', ');
  }
  return all;
}

describe('a redirect', () => {
  test('is over when the first page opens, and is held for a person who plays that run from its start', () => {
    const first = presets.find(({ name }) => name === 'three-masters');
    if (!first) throw new Error('there is no first page');
    expect(redirectsIn(play(first).tick, 20_000)).toEqual([]);
    const held = redirectsIn(play({ ...first, from: 0 }).tick, 60_000);
    expect(held).toHaveLength(1);
    expect(held[0]?.after).toBeLessThan(30_000);
    expect(held[0]?.after, 'the first picture is read before').toBeGreaterThan(1000);
    expect(held[0]?.ms).toBeGreaterThanOrEqual(3000);
    expect(held[0]?.told).toMatch(/^n\d moved, n\d ok$/);
  });

  test('for this once is told while a slot moves: from the one that gives to the one that gets', () => {
    const config = { masters: 3, rate: 0 };
    const { nodes } = create(parseConfig(config) as Config, 7).survey();
    const idOf = (name: string) => nodes.find((each) => each.name === name)?.id ?? '';
    const { tick, act } = play({ config, seed: 7, from: 1_000_000 });
    act({ type: 'command', id: 'n1', argv: ['CLUSTER', 'SETSLOT', '15495', 'IMPORTING', idOf('n3')] });
    act({ type: 'command', id: 'n3', argv: ['CLUSTER', 'SETSLOT', '15495', 'MIGRATING', idOf('n1')] });
    for (let ms = 0; ms < 3000; ms += TICK_MS) tick();
    act({ type: 'command', id: 'c1', argv: ['GET', 'user:{a}'] });
    expect(redirectsIn(tick, 8000)).toMatchObject([{ how: 'ASK', told: 'n3 ask, n1 ok' }]);
  });
});
