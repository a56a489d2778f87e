// Builds the node shapes of the Shards view with their labels. The bar already shows the slots, so a healthy
// server's label shows its number of keys. Pure.
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { labelLineBoxes } from '../diagram/textBounds.ts';
import type { LabelPosition } from '../diagram/labels.ts';
import { labelTexts, labelWordings } from '../diagram/labelWordings.ts';
import { displayName, isLongName } from '../diagram/abbreviations.ts';
import { fitLossSign, lossesByServer } from '../diagram/lossSign.ts';
import { loadOf } from '../diagram/metrics.ts';
import { nodesWithTexts } from '../diagram/nodes.ts';
import type { NodeWithTexts } from '../diagram/nodes.ts';
import { mastersRefusingRequests, requestsByServer } from '../diagram/requests.ts';
import { isServer } from '../../story/state/servers.ts';
import type { LossShape, NodeLabel, NodeShape } from '../diagram/shapes.ts';
import { isUsualStatus } from '../diagram/status.ts';
import type { StatusContext } from '../diagram/status.ts';
import { isNamedHost, nodeGroupsOf } from '../diagram/zones.ts';
import { isOrderList } from '../diagram/keyCounts.ts';
import { appOf, replicaWrittenTo } from './contents.ts';
import { keyMovesShown } from './traces.ts';
import { pinnedKeys } from './pins.ts';
import { cardOf } from './cards.ts';
import type { ShardsSceneRequest } from './shapes.ts';

/**
 * Returns label titles for a server's role in an atomic migration or an open slot, or none. The slots of a
 * reshard pass too quickly to be named, unless one has a pin.
 */
function migrationTitles(name: string, request: ShardsSceneRequest): readonly string[] {
  const { data, nodes, texts, hidesConditions } = request.input;
  const serverOf = (wanted: string) => nodes.filter(isServer).find((node) => node.name === wanted);
  if (hidesConditions || isLongName(name)) return [];
  if (serverOf(name)?.migrations?.some(({ end }) => end === 'target')) return shardsTextsOf(texts).copies;
  const open = data?.placement?.open.find(({ from, to }) => from === name || to === name);
  const isPinned = pinnedKeys(request).some((key) => keySlot(key) === open?.slot);
  if (!open || (serverOf(open.from)?.isResharded && !isPinned)) return [];
  return open.to === name ? shardsTextsOf(texts).takes(open.slot) : shardsTextsOf(texts).gives(open.slot);
}

/**
 * Returns a server's state texts under heavy traffic: its response time, or its load if the gauge has no
 * room for text. Null if it has no load gauge or nothing to report.
 */
function loadStates(name: string, { input, layout }: ShardsSceneRequest): readonly string[] | null {
  const node = input.nodes.filter(isServer).find((each) => each.name === name);
  const gauge = cardOf(name, layout)?.gauge;
  if (!node || !gauge) return null;
  const { share, responseTime } = loadOf(node, input.metrics);
  const shards = shardsTextsOf(input.texts);
  if (responseTime === null) return node.role === 'replica' && node.linkUp ? shards.noReads : null;
  return gauge.size === 'thin'
    ? [`${shards.load(0).at(-1)} ${shards.percent(share)}`, shards.percent(share)]
    : shards.answersIn(responseTime);
}

/**
 * Returns the texts for the keys that a server has given or got since the last action, or null if there are none.
 * They are for a card with a gauge, whose label does not count its keys.
 */
function movedKeyStates(name: string, request: ShardsSceneRequest): readonly string[] | null {
  const gain = keyMovesShown(request).reduce(
    (sum, { from, to, keys }) => sum + (to === name ? keys : from === name ? -keys : 0),
    0,
  );
  if (gain === 0 || (cardOf(name, request.layout)?.gauge?.size ?? 'thin') === 'thin') return null;
  return shardsTextsOf(request.input.texts)[gain > 0 ? 'got' : 'gave'](Math.abs(gain));
}

/** Returns what a server does for the application: its hit ratio, that it is empty, or that it refuses writes. Else null. */
function jobStates(name: string, { input }: ShardsSceneRequest): readonly string[] | null {
  const app = appOf(input);
  const shards = shardsTextsOf(input.texts);
  const { data } = input.texts;
  if (replicaWrittenTo(input) === name) return [shards.refusesWrites];
  const lookups = app?.job === 'cache' && !input.hidesConditions ? app.lookups[name] : undefined;
  if (!lookups?.reads) return null;
  const hits = shards.hits(lookups.hits / lookups.reads);
  const isEmpty = input.data?.placement?.servers.some((server) => server.name === name && server.count === 0);
  return isEmpty ? [`${data.empty} · ${hits}`, data.empty] : [hits];
}

/** Returns the title of a replica that serves reads in a cluster, whose streams have no room for that word. */
function readReplicaTitles(
  { shape, titles }: NodeWithTexts,
  { input, layout }: ShardsSceneRequest,
): string[] {
  const node = input.nodes.find(({ name }) => name === shape.name);
  const requests = requestsByServer(input).get(node?.index ?? -1) ?? [];
  const servesReads =
    node?.role === 'replica' && requests.length > 0 && requests.every(({ isRead }) => isRead);
  return servesReads && layout.bar && layout.isHeavy
    ? titles.map((title) => `${title} · ${input.texts.clients.streams.reads}`)
    : [];
}

