// Shards, the view that answers "where is this key?": the slots as a bar, and under it a column of servers for each shard.
import type { StageView } from '../diagram/view';
import { drawShards } from './draw';
import { createLayout } from './layout';
import { shardsScene } from './scene';
import type { ShardsLayout, ShardsScene } from './shapes';

export const shards: StageView<ShardsLayout, ShardsScene> = {
  name: 'shards',
  wants: ({ seats }) => ({
    placement: { servers: [...seats.values()].flatMap(({ name, shard }) => (shard < 0 ? [] : name)) },
  }),
  createLayout,
  scene: shardsScene,
  draw: drawShards,
  bareHeight: () => 380,
};
