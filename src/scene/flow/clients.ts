// The clients of Flow: one box on each island that has some, with an arrow to each master that they write to. A request is drawn
// only if it says more than that arrow: a person's command, a redirect, an error, a read from a replica. Pure.
import { CLIENTS, isClientName, isTrafficName } from '../../engine/names';
import { cutTest } from '../diagram/cuts';
import { answeredHop, detailOf, raysAlong, toneOf, wordingsOf } from '../diagram/exchange';
import { towards } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import type { Seat } from '../diagram/layout';
import { isServer } from '../diagram/servers';
import type { PillShape, RayKind, RayShape } from '../diagram/shapes';
import type { Exchange, ServerView, StageInput } from '../diagram/stage';
import { shortened } from '../diagram/type';
import type { Arranging, SceneRequest } from '../diagram/view';
import type { FlowLayout, PlacedClients, PlacedIsland } from './places';
import type { ClientShape } from './shapes';
import type { Sizes } from './sizes';

export type FlowRequest = SceneRequest<FlowLayout>;

const isWritten = ({ relations: { writers } }: ServerView): boolean =>
  writers === 'all' || writers === 'some';

/** Those that get writes. If none does, those that should, or the replica at which clients are refused. */
function mastersAmong(servers: readonly ServerView[], { deployment, ring }: StageInput): ServerView[] {
  if (deployment === 'cluster')
    return servers.filter(
      ({ slots, claims, process }) => slots.length > 0 || (claims?.length && process === 'up'),
    );
  const choices = [
    servers.filter(isWritten),
    servers.filter(({ name }) => ring.some(({ blocker }) => blocker?.node === name)),
    servers.filter(({ slots }) => slots.length > 0),
    servers.filter(({ role, process }) => role === 'master' && process === 'up'),
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

export function clientsOn(
  islands: readonly PlacedIsland[],
  sizes: Sizes,
  { input, type }: Arranging,
): PlacedClients[] {
  const isCut = cutTest(input.cuts);
  const all = input.processes.filter((name) => isTrafficName(name) || isClientName(name));
  const height = Math.min(type.line * 2.4, Math.max(type.line * 2, sizes.master * 1.5));
  return islands.flatMap(({ rows }) => {
    const nodes = rows.flatMap((row) => row.names);
    const names = all.filter(
      (name) => islands.length === 1 || nodes.some((node) => !isCut(name, node) && !isCut(node, name)),
    );
    const own = rows.filter(({ kind }) => kind === 'server');
    const servers = input.nodes
      .filter(isServer)
      .filter(({ name }) => own.some((row) => row.names[0] === name));
    const masters = mastersAmong(servers, input).map(({ name }) => name);
    const isAssumed = all.length === 0 && masters.length > 0;
    if (names.length === 0 && !isAssumed) return [];
    if (masters.length === 0 && islands.length > 1 && input.deployment !== 'cluster' && own.length === 0)
      return [];
    const levels = own.filter((row) => masters.includes(row.names[0] ?? '')).map(({ y }) => y);
    const [first = rows[0]?.y ?? 0, last = first] = [levels[0], levels.at(-1)];
    const top = (first + last - height) / 2;
    return {
      names,
      masters,
      nodes,
      box: { left: sizes.left, right: sizes.left + sizes.client, top, bottom: top + height },
    };
  });
}

/** From the clients to the left edge of a node. */
export function lineTo({ right, top, bottom }: Box, seat: Seat): readonly [Point, Point] {
  const from = { x: right + 5, y: Math.max(top + 6, Math.min(bottom - 6, seat.y)) };
  const isLevel = seat.y > top && seat.y < bottom;
  const edge = { x: seat.x - seat.r * 1.25 - 2, y: seat.y };
  return isLevel ? [{ ...from, y: seat.y }, edge] : [from, towards(edge, from, 2)];
}

function steadyKind(
  node: ServerView,
  { names }: PlacedClients,
  { ring, cuts, deployment }: StageInput,
): RayKind {
  const isCut = cutTest(cuts);
  const isBarred =
    names.length > 0 && names.every((name) => isCut(name, node.name) || isCut(node.name, name));
  if (node.process !== 'up' || isBarred) return 'lost';
  if (isWritten(node)) return 'again';
  const blocker = ring.find(
    ({ owner, blocker: by }) => by && (owner === node.name || by.node === node.name),
  )?.blocker;
  if (blocker || node.refusesWrites || (deployment === 'cluster' && node.clusterState === 'fail'))
    return 'lost';
  return deployment === 'cluster' && names.some(isTrafficName) ? 'again' : 'request';
}

/** A workload's request that a master serves or that concerns no row; or a plain OK to a command without a key. */
function isRoutine({ client, key, hops }: Exchange, { input, layout }: FlowRequest): boolean {
  if (client === CLIENTS) return false;
  if (!isTrafficName(client)) return key === null && hops.at(-1)?.answer === 'OK';
  const roleOf = (name: string) => input.nodes.find((node) => node.name === name)?.role;
  return (
    hops.every(({ to, how }) => roleOf(to) === 'master' && (how === 'ok' || how === 'waiting')) ||
    hops.every(({ to }) => roleOf(to) !== 'sentinel' && !layout.labels.has(to))
  );
}

/** The command on one line or on two, and what became of it if that leaves room. */
function linesOf(exchange: Exchange, { box }: PlacedClients, { input, type, measure }: FlowRequest) {
  const room = box.right - box.left - 8;
  const cut = (text: string): string => shortened(text, room, 'mono', type.mono, measure);
  const [verb = '', key] = exchange.text.split(' ');
  const { kind, text, tone } = detailOf(exchange, input.texts);
  if (kind === 'seeks') {
    const at = text.lastIndexOf(' ');
    const halves =
      measure(text, 'plain', type.mono) <= room || at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
    return { lines: halves.map((half) => ({ text: half, kind: 'detail' as const })), tone };
  }
  const hasDetail = text !== '' && kind !== 'slot' && measure(text, 'plain', type.mono) <= room;
  const oneLine = [exchange.text, `${verb} ${key}`].find((each) => key !== undefined && cut(each) === each);
  const command = oneLine ? [oneLine] : hasDetail || key === undefined ? [verb] : [verb, key];
  const lines: ClientShape['lines'] = [
    ...command.map((each) => ({ text: cut(each), kind: 'command' as const })),
    ...(hasDetail ? [{ text, kind: 'detail' as const }] : []),
  ];
  return { lines, tone };
}

/** The last answer stands below the clients, clear of the nodes. */
function pillOf(
  exchange: Exchange,
  rays: readonly RayShape[],
  { box }: PlacedClients,
  request: FlowRequest,
): PillShape[] {
  const { type, measure, layout } = request;
  const hop = answeredHop(exchange);
  const ray = rays.findLast(({ server, key }) => server === hop?.to && key.endsWith('back'));
  if (!hop || !ray || detailOf(exchange, request.input.texts).kind === 'seeks') return [];
  const room = layout.sizes.node - layout.sizes.master - box.left - type.mono * 1.6;
  const widthOf = (lines: readonly string[]): number =>
    Math.max(...lines.map((line) => measure(line, 'mono', type.mono)));
  const wordings = [
    ...wordingsOf(hop, request.input),
    hop.answer
      .replace('(integer) ', '')
      .split(' ')
      .slice(0, hop.how === 'ok' ? 1 : 2),
  ];
  const wording =
    wordings.find((each) => widthOf(each) <= room) ?? wordings.at(hop.how === 'ok' ? 0 : -1) ?? [];
  const lines = wording.map((line) => shortened(line, room, 'mono', type.mono, measure));
  const [width, height] = [widthOf(lines) + type.mono * 1.4, type.mono * (0.7 + 1.3 * lines.length)];
  const isBelow = box.bottom + height + 8 < layout.height;
  const x = Math.max(box.left + width / 2, (box.left + box.right) / 2);
  const y = isBelow ? box.bottom + 6 + height / 2 : box.top - 6 - height / 2;
  return [{ key: ray.key, tone: toneOf[ray.kind], lines, x, y, width, height }];
}

export function clientShapes(request: FlowRequest) {
  const { input, layout, exchange, quiet } = request;
  const { texts, selection } = input;
  const asked = exchange?.hops.at(-1)?.to ?? '';
  const sender = layout.clients.find(({ nodes }) => nodes.includes(asked) && layout.seats.has(asked));
  const parts = layout.clients.map((placed) => {
    const { names, masters, box } = placed;
    const isShown = exchange !== null && placed === sender && !quiet && !isRoutine(exchange, request);
    const lineOf = (server: string) => {
      const seat = layout.seats.get(server);
      const { node: x } = layout.sizes;
      if (!seat || seat.x === x || seat.shard < 0) return seat && lineTo(box, { ...seat, x }); // sentinels are asked as a row
      return [lineTo(box, seat)[0], { x: seat.x - seat.r * 0.6, y: seat.y - seat.r * 1.2 }] as const; // above the others in its row
    };
    const rays = isShown ? raysAlong(exchange, lineOf) : [];
    const steady = input.nodes.filter(isServer).flatMap((node): RayShape[] => {
      const line =
        masters.includes(node.name) && rays.every(({ server }) => server !== node.name) && lineOf(node.name);
      const kind = steadyKind(node, placed, input);
      return line
        ? [
            {
              key: `to ${node.name}`,
              kind,
              server: node.name,
              from: line[0],
              to: line[1],
              past: rays.length > 0,
            },
          ]
        : [];
    });
    const name = isShown ? exchange.client : (names[0] ?? null);
    const client: ClientShape = {
      name,
      names,
      spoken: texts.client(name ?? ''),
      selected: name !== null && selection === name,
      box,
      ...(isShown
        ? linesOf(exchange, placed, request)
        : { lines: [{ text: texts.flow.clients, kind: 'name' }], tone: 'ink' }),
    };
    return {
      client,
      rays: [...steady, ...rays],
      pills: isShown ? pillOf(exchange, rays, placed, request) : [],
    };
  });
  return {
    clients: parts.map(({ client }) => client),
    rays: parts.flatMap(({ rays }) => rays),
    pills: parts.flatMap(({ pills }) => pills),
  };
}
