// The client of Shards, above the servers: its command, its rays and the answer. Pure.
import { isTrafficName } from '../../engine/names';
import {
  answeredHop,
  clientIn,
  detailOf,
  isMuted,
  isOutward,
  raysAlong,
  stepBadge,
  toneOf,
  wordingsOf,
} from '../diagram/exchange';
import type { Box, Point } from '../diagram/geometry';
import type { ClientShape, PillShape, RayShape } from '../diagram/shapes';
import type { Exchange } from '../diagram/stage';
import { cardOf, isClearTo, smooth } from './routes';
import type { ShardsLayout, ShardsRequest, ShardsScene } from './shapes';
import { distance } from '../diagram/geometry';

const middleOf = ({ left, right }: Box): number => (left + right) / 2;

/** From the top of the grid to a card: straight down, or past the cards above it, on the side of the client. */
export function wayTo(server: string, layout: ShardsLayout): Point[] {
  const [card, { grid, gap }] = [cardOf(server, layout), layout];
  if (!card) return [];
  const { box, row } = card;
  const y = grid.top - 4;
  if (isClearTo(card, -1, layout)) {
    const x = middleOf(box) + (layout.zones.length > 0 ? (box.right - box.left) / 5 : 0);
    return row === 0
      ? [{ x, y }]
      : [
          { x, y },
          { x, y: box.top },
        ];
  }
  const [edge, side] = middleOf(box) > middleOf(grid) + 1 ? [box.left, -1] : [box.right, 1];
  const lane = Math.min(gap.x, layout.width - edge);
  const [x, level] = [edge + (side * lane) / 2, box.top + Math.max(20, gap.x)];
  return [
    { x, y },
    { x, y: level },
    { x: edge - side * 4, y: level },
  ];
}

/** The same way, a little to the right of its first leg. */
function straddled(way: readonly Point[], aside: number): Point[] {
  const turn = Math.sign((way.at(-1)?.x ?? 0) - (way[0]?.x ?? 0));
  return way.map(({ x, y }, at) => ({ x: at < 2 ? x + aside : x, y: at > 0 ? y - turn * aside * 2 : y }));
}

function raysFrom(box: Box, exchange: Exchange, layout: ShardsLayout): RayShape[] {
  const inset = (box.bottom - box.top) / 2;
  return raysAlong(exchange, (server) => {
    const [end] = wayTo(server, layout);
    return (
      end && [{ x: Math.max(box.left + inset, Math.min(box.right - inset, end.x)), y: box.bottom + 5 }, end]
    );
  }).map((ray, _, all) => {
    // The number above a flat ray stands far from the client, and the one below it far from the card.
    const slant = (ray.from.x - ray.to.x) / Math.hypot(ray.from.x - ray.to.x, ray.from.y - ray.to.y);
    const stepAt = 0.5 + slant * (isOutward(ray.kind) ? 0.2 : -0.2);
    const way = wayTo(ray.server, layout);
    if (way.length < 2) return { ...ray, stepAt };
    // A request and its answer run side by side.
    const isPair = all.some((other) => other !== ray && other.server === ray.server);
    const aside = isPair ? Math.min(5, layout.gap.x / 4) * (isOutward(ray.kind) ? -1 : 1) : 0;
    const [end = ray.to, ...rest] = smooth(straddled(way, aside));
    return { ...ray, stepAt, rest, ...(isOutward(ray.kind) ? { to: end } : { from: end }) };
  });
}

/** With a workload, the client stands above the bar. Its rays pass behind the slot numbers, and are numbered on their longer piece. */
function behindBar(ray: RayShape, { bar }: ShardsLayout): RayShape {
  const { from, to, stepAt = 0.5 } = ray;
  if (!bar || Math.min(from.y, to.y) > bar.bottom) return ray;
  const shares = [bar.top - 1, bar.bottom + 1].map((y) => (y - from.y) / (to.y - from.y));
  const [enters, leaves] = [Math.max(0, Math.min(...shares)), Math.min(1, Math.max(...shares))];
  if (enters >= leaves) return ray;
  return {
    ...ray,
    gap: [enters, leaves],
    stepAt: enters > 1 - leaves ? enters * stepAt : leaves + (1 - leaves) * stepAt,
  };
}

