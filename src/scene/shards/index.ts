// Shards, the view that answers "where is this key?": the slots as a bar, and under it a column of servers for each shard.
import { zoneTargets } from '../diagram/targets.ts';
import type { StageView } from '../stage/view.ts';
import { DATABASE, courseToDatabase, databaseStreams } from './database.ts';
import { drawShards } from './draw.ts';
import { drawEvicted } from './drawVessels.ts';
import { createShardsLayout } from './layout.ts';
import { shardsScene } from './scene.ts';
import type { ShardsLayout, ShardsScene } from './shapes.ts';
import { evictedShapes } from './evictions.ts';
import { shardsStreamTo } from './streams.ts';
import { textBox } from '../diagram/textBounds.ts';

export const shards: StageView<ShardsLayout, ShardsScene> = {
  name: 'shards',
  wants: ({ positions, hasVessels, modulo }) => ({
    ...(hasVessels && { evictions: true }),
    placement: {
      servers: [...positions.values()].flatMap(({ name, shard }) => (shard < 0 ? [] : name)),
      ...(modulo > 0 && { modulo }),
    },
  }),
  createLayout: createShardsLayout,
  scene: shardsScene,
  draw: drawShards,
  streamTo: (name, scene) =>
    name === DATABASE ? courseToDatabase(scene.layout) : shardsStreamTo(name, scene),
  ownStreams: databaseStreams,
  targets: ({ texts, cards, pins }, letters) => [
    ...zoneTargets(texts, letters),
    ...pins.flatMap(({ key: name, box }) =>
      name !== undefined && box ? ({ kind: 'key', name, box } as const) : [],
    ),
    ...cards.flatMap(({ name: holder, keys }) =>
      keys.map(({ key: name, box }) => ({ kind: 'key', name, holder, box }) as const),
    ),
  ],
  occupied: ({ cards, texts, clients, pins, bar, appButtons = [], losses = [] }, letters) => [
    ...[...cards.flatMap(({ keys }) => keys), ...clients, ...pins, ...bar, ...losses, ...appButtons].flatMap(
      ({ box }) => box ?? [],
    ),
    ...texts.map((text) => textBox(text, letters)),
  ],
  moving: {
    scene: (request, before) =>
      request.input.data?.evictions?.length ? { ...before, evicted: evictedShapes(before, request) } : null,
    draw: drawEvicted,
  },
  placesShown: ({ layout }) => layout.zones.map(({ name }) => name),
  leavesOutNodes: true,
  bareHeight: ({ nodes, isEmpty }) => (isEmpty && nodes.length <= 6 ? 300 : 380),
};
