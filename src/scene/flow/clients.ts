// Computes Flow's clients: cards on each island (side of a partition) that has some, with a ribbon or a steady
// arrow to each master that they write to. A single request is drawn only if it says more than that: a person's
// command, a redirect, an error, or a read from a replica. Pure.
import { CLIENTS, isSentinelName, isTrafficName, shownName } from '../../engine/names.ts';
import { sum } from '../../runs/lists.ts';
import { createCutTest } from '../../story/state/cuts.ts';
import { isServer } from '../../story/state/servers.ts';
import { fitCard, placeCard } from '../clients/card.ts';
import { MAX_CLIENT_CARDS, chooseClients, isPlainOk, sharedClientCard } from '../clients/chooseClients.ts';
import type { ClientContent } from '../clients/chooseClients.ts';
import { clientRays, rayCalloutOf } from '../clients/clientRays.ts';
import { arrowMessagesIn } from '../diagram/arrowMessages.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { centreOf, clamp } from '../diagram/geometry.ts';
import type { Exchange, ServerView, StageInput } from '../diagram/input.ts';
import type { SceneRequest } from '../diagram/layout.ts';
import type { Path } from '../diagram/paths.ts';
import { isRedirectRay, isRequestMuted } from '../diagram/requestRays.ts';
import { requestsByServer } from '../diagram/requests.ts';
import type { ClientShape, RayKind, RayShape } from '../diagram/shapes.ts';
import { hasStream, receivesWrites, ribbonAlong } from '../signs/traffic.ts';
import type { StreamCourse } from '../signs/traffic.ts';
import type { FlowLayout, PlacedClients } from './layoutTypes.ts';
import { RIBBON_PITCH_EM, lineFromClient, signShareOn } from './routes.ts';
import type { FlowScene } from './shapes.ts';

export type FlowSceneRequest = SceneRequest<FlowLayout>;

/** The largest number of requests a second that are drawn for each master. */
const MAX_DRAWN_RATE = 24;

const boxTitle = ({ data, texts }: StageInput): string =>
  data?.app ? texts.clients.app : texts.flow.clients;

function steadyRayKind(
  node: ServerView,
  { names }: PlacedClients,
  { ring, cuts, deployment }: StageInput,
): RayKind {
  const isCut = createCutTest(cuts);
  const isCutOff = (name: string): boolean => isCut(name, node.name) || isCut(node.name, name);
  if (node.process !== 'up' || (names.length > 0 && names.every(isCutOff))) return 'lost';
  if (receivesWrites(node)) return 'again';
  const blocker = ring.find(
    ({ owner, blocker: by }) => by && (owner === node.name || by.node === node.name),
  )?.blocker;
  const blocksOtherClients = blocker?.client && !names.includes(blocker.client) && isCutOff(blocker.client);
  if (
    (blocker && !blocksOtherClients) ||
    node.refusesWrites ||
    (deployment === 'cluster' && node.clusterState === 'fail')
  )
    return 'lost';
  return deployment === 'cluster' && names.some(isTrafficName) ? 'again' : 'request';
}

/**
 * Whether a request is too ordinary to draw: a workload request that a master serves or that concerns neither a row nor the headline,
 * or a plain OK to a command without a key.
 */
function isRoutine(exchange: Exchange, { input, layout }: FlowSceneRequest): boolean {
  const { client, hops } = exchange;
  if (client === CLIENTS) return false;
  if (!isTrafficName(client)) return isPlainOk(exchange);
  const roleOf = (name: string) => input.nodes.find((node) => node.name === name)?.role;
  return (
    hops.every(({ to, how }) => roleOf(to) === 'master' && (how === 'ok' || how === 'waiting')) ||
    hops.every(
      ({ to }) => roleOf(to) !== 'sentinel' && !layout.labels.has(to) && !input.subject?.nodes.includes(to),
    )
  );
}

/** Returns the line from the first card of an island, by default the server's own, at which ribbons and steady arrows begin. */
export function lineFromClients(
  server: string,
  { layout, clients }: Pick<FlowScene, 'layout' | 'clients'>,
  from = layout.clients.find(({ nodes }) => nodes.includes(server)),
): Path | undefined {
  const room = from?.box;
  const island = layout.islands.findLast(({ box }) => room && box.top <= centreOf(room).y)?.box;
  const card = clients.find(
    ({ box }) => island && centreOf(box).y >= island.top && centreOf(box).y <= island.bottom,
  );
  return card && lineFromClient(card.box, server, layout);
}

