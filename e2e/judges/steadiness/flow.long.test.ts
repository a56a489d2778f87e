// Flow holds still: without an action or a fault, no row folds or moves, the clients stay where they are, and the
// tiles never return to a finer scale.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import type { Duration } from '../../../src/engine/index.ts';
import { flow } from '../../../src/scene/flow/index.ts';
import type { FlowScene } from '../../../src/scene/flow/shapes.ts';
import type { FrameGeometry } from './compareFrames.ts';
import { playFrames } from './playFrames.ts';
import type { RecordedFrame, RunToPlay } from './playFrames.ts';
import { SECOND, randomRunToPlay, scenario } from './runs.ts';

const CLIENTS = 'clients';

/** A server's box reaches from its node to the end of the place for its caption. */
function geometryOf({ layout, strips, storage }: FlowScene): FrameGeometry {
  const rows = layout.islands
    .flatMap((island) => island.rows)
    .flatMap(({ names: [name = ''], label, strip, caption }) =>
      strip && caption ? [[name, { ...caption, left: layout.sizes.node, top: label.top }] as const] : [],
    );
  const clients = layout.clients.map(({ nodes, box }) => [`${CLIENTS} of ${nodes[0]}`, box] as const);
  const marks = strips.map(
    ({ key, writesPerTile }) => [key, { unit: writesPerTile, placement: '' }] as const,
  );
  // A single server may show its keys by name, in place of tiles.
  const amounts = [
    ...strips.map(({ key, tiles }) => [key, tiles.length] as const),
    ['keys', storage.filter(({ kind }) => kind === 'key').length] as const,
  ];
  return { boxes: new Map([...rows, ...clients]), marks: new Map(marks), amounts: new Map(amounts) };
}

function changesBetween(before: RecordedFrame, now: RecordedFrame): string[] {
  const rowsOf = ({ boxes }: RecordedFrame) => [...boxes.keys()].filter((name) => !name.startsWith(CLIENTS));
  // A server that was folded needs a row once it is the master, or has lost writes. Only its shard opens for that.
  const hasJoined = (list: 'masters' | 'losses', name: string): boolean =>
    now[list].includes(name) && !before[list].includes(name);
  const shardOf = (name: string) => now.servers.get(name)?.shard;
  const unfolded = rowsOf(now).filter((name) => !before.boxes.has(name));
  const due = unfolded.filter((name) => hasJoined('masters', name) || hasJoined('losses', name));
  if (before.actionsAndFaults !== now.actionsAndFaults) return [];
  const finer = [...now.marks].flatMap(([name, { unit }]) =>
    unit < (before.marks.get(name)?.unit ?? 0) ? `a tile of ${name} returns to ${unit} writes` : [],
  );
  if (due.length > 0) {
    const strangers = unfolded.filter((name) => !due.map(shardOf).includes(shardOf(name)));
    return [...strangers.map((name) => `${name} is unfolded with ${due.join()}`), ...finer];
  }
  if (rowsOf(before).join() !== rowsOf(now).join())
    return [`the rows ${rowsOf(before).join()} become ${rowsOf(now).join()}`];
  const moved = [...now.boxes].filter(
    ([name, box]) => JSON.stringify(before.boxes.get(name) ?? box) !== JSON.stringify(box),
  );
  return [...moved.map(([name]) => `${name} moves`), ...finer];
}

function findingsIn(run: RunToPlay): string[] {
  return playFrames(run, { view: flow, geometryOf }).flatMap(({ stage, frames }) => {
    const hasData = frames.some(({ hasKeys }) => hasKeys);
    if (hasData) expect(frames.at(-1)?.peakAmount, `tiles or keys on the ${stage}`).toBeGreaterThan(0);
    return frames
      .flatMap((frame, at) =>
        changesBetween(frames[at - 1] ?? frame, frame).map(
          (change) => `${stage}, ${frame.at / SECOND} s: ${change}`,
        ),
      )
      .slice(0, 3);
  });
}

function withConfig(run: RunToPlay, changes: Partial<RunToPlay['config']>): RunToPlay {
  return { ...run, config: { ...run.config, ...changes } };
}

const runs: Record<string, RunToPlay> = {
  'a partition': scenario('partition', 14),
  'a failover to a lagging replica': scenario('lagging-replica', 12, [3, 'kill n1']),
  'a failover by sentinels': scenario('sentinel', 10, [1, 'client c1 SET pet cat'], [2, 'kill n1']),
  'a split brain that heals': scenario('split-brain', 36, [16, 'heal']),
  'a restart from a snapshot': scenario('alone-rdb', 11, [8, 'kill n1'], [9, 'restart n1']),
  'a replica that catches up': scenario('lagging-replica', 26, [1, 'cut n1 | n2'], [16, 'heal']),
  'a surge of writes with an outage': withConfig(
    scenario('alone-rdb', 20, [1, 'workload rate=200 reads=0%'], [3, 'freeze n1'], [14, 'thaw n1']),
    { rate: 1 },
  ),
  'a single server with a few keys': withConfig(scenario('alone-rdb', 4, [1, 'client c1 SET pet cat']), {
    rate: 0,
    preload: 3,
  }),
  'orders, of which one is placed twice': withConfig(
    scenario('sentinel', 24, [4.5, 'cut n1 -> w1'], [5.5, 'kill n1']),
    { app: 'orders', rate: 1, 'client-timeout': (20 * SECOND) as Duration },
  ),
  'a large cluster whose master returns': withConfig(
    scenario('partition', 18, [0.5, 'kill n3'], [8, 'heal'], [9, 'restart n3']),
    { masters: 6 },
  ),
};

test.for(Object.entries(runs))('%s holds still', ([, run]) => {
  expect(findingsIn(run)).toEqual([]);
});

// In the last seed, every write is refused.
test.for([...sweep(40, 3), 270_105_008])('a random run holds still: seed %i', (seed) => {
  expect(findingsIn(randomRunToPlay(seed))).toEqual([]);
});
