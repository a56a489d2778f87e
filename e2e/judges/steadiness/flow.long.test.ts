// Flow holds still: from one frame to the next, no row moves and no tile changes its scale without a reason.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds';
import { flow } from '../../../src/scene/flow';
import type { FlowScene } from '../../../src/scene/flow/shapes';
import { countWrites } from '../../../src/scene/flow/tileGrid';
import type { FrameGeometry } from './compareFrames';
import { playFrames } from './playFrames';
import type { RunToPlay, StageRecording } from './playFrames';
import { findingsIn, randomRunToPlay, scenario } from './runs';

/** A server's box reaches from its node to the end of the place for its caption. */
function geometryOf({ layout, strips }: FlowScene): FrameGeometry {
  const boxes = layout.islands
    .flatMap(({ rows }) => rows)
    .flatMap(({ names: [name = ''], label, strip, caption }) =>
      strip && caption ? [[name, { ...caption, left: layout.sizes.node, top: label.top }] as const] : [],
    );
  const marks = strips.map(
    ({ key, writesPerTile }) => [key, { unit: writesPerTile, placement: '' }] as const,
  );
  const amounts = strips.map(({ key, tiles }) => [key, countWrites(tiles)] as const);
  return { boxes: new Map(boxes), marks: new Map(marks), amounts: new Map(amounts) };
}

const play = (run: RunToPlay): StageRecording[] => playFrames(run, { view: flow, geometryOf });

/** Returns the rows that move. The scale is judged apart, since a strip has far fewer marks than a card. */
const movesIn = (recordings: readonly StageRecording[]): string[] =>
  findingsIn(
    recordings.map(({ stage, frames }) => ({
      stage,
      frames: frames.map((frame) => ({ ...frame, marks: new Map() })),
    })),
  );

const runs: Record<string, RunToPlay> = {
  'a partition': scenario('partition', 14),
  'a failover to a lagging replica': scenario('lagging-replica', 12, [3, 'kill n1']),
  'a failover by sentinels': scenario('sentinel', 10, [1, 'client c1 SET pet cat'], [2, 'kill n1']),
  'a split brain': scenario('split-brain', 14),
  'a restart from a snapshot': scenario('alone-rdb', 11, [8, 'kill n1'], [9, 'restart n1']),
};

test.for(Object.entries(runs))('%s holds still, and its tiles never return to a finer scale', ([, run]) => {
  const recordings = play(run);
  expect(movesIn(recordings)).toEqual([]);
  for (const { stage, frames } of recordings) {
    const units = frames.flatMap(({ marks }) => [...marks.values()].map(({ unit }) => unit));
    expect(units, stage).not.toEqual([]);
    expect(units, stage).toEqual(units.toSorted((a, b) => a - b));
  }
});

test.for(sweep(40, 3))('a random run holds still: seed %i', (seed) => {
  expect(movesIn(play(randomRunToPlay(seed)))).toEqual([]);
});
