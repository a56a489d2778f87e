// Shards as data. Pure.
import { textBox } from '../diagram/gaps';
import { linkShapes, threadOf } from '../diagram/links';
import { withSpokenChips } from '../diagram/nodes';
import type { NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { statusContextOf } from '../diagram/status';
import { copiesOf, funnelsOf, piecesOf } from './bar';
import { clientShapes } from './client';
import { contentsOf } from './keys';
import { labelledNodes } from './labels';
import { arrowsOf, wallsOf } from './lines';
import { hiddenNote, zoneShapes } from './notes';
import { pinShapes, pinnedKeys } from './pins';
import { cardOf } from './routes';
import type { CardShape, KeyShape, ShardsRequest, ShardsScene } from './shapes';
import { segmentAt } from './slots';

function withSpokenKeys(
  node: NodeShape,
  keys: readonly KeyShape[],
  { texts, playing }: StageInput,
): NodeShape {
  const names = keys.flatMap(({ state, text }) => (state === 'gone' ? [] : text));
  if (playing || names.length === 0) return node;
  const held = texts.shards.holds(names);
  return { ...node, contents: [held], described: node.described ? `${node.described}, ${held}` : held };
}

export function shardsScene(request: ShardsRequest): ShardsScene {
  const { input, layout } = request;
  const world = statusContextOf(input, input.deployment);
  const pinned = pinnedKeys(request);
  const { pins, texts: pinTexts } = layout.bar
    ? pinShapes(pinned, layout.bar, request)
    : { pins: [], texts: [] };
  const owners = pinned.length > 0 ? pins.map(({ slot }) => segmentAt(input.ring, slot)?.owner) : [];
  const filled = withSpokenChips(labelledNodes(request, world), input.key).flatMap((node) => {
    const card = cardOf(node.name, layout);
    return card ? { node, card, ...contentsOf(card, node, pinned, request) } : [];
  });
  const cards = filled.map(
    ({ node: { name, shard, process }, card: { box, isApart }, count, keys }): CardShape => {
      const look =
        process === 'dead' ? 'dead' : isApart ? 'apart' : owners.includes(name) ? 'owner' : 'plain';
      return { name, shard, box, look, count, keys };
    },
  );
  const bar = layout.bar ? piecesOf(layout.bar, request) : [];
  const [links, zones, client] = [linkShapes(input, layout), zoneShapes(request), clientShapes(request)];
  const notes = [...[...zones, ...filled].flatMap(({ texts }) => texts), ...hiddenNote(request)];
  return {
    ...client,
    layout,
    bar,
    pins,
    cards,
    links,
    nodes: filled.map(({ node, keys }) => withSpokenKeys(node, keys, input)),
    chips: filled.flatMap(({ chips }) => chips),
    thread: threadOf(input, layout),
    walls: wallsOf(request, links),
    areas: [
      ...zones.map(({ area }) => area),
      ...(layout.bar ? [...funnelsOf(bar, request), ...copiesOf(layout.bar, request)] : []),
    ],
    arrows: arrowsOf(request, world),
    texts: [...pinTexts, ...notes],
    taken: [
      ...(layout.client && client.clients.length > 0 ? [layout.client] : []),
      ...cards.flatMap(({ keys }) => keys.map(({ box }) => box)),
      ...notes.map((text) => textBox(text, request)),
    ],
  };
}
