// Builds the scene of the Shards view: all shapes of one instant, as plain data. Pure.
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { touches } from '../diagram/freePlace.ts';
import { sentinelCaptions } from '../diagram/sentinelGroups.ts';
import { pillBox, textBox } from '../diagram/textBounds.ts';
import { touchesCircle } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { linkShapes, selectedLinkPoints } from '../diagram/links.ts';
import { withSpokenChips } from '../diagram/nodes.ts';
import { isServer } from '../../story/state/servers.ts';
import type { LinkShape, NodeShape, PillShape, TextShape } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import { statusContextOf } from '../diagram/status.ts';
import { applicationShapes } from './application.ts';
import { barPieces, fanAreas, migrationAreas, ribbonAreas } from './bar.ts';
import { shardsClientShapes } from './client.ts';
import { shardsWallShapes } from './cuts.ts';
import { gaugeShapes } from './gauges.ts';
import { cardContents } from './keys.ts';
import type { CardContents } from './keys.ts';
import { labelledCardNodes, lossShapes } from './labels.ts';
import { shardsLines } from './lines.ts';
import { shardsCaption, shardsZoneShapes } from './notes.ts';
import { pinShapes, pinnedKeys } from './pins.ts';
import { queueShapes } from './queues.ts';
import { cardOf } from './cards.ts';
import { isInNarrowColumn } from './routes.ts';
import type { NodeCard, ServerCardShape, ShardsScene, ShardsSceneRequest } from './shapes.ts';
import { segmentAt } from './slots.ts';
import { squareScale, squareShapes } from './squares.ts';
import { wrongServerPills } from './streams.ts';
import { keyMovesShown, replicaTraces } from './traces.ts';
import { vesselShapes } from './vessels.ts';
import { evictedShapes } from './evictions.ts';

/**
 * Adds a server's keys, load and memory to its description for screen readers. The readings change all the time,
 * so they are included only while paused.
 */
