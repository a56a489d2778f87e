// Shards, the view that answers "where is this key?": the slots as a bar, and under it a column of servers for each shard.
import type { StageView } from '../diagram/view';
import { drawShards } from './draw';
import { drawTraffic } from './drawLoad';
import { createLayout } from './layout';
import { shardsScene } from './scene';
import type { ShardsLayout, ShardsScene } from './shapes';
import { trafficShapes } from './traffic';

export const shards: StageView<ShardsLayout, ShardsScene> = {
  name: 'shards',
  wants: ({ seats, cards }) => ({
    ...(cards.some(({ gauges }) => gauges.length > 0) && { traffic: true }),
    placement: { servers: [...seats.values()].flatMap(({ name, shard }) => (shard < 0 ? [] : name)) },
  }),
  createLayout,
  scene: shardsScene,
  draw: drawShards,
  traffic: {
    scene: (request, before) =>
      request.input.data?.traffic ? { ...before, traffic: trafficShapes(before.queues, request) } : null,
    draw: drawTraffic,
  },
  bareHeight: () => 380,
};
