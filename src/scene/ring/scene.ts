// Builds the ring's scene: all shapes of one instant, as plain data. Pure, so that it can be tested as text.
// Boundary: no DOM and no time; messageAnimation.ts animates between two scenes.
import { isSentinelName } from '../../engine/names.ts';
import { isServer, nonMemberNames, shardOf } from '../../story/state/servers.ts';
import { estimateTextWidth } from '../diagram/fontSizes.ts';
import { distance, normalizeAngle, polarPoint, slotAngle, turnTo } from '../diagram/geometry.ts';
import type { ServerView, StageInput } from '../diagram/input.ts';
import { MIN_NODES_FOR_DOTS } from '../diagram/layout.ts';
import type { SceneRequest } from '../diagram/layout.ts';
import { linkShapes, selectedLinkPoints } from '../diagram/links.ts';
import { meshLines } from '../diagram/mesh.ts';
import { pointAt } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { senderNameOf } from '../diagram/requestRays.ts';
import { migrationShapes, segmentShapes } from '../diagram/segments.ts';
import { withSymptomTexts } from '../diagram/symptomTexts.ts';
import { hasStream } from '../signs/traffic.ts';
import { annotationShapes } from './annotations.ts';
import { ringCaptionOf } from './caption.ts';
import { ringClientShapes } from './client.ts';
import { pinLabelOf } from './pinLabel.ts';
import type { RingContext } from './replyPill.ts';
import type { RingLayout, RingNodePosition, RingScene, SpokeShape } from './shapes.ts';
import { whatIfShape } from './whatIf.ts';

type RingSceneRequest = SceneRequest<RingLayout>;

/**
 * Returns the angle at which a master's spoke leaves the ring: the node's own angle, or the nearest one
 * within its largest range of slots.
 */
function footAngle(position: RingNodePosition, { slots }: ServerView): number {
  const [first, last] = slots.reduce((a, b) => (b[1] - b[0] > a[1] - a[0] ? b : a), slots[0] ?? [0, 0]);
  if (last - first > 16_000) return position.angle; // almost the whole ring
  const middle = slotAngle((first + last + 1) / 2);
  const half = Math.max(0, slotAngle((last + 1 - first) / 2) - 0.05);
  return normalizeAngle(middle + Math.max(-half, Math.min(half, turnTo(middle, position.angle))));
}

function spokeShapes(input: StageInput, { geometry, positions, detail, track }: RingLayout): SpokeShape[] {
  const { nodes, deployment, subject } = input;
  if (detail === 'bands') return [];
  const outsiders = nonMemberNames(nodes, deployment);
  return nodes.flatMap((node): SpokeShape[] => {
    const position = positions.get(node.name);
    if (!position || outsiders.has(node.name)) return [];
    const key = node.name;
    const shard = shardOf(node);
    const end = (away: number) => polarPoint(geometry, position.angle, geometry.nodes - away);
    if (isServer(node) && node.slots.length > 0 && node.process !== 'dead') {
      const angle = footAngle(position, node);
      // The band of its requests takes the spoke's place, except while a single request is shown instead.
      if (
        Math.abs(turnTo(angle, position.angle)) < 0.01 &&
        subject?.message !== 'request' &&
        hasStream(node, input)
      )
        return [];
      const foot = polarPoint(geometry, angle, geometry.ring - 1);
      return [{ key, kind: 'spoke', shard, from: foot, to: end(position.r * 0.97) }];
    }
    const foot = polarPoint(geometry, position.angle, geometry.road + geometry.lane);
    return track && nodes.length < MIN_NODES_FOR_DOTS
      ? [{ key, kind: 'stub', shard, from: foot, to: end(position.r) }]
      : [];
  });
}

/** Returns what is inside the ring: the clients with their current request, the caption and the pin's label. */
function innerShapes(
  { input, exchange, quiet }: Pick<RingSceneRequest, 'input' | 'exchange' | 'quiet'>,
  annotations: ReturnType<typeof annotationShapes>,
  context: RingContext,
) {
  const taken = annotations.nodes.flatMap(({ label }) => label?.kept ?? []);
  const shapes = ringClientShapes(exchange, quiet, { ...context, covered: input.covered, taken }, input);
  const caption = ringCaptionOf(input, shapes, context);
  const pinLabel = pinLabelOf(input, { ...annotations, ...shapes, caption }, context);
  return { ...shapes, caption, pinLabel };
}

/** How far the middle of a link's scissors or clock stays from a sentinel, so that it is not read as that one's. */
const SIGN_CLEARANCE_PX = 22;

/** Returns the place of a link's sign, as a share of its path: the middle, unless a sentinel stands there. */
function signShareOn(path: Path, { positions }: RingLayout): number {
  const sentinels = [...positions.values()].filter(({ name }) => isSentinelName(name));
  const isClear = (share: number): boolean =>
    sentinels.every((sentinel) => distance(pointAt(path, share), sentinel) > sentinel.r + SIGN_CLEARANCE_PX);
  return [0.5, 0.7, 0.3].find(isClear) ?? 0.5;
}

export function buildRingScene(
  request: Omit<RingSceneRequest, 'quiet' | 'measure'> & Partial<RingSceneRequest>,
): RingScene {
  const { layout, type, exchange, quiet = false, measure = estimateTextWidth } = request;
  const input = withSymptomTexts(request.input);
  const drawn = { layout, texts: input.texts, type, measure };
  const links =
    input.nodes.length >= MIN_NODES_FOR_DOTS
      ? []
      : linkShapes(input, layout, (path) => signShareOn(path, layout));
  const client = input.whatIf ? null : senderNameOf(input.processes, exchange);
  const words = annotationShapes(input, { links, client }, drawn);
  return {
    layout,
    segments: segmentShapes(input, layout.detail === 'bands'),
    migrations: migrationShapes(input, layout.detail === 'bands'),
    spokes: spokeShapes(input, layout),
    links,
    thread: selectedLinkPoints(input, layout),
    mesh: meshLines(input, layout),
    ...words,
    ...innerShapes({ input, exchange, quiet }, words, drawn),
    centre: input.whatIf ? whatIfShape(input.whatIf, drawn) : null,
  };
}

/** Returns the previous scene with only its clients and their current request recomputed. */
export const withRingRequest = (request: RingSceneRequest, before: RingScene): RingScene => ({
  ...before,
  ...innerShapes(request, before, { ...request, texts: request.input.texts }),
});