/** Returns the title that tells a cache's master from the database beside it. */
function cacheTitles({ shape, titles }: NodeWithTexts, { input }: ShardsSceneRequest): string[] {
  if (appOf(input)?.job !== 'cache' || shape.look !== 'master' || shape.isPromoted || isLongName(shape.name))
    return [];
  const { cache } = shardsTextsOf(input.texts);
  return input.nodes.length === 1 ? [cache] : titles.map((title) => `${cache} · ${title}`);
}

/** Returns the title of a master that has got its first keys since the last action. */
function newMasterTitles({ shape, titles }: NodeWithTexts, request: ShardsSceneRequest): string[] {
  const node = request.input.nodes.filter(isServer).find(({ name }) => name === shape.name);
  const isNew = keyMovesShown(request).some(({ to, isToNewMaster }) => isToNewMaster && to === shape.name);
  if (!node || !isNew || shape.slots === '' || isLongName(node.name) || titles.includes(node.name)) return [];
  return [
    request.input.texts.role({ ...node, zone: null }, 'promoted'),
    shardsTextsOf(request.input.texts).new,
  ];
}

/** Adds the server's host to its role, if hosts tell servers apart but have no room for their own rows. */
function withHost(worded: NodeWithTexts, { input, layout }: ShardsSceneRequest): NodeWithTexts {
  const { shape, titles, roles } = worded;
  const host = input.nodes.find(({ name }) => name === shape.name)?.host;
  if (!host || !isNamedHost(host) || layout.zones.length > 0) return worded;
  if (nodeGroupsOf(input).every(({ kind }) => kind !== 'host')) return worded;
  const place = input.texts.place(null, displayName(host));
  const placed = (texts: readonly string[]): string[] => texts.map((text) => `${text} · ${place}`);
  // A long name takes the first line, so the role is in the second.
  return isLongName(shape.name)
    ? { ...worded, roles: [...placed(roles), place, ...roles] }
    : { ...worded, titles: [...placed(titles), ...titles] };
}

function withShardsWording(worded: NodeWithTexts, request: ShardsSceneRequest): NodeWithTexts {
  const { input } = request;
  const { shape, status, titles, states } = worded;
  const count = input.data?.placement?.servers.find(({ name }) => name === shape.name)?.count;
  if (shape.watch || !isUsualStatus(status)) {
    const slow = status.kind === 'overloaded' ? loadStates(shape.name, request) : null;
    return { ...worded, keys: null, states: [...(slow ?? []), ...states] };
  }
  const isCounted =
    count !== undefined &&
    !input.isKeyless &&
    !isOrderList(count, input) &&
    (count > 0 || shape.slots !== '' || states.length === 0);
  // The sign for a loss takes the second line.
  const jobAsides = lossesByServer(input).has(shape.name) ? (jobStates(shape.name, request) ?? []) : [];
  return {
    ...worded,
    shape: { ...shape, slots: '' },
    keys: null,
    titles: [
      ...migrationTitles(shape.name, request),
      ...cacheTitles(worded, request),
      ...newMasterTitles(worded, request),
      ...readReplicaTitles(worded, request),
      ...jobAsides.flatMap((aside) => titles.map((title) => `${title} · ${aside}`)),
      ...titles,
    ],
    states:
      (shape.look === 'master' && mastersRefusingRequests(input).has(shape.name)
        ? input.texts.refusing
        : null) ??
      movedKeyStates(shape.name, request) ??
      jobStates(shape.name, request) ??
      loadStates(shape.name, request) ??
      (isCounted ? [input.texts.data.keys(count)] : shape.slots === '' ? states : []),
  };
}

/** Returns the sign for each server's lost writes. It takes the status line, the last line of the label. */
export const lossShapes = (request: ShardsSceneRequest): LossShape[] =>
  [...lossesByServer(request.input).values()].flatMap((loss) => {
    const place = request.layout.labels.get(loss.name);
    if (!place) return [];
    const { box, anchor } = place;
    return fitLossSign(loss, { ...box, top: box.bottom - request.type.line }, anchor, request);
  });

function labelOf(worded: NodeWithTexts, place: LabelPosition, request: ShardsSceneRequest): NodeLabel | null {
  const { anchor, x, box, extent } = place;
  return (
    labelWordings(withShardsWording(withHost(worded, request), request))
      .filter(({ lines }) => lines.length > 0 && lines.length <= place.lines)
      .map(({ lines }) => ({
        lines,
        anchor,
        x,
        y: box.top + (lines.length * request.type.line) / 2,
      }))
      .find((label) => labelLineBoxes(label, request).every(({ left, right }) => right - left <= extent)) ??
    null
  );
}

export function labelledCardNodes(request: ShardsSceneRequest, statusContext: StatusContext): NodeShape[] {
  const { input, layout } = request;
  const texts = labelTexts(input.texts, layout.zones);
  const losses = lossesByServer(input);
  // Only nodes with a card need a name that fits inside, however large the cluster is.
  const nodes = input.nodes.filter(({ name }) => layout.positions.has(name));
  return nodesWithTexts({ ...request, input: { ...input, nodes, texts } }, statusContext).map((worded) => {
    const place = layout.labels.get(worded.shape.name);
    const lossLines = losses.has(worded.shape.name) ? 1 : 0;
    return {
      ...worded.shape,
      label: place ? labelOf(worded, { ...place, lines: place.lines - lossLines }, request) : null,
      ballots: place && !place.beside ? 0 : -1,
    };
  });
}
