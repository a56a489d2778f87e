// Builds the ring's scene: all shapes of one instant, as plain data. Pure, so that it can be tested as text.
// Boundary: no DOM and no time; motion.ts animates between two scenes.
import { clientIn } from '../diagram/exchange';
import { boxesOf } from '../diagram/gaps';
import { normal, polar, slotAngle, turnTo } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { dotsFrom } from '../diagram/layout';
import { linkShapes, threadOf } from '../diagram/links';
import { meshLines } from '../diagram/mesh';
import { isServer, outsidersIn, shardOf } from '../../story/state/servers';
import type { ServerView, StageInput } from '../diagram/stage';
import { withSymptomTexts } from '../diagram/symptomTexts';
import { roughly } from '../diagram/type';
import type { Letters } from '../diagram/type';
import type { SceneRequest } from '../stage/view';
import { clientShapes } from './client';
import { migrationShapes, segmentShapes } from '../diagram/segments';
import type { RingLayout, RingScene, RingSeat, SpokeShape } from './shapes';
import { whatIfCentre } from './whatIf';
import { wordShapes } from './words';

type Request = SceneRequest<RingLayout>;

/**
 * Returns the angle at which a master's spoke leaves the ring: the node's own angle, or the nearest one
 * within its largest range of slots.
 */
function footAngle(seat: RingSeat, { slots }: ServerView): number {
  const [first, last] = slots.reduce((a, b) => (b[1] - b[0] > a[1] - a[0] ? b : a), slots[0] ?? [0, 0]);
  if (last - first > 16_000) return seat.angle; // almost the whole ring
  const middle = slotAngle((first + last + 1) / 2);
  const half = Math.max(0, slotAngle((last + 1 - first) / 2) - 0.05);
  return normal(middle + Math.max(-half, Math.min(half, turnTo(middle, seat.angle))));
}

function spokeShapes(
  { nodes, deployment }: StageInput,
  { geometry, seats, detail, track }: RingLayout,
): SpokeShape[] {
  if (detail === 'bands') return [];
  const outsiders = outsidersIn(nodes, deployment);
  return nodes.flatMap((node): SpokeShape[] => {
    const seat = seats.get(node.name);
    if (!seat || outsiders.has(node.name)) return [];
    const key = node.name;
    const shard = shardOf(node);
    const end = (away: number) => polar(geometry, seat.angle, geometry.nodes - away);
    if (isServer(node) && node.slots.length > 0 && node.process !== 'dead') {
      const foot = polar(geometry, footAngle(seat, node), geometry.ring - 1);
      return [{ key, kind: 'spoke', shard, from: foot, to: end(seat.r * 0.97) }];
    }
    const foot = polar(geometry, seat.angle, geometry.road + geometry.lane);
    return track && nodes.length < dotsFrom
      ? [{ key, kind: 'stub', shard, from: foot, to: end(seat.r) }]
      : [];
  });
}

const wordBoxes = ({ nodes, chips }: Pick<RingScene, 'nodes' | 'chips'>, letters: Letters): Box[] => [
  ...chips.map(({ box }) => box),
  ...nodes.flatMap(({ label }) => (label ? boxesOf(label, letters) : [])),
];

export function scene(request: Omit<Request, 'quiet' | 'measure'> & Partial<Request>): RingScene {
  const { layout, type, exchange, quiet = false, measure = roughly } = request;
  const input = withSymptomTexts(request.input);
  const drawn = { layout, texts: input.texts, type, measure };
  const links = input.nodes.length >= dotsFrom ? [] : linkShapes(input, layout);
  const client = input.whatIf ? null : clientIn(input.processes, exchange);
  const words = wordShapes(input, { links, client }, drawn);
  return {
    layout,
    segments: segmentShapes(input, layout.detail === 'bands'),
    migrations: migrationShapes(input, layout.detail === 'bands'),
    spokes: spokeShapes(input, layout),
    links,
    thread: threadOf(input, layout),
    mesh: meshLines(input, layout),
    ...words,
    ...clientShapes(
      exchange,
      quiet,
      { ...drawn, covered: input.covered, taken: wordBoxes(words, drawn) },
      input,
    ),
    centre: input.whatIf ? whatIfCentre(input.whatIf, drawn) : null,
  };
}

/** Returns the previous scene with only its clients and their current request recomputed. */
export function withRequest({ input, exchange, quiet, ...drawn }: Request, before: RingScene): RingScene {
  const { texts, covered } = input;
  return {
    ...before,
    ...clientShapes(exchange, quiet, { ...drawn, texts, covered, taken: wordBoxes(before, drawn) }, input),
  };
}