/**
 * Returns the ribbon to a server. The servers of a shared row are bystanders, and get none. Beside wide rows, that
 * from clients beyond a partition stops there.
 */
export function flowStreamTo(
  server: string,
  scene: FlowScene,
  { type: { facts: em } }: Typography,
): StreamCourse | null {
  const { layout } = scene;
  const workloads = layout.clients.filter(({ names }) => names.some(isTrafficName));
  const near = workloads.find(({ nodes }) => nodes.includes(server));
  const placed = near ?? (layout.sizes.isWide ? workloads[0] : undefined);
  const path = placed && layout.labels.has(server) && lineFromClients(server, scene, placed);
  if (!path) return null;
  const width = em * (layout.sizes.isWide ? 1.1 : RIBBON_PITCH_EM);
  const course = ribbonAlong(path, width, em, MAX_DRAWN_RATE * Math.max(1, placed.masters.length));
  return near ? course : { ...course, stop: signShareOn(path, layout) };
}

/** Returns the arrows to the masters that have no ribbon. */
function steadyRays(
  placed: PlacedClients,
  card: ClientShape,
  rays: readonly RayShape[],
  { input, layout }: FlowSceneRequest,
): RayShape[] {
  if (rays.some(isRedirectRay)) return []; // they would pass for steps of the redirect
  if (input.deployment === 'cluster' && arrowMessagesIn(input, []).length > 0) return []; // the servers' arrows need the room
  const hasWorkload = placed.names.some(isTrafficName);
  const isInUse = requestsByServer(input).size > 0;
  return input.nodes.filter(isServer).flatMap((node) => {
    const server = node.name;
    const isWanted = placed.masters.includes(server) && rays.every((ray) => ray.server !== server);
    // The workload has left a master that was replaced.
    const isAbandoned = node.relations.replaced && isInUse && !receivesWrites(node);
    const path =
      isWanted &&
      !isAbandoned &&
      !(hasWorkload && hasStream(node, input)) &&
      lineFromClient(card.box, server, layout);
    const kind = steadyRayKind(node, placed, input);
    return path
      ? { key: `to ${server}`, kind, client: card.name ?? '', server, path, past: rays.length > 0 }
      : [];
  });
}

/**
 * Returns the card of the client that has last sent a command to one island of a partition, if that island has
 * no workload.
 */
function lastCommandCards({ names, nodes }: PlacedClients, input: StageInput): ClientContent[] {
  const sender = input.clientDetails?.findLast(
    ({ name, last }) => names.includes(name) && nodes.includes(last?.hops.at(-1)?.to ?? ''),
  );
  if (!sender?.last || names.some(isTrafficName)) return [];
  const card = sharedClientCard(
    sender.name,
    [sender.label || input.texts.client(shownName(sender.name))],
    [sender.name],
  );
  return [{ ...card, command: sender.last }];
}

/**
 * Returns the contents of the client cards on one island. In a partition, each side has one card, and clients
 * that reach both sides are drawn on both.
 */
function contentsOn(
  placed: PlacedClients,
  exchange: Exchange | null,
  maxCards: number,
  { input, layout }: FlowSceneRequest,
) {
  if (layout.islands.length === 1) return chooseClients(input, exchange, maxCards);
  if (exchange && !isRequestMuted(exchange, input))
    return chooseClients({ ...input, processes: placed.names }, exchange, 1);
  const [ownCard] = lastCommandCards(placed, input);
  if (ownCard) return [ownCard];
  const name = placed.names.findLast(isTrafficName) ?? exchange?.client ?? placed.names[0] ?? null;
  const label = placed.names.length === 1 && input.clientDetails?.find((each) => each.name === name)?.label;
  const labels = [...(label ? [[label]] : []), [boxTitle(input)], [name ?? '']];
  return [{ ...sharedClientCard(name, ...labels), isSender: true }];
}