/** Where rays share a lane, a later number moves to the client's end of its ray. */
const withStepsApart = (rays: readonly RayShape[], { type }: ShardsRequest): RayShape[] =>
  rays.map((ray, index) => {
    const badge = stepBadge(ray, type);
    const isTaken = rays
      .slice(0, index)
      .some((other) => other.step && distance(stepBadge(other, type), badge) < 1.5 * badge.r);
    return isTaken ? { ...ray, stepAt: isOutward(ray.kind) ? 0.1 : 0.9 } : ray;
  });

/** The longest command and answer that have room side by side. */
function wordsOf(exchange: Exchange, room: number, { input, type, measure }: ShardsRequest) {
  const widthOf = (text: string): number => (text ? measure(text, 'mono', type.mono) + type.mono * 1.4 : 0);
  const [hop, detail] = [answeredHop(exchange), detailOf(exchange, input.texts)];
  const words = exchange.text.split(' ');
  const commands =
    detail.kind === 'seeks'
      ? [detail.text]
      : [exchange.text, words.slice(0, (exchange.keys?.length ?? 0) > 1 ? 1 : 2).join(' '), words[0] ?? ''];
  const failure = detail.tone === 'failed' ? [detail.text] : [];
  const answers =
    hop && detail.kind !== 'seeks' ? wordingsOf(hop, input).map((lines) => lines.join(' ')) : failure;
  return [...answers, '']
    .flatMap((answer) =>
      commands.map((command) => ({ command, answer, width: widthOf(command), pill: widthOf(answer) })),
    )
    .find(({ command, answer, width, pill }) => width + pill <= room && !`${command}${answer}`.includes('…'));
}

export function clientShapes(request: ShardsRequest): Pick<ShardsScene, 'clients' | 'rays' | 'pills'> {
  const { input, layout, type, measure, quiet } = request;
  const { texts, selection, processes } = input;
  const isDot = layout.isHeavy && isTrafficName(request.exchange?.client ?? '');
  const isInSight = !isDot && request.exchange?.hops.some(({ to }) => layout.seats.has(to));
  const exchange = isInSight ? request.exchange : null;
  const [line, name, gap] = [layout.client, clientIn(processes, exchange), type.facts * 0.5];
  if (!line || input.whatIf || (name === null && !exchange)) return { clients: [], rays: [], pills: [] };
  const words =
    exchange && !isMuted(exchange, input)
      ? wordsOf(exchange, line.right - line.left - gap, request)
      : undefined;
  const { width = measure(texts.flow.clients, 'strong', type.facts) + type.facts * 2, pill = 0 } =
    words ?? {};
  const hop = exchange && (answeredHop(exchange) ?? exchange.hops.at(-1));
  const left = Math.min(middleOf(layout.grid) - width / 2, line.right - pill - gap - width);
  const box = { ...line, left, right: left + width };
  const all = exchange
    ? withStepsApart(
        raysFrom(box, exchange, layout).map((ray) => behindBar(ray, layout)),
        request,
      )
    : [];
  // A request without words is not worth a way round other cards.
  const isDirect = ({ server }: RayShape): boolean =>
    layout.seats.get(server)?.front === true && wayTo(server, layout).length < 3;
  const rays = words
    ? all
    : quiet
      ? []
      : all.filter(isDirect).map((ray) => ({ ...ray, step: undefined, past: true }));
  const client: ClientShape = {
    name,
    names: name === null ? [] : [name],
    spoken: texts.client(name ?? ''),
    selected: name !== null && selection === name,
    box,
    lines: [words ? { text: words.command, kind: 'command' } : { text: texts.flow.clients, kind: 'name' }],
    tone: 'ink',
  };
  const answer: PillShape = {
    key: `${exchange?.client}#${exchange?.number} ${hop?.to}`,
    tone: toneOf[all.findLast(({ server }) => server === hop?.to)?.kind ?? 'request'],
    lines: [words?.answer ?? ''],
    x: box.right + gap + pill / 2,
    y: (line.top + line.bottom) / 2,
    width: pill,
    height: type.facts * 1.7,
  };
  return { clients: [client], rays, pills: pill > 0 ? [answer] : [] };
}
