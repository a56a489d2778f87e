// Builds the scene of the Shards view: all shapes of one instant, as plain data. Pure.
import { keySlot } from '../../engine/server/keyspace/slot';
import { pillBox, textBox } from '../diagram/textBounds';
import { touchesCircle } from '../diagram/geometry';
import { linkShapes, selectedLinkPoints } from '../diagram/links';
import { withSpokenChips } from '../diagram/nodes';
import { isServer } from '../../story/state/servers';
import type { LinkShape, NodeShape, PillShape, TextShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/input';
import { statusContextOf } from '../diagram/status';
import { fanAreas, migrationAreas, funnelAreas, barPieces } from './bar';
import { shardsClientShapes } from './client';
import { gaugeShapes } from './gauges';
import { cardContents } from './keys';
import type { CardContents } from './keys';
import { labelledCardNodes, lossShapes } from './labels';
import { cardArrows, shardsWallShapes } from './lines';
import { shardsCaption, shardsZoneShapes } from './notes';
import { pinShapes, pinnedKeys, withClientLinks } from './pins';
import { queueShapes } from './queues';
import { cardOf } from './cards';
import type { NodeCard, CardShape, ShardsSceneRequest, ShardsScene } from './shapes';
import { segmentAt } from './slots';
import { squareShapes } from './squares';
import { evictedShapes } from './evictions';

/**
 * Adds a server's keys and gauges to its description for screen readers. Gauge readings change all the time,
 * so they are included only while paused.
 */
function withSpokenContents(
  { node, keys, count }: CardContents & { readonly node: NodeShape },
  gauges: ReturnType<typeof gaugeShapes>,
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
const loadShapes = (request: ShardsSceneRequest) =>
  request.input.nodes.filter(isServer).flatMap((node) => {
    const card = cardOf(node.name, request.layout);
    if (!card || card.gauges.length === 0) return [];
    return {
      gauges: gaugeShapes(card, node, request),
      queue: request.layout.isHeavy ? queueShapes(card, node, request) : null,
    };
  });

/** Returns the card of each node. `owners` are the servers that own the slots of the pinned keys. */
function cardShapes(
  contents: readonly (CardContents & { readonly node: NodeShape; readonly card: NodeCard })[],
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

/** Returns the pins of the featured request's keys, and the boxes of all names and texts above the slot bar. */
function pinLineOf(pins: ShardsScene['pins'], texts: readonly TextShape[], request: ShardsSceneRequest) {
  const slots = request.exchange?.keys?.map(keySlot) ?? [];
  return {
    pins: pins.filter(({ slot }) => slots.includes(slot)),
    boxes: [...pins.flatMap(({ box }) => box ?? []), ...texts.map((text) => textBox(text, request))],
  };
}

/** Whether a reply's pill covers the arrow of a healthy link, which is then left out while the pill shows. */
const isUnderPill = ({ state, middle }: LinkShape, pills: readonly PillShape[]): boolean =>
  state === 'follows' && pills.some((pill) => touchesCircle(pillBox(pill), { ...middle, r: 3 }));

function barAreas(pieces: ShardsScene['bar'], clients: ShardsScene['clients'], request: ShardsSceneRequest) {
  const { bar } = request.layout;
  return bar
    ? [...fanAreas(bar, clients), ...funnelAreas(pieces, request), ...migrationAreas(bar, request)]
    : [];
}

export function shardsScene(request: ShardsSceneRequest): ShardsScene {
  const { input, layout } = request;
  const statusContext = statusContextOf(input, input.deployment);
  const pinned = pinnedKeys(request);
  const { pins, texts: pinTexts } = layout.bar
    ? pinShapes(pinned, layout.bar, request)
    : { pins: [], texts: [] };
  const owners = pinned.length > 0 ? pins.map(({ slot }) => segmentAt(input.ring, slot)?.owner) : [];
  const contents = withSpokenChips(labelledCardNodes(request, statusContext), input.key).flatMap((node) => {
    const card = cardOf(node.name, layout);
    return card ? { node, card, ...cardContents(card, node, pinned, request) } : [];
  });
  const loads = loadShapes(request);
  const cards = cardShapes(contents, loads, owners);
  const gauges = loads.flatMap((load) => load.gauges);
  const piles = loads.flatMap(({ queue }) => queue ?? []);
  const queues = piles.map(({ queue }) => queue);
  const bar = layout.bar ? barPieces(layout.bar, request) : [];
  const links = linkShapes(input, layout);
  const zones = shardsZoneShapes(request);
  const client = shardsClientShapes(request, pinLineOf(pins, pinTexts, request), queues);
  const squares = squareShapes(contents, request);
  const notes = [
    ...[...zones, ...contents].flatMap(({ texts }) => texts),
    ...shardsCaption(squares, request),
  ];
  return {
    ...client,
    layout,
    bar,
    pins: withClientLinks(pins, client, request),
    cards,
    squares,
    losses: lossShapes(request),
    links: links.filter((link) => !isUnderPill(link, client.pills)),
    queues,
    gauges: gauges.map(({ gauge }) => gauge),
    evicted: evictedShapes(request),
    nodes: contents.map((each) => withSpokenContents(each, gauges, input)),
    chips: contents.flatMap(({ chips }) => chips),
    thread: selectedLinkPoints(input, layout),
    walls: shardsWallShapes(request, links, client.clients),
    areas: [...zones.map(({ area }) => area), ...barAreas(bar, client.clients, request)],
    arrows: cardArrows(request),
    texts: [
      ...(layout.isHeavy ? pinTexts.map(outlined) : pinTexts),
      ...notes,
      ...[...gauges, ...piles].flatMap(({ texts }) => texts),
    ],
    taken: [
      ...(layout.client && client.clients.length > 0 ? [layout.client] : []),
      ...cards.flatMap(({ keys }) => keys.map(({ box }) => box)),
      ...layout.cards.flatMap((card) => card.gauges.map(({ box }) => box)),
      ...squares.flatMap(({ server }) => cardOf(server, layout)?.squares ?? []),
      ...notes.map((text) => textBox(text, request)),
    ],
  };
}