/**
 * Places the cards of one island: one below the other beside wide rows, or else side by side. The ribbons begin
 * at the first.
 */
function cardsOn(placed: PlacedClients, exchange: Exchange | null, request: FlowSceneRequest) {
  const { layout, type } = request;
  const { isWide, lanes } = layout.sizes;
  const { left, right, top, bottom } = placed.box;
  const level = (top + bottom) / 2;
  const island = layout.islands.findLast(({ box }) => box.top <= level)?.box ?? placed.box;
  const gap = type.mono / 2;
  const length = isWide ? island.bottom - island.top : right - left;
  const maxCards = clamp(1, Math.floor(length / type.mono / (isWide ? 4 : 8)), MAX_CLIENT_CARDS);
  const isTraffic = ({ name }: ClientContent): number => Number(isTrafficName(name ?? ''));
  const contents = contentsOn(placed, exchange, maxCards, request).toSorted(
    (a, b) => isTraffic(b) - isTraffic(a),
  );
  const share = (length + gap) / contents.length - gap;
  const cards = contents.map((content) => {
    const widest = content.table.length > 0 ? Math.max(right, lanes.outer - type.facts) : right;
    const room = isWide
      ? { width: widest - left, height: clamp(bottom - top, share, type.mono * 7.6), growsForMargin: true }
      : { width: share, height: bottom - top, isInline: true };
    const card = fitCard(content, { ...room, omitsSlot: true }, request);
    return { ...card, width: Math.max(card.width, isWide ? right - left : Math.min(share, 5 * type.facts)) };
  });
  const height = sum(cards.map((card) => card.height + gap)) - gap;
  let next = isWide
    ? Math.max(island.top, Math.min(level - (cards[0]?.height ?? 0) / 2, island.bottom - height))
    : left - 0.35 * type.facts;
  return cards.map((card) => {
    const middle = isWide
      ? { x: left + card.width / 2, y: next + card.height / 2 }
      : { x: next + card.width / 2, y: bottom - card.height / 2 };
    next += (isWide ? card.height : card.width) + gap;
    const shape = placeCard(card, middle, request);
    return { content: card.content, shape: cards.length > 1 ? shape : { ...shape, names: placed.names } };
  });
}

/**
 * Returns the cards and arrows of all clients, and the replies that need a pill. `asked` in the result names the
 * node that got the shown request.
 */
export function flowClientShapes(request: FlowSceneRequest) {
  const { input, layout, exchange, quiet } = request;
  const asked = exchange?.hops.findLast(({ to }) => layout.positions.has(to))?.to ?? '';
  const sender = layout.clients.find(({ nodes }) => nodes.includes(asked));
  const perIsland = layout.clients.flatMap((placed) => {
    const shown = exchange && placed === sender && !quiet && !isRoutine(exchange, request) ? exchange : null;
    if (placed.names.length + placed.masters.length === 0 && !shown) return [];
    const showsRequest = shown !== null && !isRequestMuted(shown, input);
    const cards = cardsOn(placed, shown, request).map(({ content, shape }) => {
      const rays = clientRays(content, shown, (server) => {
        const path = lineFromClient(shape.box, server, layout);
        return path && { path };
      });
      return { shape, rays, callout: showsRequest ? rayCalloutOf(content, shape, rays, input) : null };
    });
    const rays = cards.flatMap((card) => card.rays);
    const first = cards[0]?.shape;
    // If the card shows one person's client, the steady arrows would be mistaken for its requests.
    const isPersonal = (showsRequest || cards.length > 1) && !isTrafficName(first?.name ?? '');
    const steady =
      !first || isPersonal || rays.some(({ server }) => isSentinelName(server))
        ? []
        : steadyRays(placed, first, rays, request);
    return { cards, showsRequest, rays: [...steady, ...rays] };
  });
  const cards = perIsland.flatMap((island) => island.cards);
  return {
    clients: cards.map(({ shape }) => shape),
    rays: perIsland.flatMap(({ rays }) => rays),
    callouts: cards.flatMap(({ callout, shape }) => (callout ? { callout, card: shape.box } : [])),
    asked: perIsland.some(({ showsRequest }) => showsRequest) ? asked : null,
  };
}
