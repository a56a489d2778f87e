// The ribbons of Shards that lead from the slot bar to masters in lower zones.
import { expect, test } from 'vitest';
import { shards } from '../../scene/shards/index.ts';
import { ribbonsTo } from '../../scene/shards/bar.ts';
import { pausedIn } from './testdata/paused.ts';

test.for([
  ['masters=3 replicas=2 zones=3', 1060],
  ['masters=4 replicas=1 zones=2', 1060],
  ['masters=5 replicas=2 zones=3', 1060],
  ['masters=3 replicas=2 zones=3', 390],
  ['masters=3 replicas=2 zones=3', 280],
] as const)('with %s at %i px, each ribbon stays in the gap left of its own shard', ([world, width]) => {
  const lines = [`cluster ${world}`, 'run for=1s'];
  const { bar, cards, layout } = pausedIn(shards, lines, null, { width, height: 670 }).scene;
  const beside = cards.flatMap(({ name, box }) =>
    ribbonsTo(name, bar, layout).flatMap(({ path, width: ribbon }) =>
      path.points.at(-1)?.x === box.left
        ? { box, x: path.points.find(({ y }) => y >= layout.entry)?.x ?? NaN, half: ribbon / 2 }
        : [],
    ),
  );
  expect(beside.length).toBeGreaterThan(1);
  for (const { box, x, half } of beside) {
    expect(x - half).toBeGreaterThan(Math.max(3, box.left - layout.gap.x));
    expect(x + half).toBeLessThan(box.left);
  }
});