function withSpokenContents(
  { node, keys, count }: CardContents & { readonly node: NodeShape },
  readings: readonly { readonly server: string; readonly spoken: string }[],
  { texts, playing }: StageInput,
): NodeShape {
  const names = keys.flatMap(({ state, text }) => (state === 'gone' ? [] : text));
  const lost = keys.flatMap(({ isLost, text }) => (isLost ? text : []));
  const contents = [
    ...readings.flatMap(({ server, spoken }) => (server === node.name && !playing ? spoken : [])),
    ...(names.length > 0 ? [shardsTextsOf(texts).holds(names)] : []),
    ...(lost.length > 0 ? [shardsTextsOf(texts).lost(lost)] : []),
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

/** Returns the gauge and the queue of each server that has a card with a gauge. */
function loadShapes(request: ShardsSceneRequest) {
  const gauged = request.input.nodes.filter(isServer).flatMap((node) => {
    const card = cardOf(node.name, request.layout);
    return card?.gauge ? { card, node } : [];
  });
  return {
    gauges: gauged.flatMap(({ card, node }) => gaugeShapes(card, node, request) ?? []),
    piles: gauged.map(({ card, node }) => queueShapes(card, node, request)),
  };
}

/** Returns the squares of each server, the vessels around them, and the caption that explains them. */
function dataShapes(request: ShardsSceneRequest) {
  const scale = squareScale(request);
  const squares = scale ? squareShapes(scale, request) : [];
  const hasOutlines = squares.some(({ outlines }) => outlines > 0);
  const caption = shardsCaption(
    {
      scale: scale && squares.some(({ count, outlines }) => count + outlines > 0) ? scale.wordings : null,
      keysMoved: hasOutlines ? keyMovesShown(request).reduce((sum, { keys }) => sum + keys, 0) : 0,
    },
    request,
  );
  const limits = squares.flatMap((each) => vesselShapes(each, request) ?? []);
  return { squares, caption, limits, ownScale: scale?.ownScale };
}

/** Returns the card of each node. `owners` are the servers that own the slots of the pinned keys. */
function cardShapes(
  contents: readonly (CardContents & { readonly node: NodeShape; readonly card: NodeCard })[],
  gauges: ShardsScene['gauges'],
  owners: readonly (string | null | undefined)[],
): ServerCardShape[] {
  return contents.map(
    ({ node: { name, shard, process }, card: { box, isApart, isGrouped }, count, keys }): ServerCardShape => {
      const isStrained = gauges.some(({ server, isAtLimit }) => server === name && isAtLimit);
      const lookIfAlive = isApart
        ? 'apart'
        : isStrained
          ? 'strained'
          : owners.includes(name)
            ? 'owner'
            : 'plain';
      return {
        name,
        shard,
        box,
        look: isGrouped ? 'group' : process === 'dead' ? 'dead' : lookIfAlive,
        count,
        keys,
      };
    },
  );
}

/** Whether a reply's pill covers the arrow of a healthy link, which is then left out while the pill shows. */
const isUnderPill = ({ state, middle }: LinkShape, pills: readonly PillShape[]): boolean =>
  state === 'follows' && pills.some((pill) => touchesCircle(pillBox(pill), { ...middle, r: 3 }));

function barAreas(pieces: ShardsScene['bar'], clients: ShardsScene['clients'], request: ShardsSceneRequest) {
  const { bar } = request.layout;
  return bar
    ? [...fanAreas(bar, clients), ...ribbonAreas(pieces, request), ...migrationAreas(bar, request)]
    : [];
}

function contentsOfCards(request: ShardsSceneRequest, pinned: ReturnType<typeof pinnedKeys>) {
  const { input, layout } = request;
  const nodes = labelledCardNodes(request, statusContextOf(input, input.deployment));
  return withSpokenChips(nodes, input.key).flatMap((node) => {
    const card = cardOf(node.name, layout);
    return card ? { node, card, ...cardContents(card, node, pinned, request) } : [];
  });
}

/** Returns the clients with their rays and pills, and those texts of the pins and queues that they leave free. */
function clientsAbove(
  { bar, pins, cards, queues }: Pick<ShardsScene, 'bar' | 'pins' | 'cards' | 'queues'>,
  { pinTexts, queueTexts, zoneTexts }: Record<'pinTexts' | 'queueTexts' | 'zoneTexts', readonly TextShape[]>,
  request: ShardsSceneRequest,
) {
  const { layout } = request;
  const boxOf = (text: TextShape): Box => textBox(text, request);
  const underPills = [
    ...[...cards, ...bar, ...pins].flatMap(({ box }) => box ?? []),
    ...layout.cards.map(({ cell }) => cell), // below a dead server, a reply would seem to be its own
    ...queues.flatMap(({ box, dots }) => (dots.length > 0 ? box : [])),
    ...[...zoneTexts, ...queueTexts, ...pinTexts.filter(({ key }) => key !== 'bar')].map(boxOf),
    ...[layout.app?.people, layout.app?.database?.cylinder].flatMap((box) => box ?? []),
  ];
  const client = shardsClientShapes(request, { pins, queueTexts: queueTexts.map(boxOf) }, underPills);
  const pills = [...client.pills, ...wrongServerPills({ ...client, layout, bar }, underPills, request)];
  const inWay = [...client.rays.map(({ path }) => path), ...pills.map(pillBox)];
  const isFree = (text: TextShape): boolean => !inWay.some((each) => touches(boxOf(text), each));
  return { ...client, pills, freeTexts: [...pinTexts, ...queueTexts].filter(isFree) };
}

const linksBetweenCards = ({ input, layout }: ShardsSceneRequest): LinkShape[] =>
  linkShapes(input, layout).filter(
    ({ key, master }) => !isInNarrowColumn(key, layout) && !isInNarrowColumn(master, layout),
  );

const takenBoxes = (
  { clients, cards, squares }: Pick<ShardsScene, 'clients' | 'cards' | 'squares'>,
  notes: readonly TextShape[],
  { layout, type, measure }: ShardsSceneRequest,
): Box[] => [
  ...(layout.client && clients.length > 0 ? [layout.app?.box ?? layout.client] : []),
  ...cards.flatMap(({ keys }) => keys.map(({ box }) => box)),
  ...layout.cards.flatMap((card) => card.gauge?.box ?? []),
  ...squares.flatMap(({ server }) => cardOf(server, layout)?.squares ?? []),
  ...notes.map((text) => textBox(text, { type, measure })),
];

export function shardsScene(request: ShardsSceneRequest): ShardsScene {
  const { input, layout } = request;
  const pinned = pinnedKeys(request);
  const { pins = [], texts: pinTexts = [] } = (layout.bar && pinShapes(pinned, layout.bar, request)) ?? {};
  const owners = pinned.length > 0 ? pins.map(({ slot }) => segmentAt(input.ring, slot)?.owner) : [];
  const contents = contentsOfCards(request, pinned);
  const { gauges: loads, piles } = loadShapes(request);
  const gauges = loads.map(({ gauge }) => gauge);
  const cards = cardShapes(contents, gauges, owners);
  const queues = piles.map(({ queue }) => queue);
  const bar = layout.bar ? barPieces(layout.bar, pins, request) : [];
  const links = linksBetweenCards(request);
  const zones = shardsZoneShapes(request);
  const { freeTexts, ...client } = clientsAbove(
    { bar, pins, cards, queues },
    {
      pinTexts,
      queueTexts: piles.flatMap(({ texts }) => texts),
      zoneTexts: zones.flatMap(({ texts }) => texts),
    },
    request,
  );
  const application = applicationShapes(request, client.clients);
  const { squares, limits, caption, ownScale } = dataShapes(request);
  const vessels = limits.map(({ vessel }) => vessel);
  const traces = replicaTraces(request);
  const notes = [
    ...[...zones, ...contents, ...limits, ...traces].flatMap(({ texts }) => texts),
    ...caption,
    ...sentinelCaptions(request),
  ];
  const areas = [...zones, ...traces, ...piles].flatMap(({ area }) => area ?? []);
  return {
    ...client,
    ...application,
    layout,
    bar,
    pins,
    cards,
    squares,
    ownScale,
    vessels,
    losses: lossShapes(request),
    links: links.filter((link) => !isUnderPill(link, client.pills)),
    queues: [...queues, ...application.queues],
    gauges: [...gauges, ...application.gauges],
    evicted: evictedShapes({ vessels, squares }, request),
    nodes: contents.map((each) => withSpokenContents(each, [...loads, ...limits], input)),
    chips: contents.flatMap(({ chips }) => chips),
    thread: selectedLinkPoints(input, layout),
    walls: shardsWallShapes(request, links, client.clients),
    areas: [...areas, ...barAreas(bar, client.clients, request)],
    lines: [...shardsLines(request), ...traces.map(({ line }) => line)],
    texts: [...freeTexts, ...notes, ...[...loads, application].flatMap(({ texts }) => texts)],
    taken: takenBoxes({ ...client, cards, squares }, notes, request),
  };
}
