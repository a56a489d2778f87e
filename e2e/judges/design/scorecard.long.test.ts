// The scorecard of random designs: each box is its run, and names do not matter.
import { describe, expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { boxesOf } from '../../../src/design/faults.ts';
import { designIn } from '../../../src/design/testdata/designs.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import { countOrders } from '../../../src/runs/comparison/countOrders.ts';
import { sum } from '../../../src/runs/lists.ts';
import { countTranscript, writeBoxes } from './boxes.ts';
import { drawSketch, mirrorOf, printSketch } from './randomDesign.ts';
import type { Sketch } from './randomDesign.ts';

const scorecardOf = (sketch: Sketch) =>
  boxesOf(designIn(printSketch(sketch))).map(({ fault, zone, run }) => ({
    fault,
    zone,
    ...countOrders(run),
  }));

function expectCountsOfTranscripts(sketch: Sketch, scorecard: ReturnType<typeof scorecardOf>): void {
  const written = writeBoxes(sketch);
  expect(scorecard).toMatchObject(written.map(({ fault, zone }) => ({ fault, zone })));
  for (const [index, { fault, transcript, requests }] of written.entries()) {
    const said = scorecard[index] ?? expect.unreachable();
    const { ordersConfirmed, ordersLost: lost, ordersDoubled: doubled } = countTranscript(transcript);
    // Each of the rush's two changes of rate may move an order.
    expect(Math.abs(said.requests - requests), transcript).toBeLessThanOrEqual(fault === 'rush' ? 2 : 0);
    expect(said, transcript).toMatchObject({ failed: said.requests - ordersConfirmed, lost, doubled });
  }
}

test('orders that still wait at the end have failed', () => {
  const sketch: Sketch = {
    head: 'standalone latency=100ms',
    servers: [{ name: 'a', zone: 'z1' }],
    sentinels: [],
  };
  const scorecard = scorecardOf(sketch);
  expect(scorecard.some(({ waiting }) => waiting > 0)).toBe(true);
  expectCountsOfTranscripts(sketch, scorecard);
});

/** The orders of one second. Such a difference is luck, since timers begin at random. */
const LUCK = 20;

const hasFirstSentinelAtMaster = ({ servers, sentinels }: Sketch): boolean =>
  sentinels[0] === servers[0]?.zone;

/**
 * Whether orders may fail in one image's split, and be lost in the other's. The client listens to s1. If that was not
 * cut off with the master, the client stays there for 10 s after the split. With the guard, the new master would
 * have refused those orders.
 */
const tradesFailuresForLosses = (sketch: Sketch, mirror: Sketch): boolean =>
  sketch.head.includes('min-replicas') &&
  hasFirstSentinelAtMaster(sketch) !== hasFirstSentinelAtMaster(mirror);

describe.each(sweep(36, 4))('seed %i', (seed) => {
  const chance = chanceFrom(seed);
  const sketch = drawSketch(seed, chance);
  const mirror = mirrorOf(sketch, chance);
  let known: ReturnType<typeof scorecardOf> | undefined;
  const scorecard = () => (known ??= scorecardOf(sketch));

  test('each box has the counts of its transcript', () => {
    expectCountsOfTranscripts(sketch, scorecard());
  });

  test('its mirror image gets about the same totals', () => {
    const both = [scorecard(), scorecardOf(mirror)];
    for (const fault of ['crash', 'power', 'split', 'rush'])
      for (const count of ['failed', 'lost', 'doubled'] as const) {
        const withLost = fault === 'split' && count === 'failed' && tradesFailuresForLosses(sketch, mirror);
        const totals = both.map((boxes) =>
          sum(boxes.flatMap((box) => (box.fault === fault ? box[count] + (withLost ? box.lost : 0) : []))),
        );
        const [low, high] = [Math.min(...totals), Math.max(...totals)];
        const finding = `${fault}, ${count}: ${totals.join(' and ')}\n${printSketch(sketch)}\n\n${printSketch(mirror)}`;
        expect(high - low, finding).toBeLessThanOrEqual(Math.max(LUCK, high / 4));
      }
  });
});
