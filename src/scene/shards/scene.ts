// Builds the scene of the Shards view: all shapes of one instant, as plain data. Pure.
import { textBox } from '../diagram/gaps';
import { linkShapes, threadOf } from '../diagram/links';
import { withSpokenChips } from '../diagram/nodes';
import { isServer } from '../../story/state/servers';
import type { NodeShape, TextShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { statusContextOf } from '../diagram/status';
import { copiesOf, funnelsOf, piecesOf } from './bar';
import { clientShapes } from './client';
import { gaugesOf } from './gauges';
import { contentsOf } from './keys';
import type { Contents } from './keys';
import { labelledNodes } from './labels';
import { arrowsOf, wallsOf } from './lines';
import { captionOf, zoneShapes } from './notes';
import { pinShapes, pinnedKeys } from './pins';
import { queueOf } from './queues';
import { cardOf } from './routes';
import type { Card, CardShape, ShardsRequest, ShardsScene } from './shapes';
import { segmentAt } from './slots';
import { squareShapes } from './squares';
import { evictedShapes } from './evictions';

/**
 * Adds a server's keys and gauges to its description for screen readers. Gauge readings change all the time,
 * so they are included only while paused.
 */
function withSpokenContents(
  { node, keys, count }: Contents & { readonly node: NodeShape },
  gauges: ReturnType<typeof gaugesOf>,
  { texts, playing }: StageInput,
): NodeShape {
  const names = keys.flatMap(({ state, text }) => (state === 'gone' ? [] : text));
  const lost = keys.flatMap(({ isLost, text }) => (isLost ? text : []));
  const contents = [
    ...gauges.flatMap(({ gauge, spoken }) => (gauge.server === node.name && !playing ? spoken : [])),
    ...(names.length > 0 ? [texts.shards.holds(names)] : []),
    ...(lost.length > 0 ? [texts.shards.lost(lost)] : []),
  ];
  const spoken = [
    ...(count === null || node.described?.includes(texts.data.keys(count)) ? [] : [texts.data.keys(count)]),
    ...contents,
  ];
  if (spoken.length === 0) return node;
  return {
    ...node,
    contents,
    described: [...(node.described ? [node.described] : []), ...spoken].join(', '),
  };
}

/** Gives a text an outline, so that it stays readable as requests pass behind it. */
const outlined = (text: TextShape): TextShape => ({ ...text, isOutlined: true });

/** Returns the gauges and the queue of each server that has a card with gauges. */
const loadShapes = (request: ShardsRequest) =>
  request.input.nodes.filter(isServer).flatMap((node) => {
    const card = cardOf(node.name, request.layout);
    if (!card || card.gauges.length === 0) return [];
    return {
      gauges: gaugesOf(card, node, request),
      queue: request.layout.isHeavy ? queueOf(card, node, request) : null,
    };
  });

/** Returns the card of each node. `owners` are the servers that own the slots of the pinned keys. */
function cardShapes(
  contents: readonly (Contents & { readonly node: NodeShape; readonly card: Card })[],
  loads: ReturnType<typeof loadShapes>,
  owners: readonly (string | null | undefined)[],
): CardShape[] {
  return contents.map(
    ({ node: { name, shard, process }, card: { box, isApart }, count, keys }): CardShape => {
      const isStrained = loads.some(({ gauges }) =>
        gauges.some(({ gauge }) => gauge.server === name && gauge.isAtLimit),
      );
      const lookIfAlive = isApart
        ? 'apart'
        : isStrained
          ? 'strained'
          : owners.includes(name)
            ? 'owner'
            : 'plain';
      return { name, shard, box, look: process === 'dead' ? 'dead' : lookIfAlive, count, keys };
    },
  );
}

export function shardsScene(request: ShardsRequest): ShardsScene {
  const { input, layout } = request;
  const statusContext = statusContextOf(input, input.deployment);
  const pinned = pinnedKeys(request);
  const { pins, texts: pinTexts } = layout.bar
    ? pinShapes(pinned, layout.bar, request)
    : { pins: [], texts: [] };
  const owners = pinned.length > 0 ? pins.map(({ slot }) => segmentAt(input.ring, slot)?.owner) : [];
  const contents = withSpokenChips(labelledNodes(request, statusContext), input.key).flatMap((node) => {
    const card = cardOf(node.name, layout);
    return card ? { node, card, ...contentsOf(card, node, pinned, request) } : [];
  });
  const loads = loadShapes(request);
  const cards = cardShapes(contents, loads, owners);
  const gauges = loads.flatMap((load) => load.gauges);
  const piles = loads.flatMap(({ queue }) => queue ?? []);
  const queues = piles.map(({ queue }) => queue);
  const bar = layout.bar ? piecesOf(layout.bar, request) : [];
  const links = linkShapes(input, layout);
  const zones = zoneShapes(request);
  const client = clientShapes(request, pins.length > 0);
  const squares = squareShapes(contents, request);
  const notes = [...[...zones, ...contents].flatMap(({ texts }) => texts), ...captionOf(squares, request)];
  return {
    ...client,
    layout,
    bar,
    pins,
    cards,
    squares,
    links,
    queues,
    gauges: gauges.map(({ gauge }) => gauge),
    evicted: evictedShapes(request),
    nodes: contents.map((each) => withSpokenContents(each, gauges, input)),
    chips: contents.flatMap(({ chips }) => chips),
    thread: threadOf(input, layout),
    walls: wallsOf(request, links, client.clients),
    areas: [
      ...zones.map(({ area }) => area),
      ...(layout.bar ? [...funnelsOf(bar, request), ...copiesOf(layout.bar, request)] : []),
    ],
    arrows: arrowsOf(request),
    texts: [...pinTexts.map(outlined), ...notes, ...[...gauges, ...piles].flatMap(({ texts }) => texts)],
    taken: [
      ...(layout.client && client.clients.length > 0 ? [layout.client] : []),
      ...cards.flatMap(({ keys }) => keys.map(({ box }) => box)),
      ...layout.cards.flatMap((card) => card.gauges.map(({ box }) => box)),
      ...squares.flatMap(({ server }) => cardOf(server, layout)?.keys ?? []),
      ...notes.map((text) => textBox(text, request)),
    ],
  };
}
