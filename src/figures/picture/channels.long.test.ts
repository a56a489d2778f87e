// The channels of Shards, which lead from the slot bar to masters in lower zones.
import { expect, test } from 'vitest';
import { shards } from '../../scene/shards/index.ts';
import { pausedIn } from './testdata/paused.ts';

test.for(['masters=3 replicas=2 zones=3', 'masters=4 replicas=1 zones=2', 'masters=5 replicas=2 zones=3'])(
  'with %s, each channel runs left of its own shard, so no two share a gap',
  (world) => {
    const { areas, cards, layout } = pausedIn(shards, [`cluster ${world}`, 'run for=1s']).scene;
    const channels = areas.filter(({ kind, path }) => kind === 'channel' && path.split('L').length > 2);
    expect(channels.length).toBeGreaterThan(1);
    for (const { shard, path } of channels) {
      const left = cards.find((card) => card.shard === shard)?.box.left ?? NaN;
      expect(left - parseFloat(path.slice(1))).toBeCloseTo(layout.gap.x / 2, 0);
    }
  },
);
