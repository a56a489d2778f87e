// The whole picture as data: scene(state) -> shapes. Pure, so that it is tested as text.
// Boundary: no DOM and no time; motion.ts moves things between two scenes.
import { clientIn, whatIfCentre } from './centre';
import { clientShapes } from './client';
import { dataShapes } from './data';
import { normal, polar, slotAngle, turnTo } from './geometry';
import type { Point } from './geometry';
import { dotsFrom } from './layout';
import type { Layout } from './layout';
import { linkShapes } from './links';
import { pathOf } from './motion';
import { readPicked } from './picked';
import type { Seat } from './seating';
import { nodeShapes } from './nodes';
import { migrationShapes, segmentShapes } from './segments';
import { isServer, shardOf } from './servers';
import type { Scene, SpokeShape } from './shapes';
import type { Exchange, ServerView, StageInput } from './stage';
import { withSymptomTexts } from './symptomTexts';
import { tagShapes } from './tags';
import { roughly } from './type';
import type { Measure, TypeScale } from './type';
import { wallsOf, withGapsFor } from './walls';
import { zoneShapes } from './zones';
import { keyShapes } from './chips';

export interface SceneRequest {
  readonly input: StageInput;
  readonly layout: Layout;
  readonly type: TypeScale;
  /** Length of arrow heads, px. */
  readonly head?: number;
  /** The client request in the middle. */
  readonly exchange: Exchange | null;
  /** Its rays step back, because something else is more important now. */
  readonly quiet?: boolean;
  readonly measure?: Measure;
}

/** The angle at which a spoke leaves the ring: the node's own, or the nearest one within its largest range of slots. */
function footAngle(seat: Seat, { slots }: ServerView): number {
  const [first, last] = slots.reduce((a, b) => (b[1] - b[0] > a[1] - a[0] ? b : a), slots[0] ?? [0, 0]);
  if (last - first > 16_000) return seat.angle; // almost the whole ring
  const middle = slotAngle((first + last + 1) / 2);
  const half = Math.max(0, slotAngle((last + 1 - first) / 2) - 0.05);
  return normal(middle + Math.max(-half, Math.min(half, turnTo(middle, seat.angle))));
}

function spokeShapes({ nodes, deployment }: StageInput, { geometry, seats, detail }: Layout): SpokeShape[] {
  if (detail === 'bands') return [];
  const isTracked = deployment === 'cluster' || deployment === 'sentinel';
  return nodes.flatMap((node): SpokeShape[] => {
    const seat = seats.get(node.name);
    if (!seat) return [];
    const key = node.name;
    const shard = shardOf(node);
    const end = (away: number) => polar(geometry, seat.angle, geometry.nodes - away);
    if (isServer(node) && node.slots.length > 0 && node.process !== 'dead') {
      const foot = polar(geometry, footAngle(seat, node), geometry.ring - 1);
      return [{ key, kind: 'spoke', shard, from: foot, to: end(seat.r * 0.7) }];
    }
    const foot = polar(geometry, seat.angle, geometry.road + geometry.lane);
    return isTracked && nodes.length < dotsFrom
      ? [{ key, kind: 'stub', shard, from: foot, to: end(seat.r) }]
      : [];
  });
}

/** The link between the ends of a selected link: its arrow, the track, or the ray of a client. */
export function threadOf({ nodes, selection }: StageInput, layout: Layout): readonly Point[] | null {
  const link = readPicked(selection);
  if (!link || link.arrivesAt !== null) return null;
  const { from, to } = link;
  const copies = (name: string, other: string): boolean =>
    nodes.some((node) => node.name === name && node.role === 'replica' && node.master === other);
  const kind = copies(from, to) || copies(to, from) ? 'stream' : 'ping';
  const [first, last] = copies(from, to) ? [to, from] : [from, to];
  return pathOf(first, last, kind, layout)?.points ?? null;
}

function clientOf({ processes, selection, texts }: StageInput, exchange: Exchange | null) {
  const name = clientIn(processes, exchange);
  return name === null ? null : { name, spoken: texts.client(name), selected: selection === name };
}

export function scene(request: SceneRequest): Scene {
  const { layout, type, exchange, quiet = false, head = 11, measure = roughly } = request;
  const input = withSymptomTexts(request.input);
  const drawn = { layout, texts: input.texts, type, measure };
  const links = input.nodes.length >= dotsFrom ? [] : linkShapes(input, layout, head);
  const client = input.whatIf ? null : clientOf(input, exchange);
  const nodes = nodeShapes({ input, layout, type, measure });
  const labels = nodes.flatMap(({ label }) => label ?? []);
  const walls = wallsOf(input, { client: client?.name ?? null, arrows: links, labels }, drawn);
  const data = dataShapes(input, { nodes, walls }, drawn);
  const shapes = {
    layout,
    segments: segmentShapes(input, layout.detail === 'bands'),
    migrations: migrationShapes(input, layout.detail === 'bands'),
    zones: zoneShapes(input, layout),
    spokes: spokeShapes(input, layout),
    links,
    thread: threadOf(input, layout),
    nodes,
    tags: tagShapes(input, drawn),
    data,
    walls: withGapsFor(data?.piles.map(({ box }) => box) ?? [], walls, labels, drawn),
    client,
  };
  const key = keyShapes(input.key, shapes, drawn);
  return {
    ...shapes,
    ...key,
    ...clientShapes(exchange, quiet, { ...drawn, covered: input.covered, chips: key.chips }, input.cuts),
    ...(input.whatIf && { centre: whatIfCentre(input.whatIf, drawn) }),
  };
}
