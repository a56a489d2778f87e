// Places the caption that says what the ring is. It stands inside the ring, between the lanes of the requests,
// and only while the headline is about the whole cluster. Pure.
import { touches } from '../diagram/freePlace.ts';
import { TURN, overlaps, padBox, polarPoint, centredBox } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import { crossesBox } from '../diagram/paths.ts';
import { hasWorkload } from '../diagram/requests.ts';
import { pillBox } from '../diagram/textBounds.ts';
import type { RingContext } from './replyPill.ts';
import type { RingCaption, RingNodePosition, RingScene } from './shapes.ts';

/** The share of the caption's width that must be clear. The corners of its box are empty. */
const CLEAR_WIDTH_SHARE = 0.8;
const CARD_CLEARANCE_PX = 2;
/** The angles by which the caption may be offset from the middle of a gap between two masters, in radians. */
const gapOffsets = [0, -0.3, 0.3];
/**
 * The number of gaps between masters in which the caption is tried. Each gap is tested against the path of
 * requests to every master, and a ring can have 500 masters.
 */
const MAX_GAPS = 3;

/**
 * Lists the candidate boxes for the caption, in the gaps between the masters. The highest gap comes first, or
 * the widest if the layout has `isUpright`.
 */
function captionBoxes(
  lines: readonly string[],
  masters: readonly RingNodePosition[],
  { layout: { geometry, isUpright }, type, measure }: RingContext,
): Box[] {
  const width = Math.max(...lines.map((line) => measure(line, 'plain', type.facts)));
  const halfWidth = (width * CLEAR_WIDTH_SHARE) / 2;
  const halfHeight = (lines.length * type.line) / 2;
  const angles = masters.map(({ angle }) => angle).toSorted((a, b) => a - b);
  const gaps = angles.map((angle, index) => {
    const span = (angles[index + 1] ?? (angles[0] ?? 0) + TURN) - angle;
    return { span, middle: angle + span / 2 };
  });
  const radius = Math.min(geometry.ringInner * 0.62, geometry.ringInner - Math.hypot(halfWidth, halfHeight));
  return gaps
    .toSorted((a, b) => (isUpright ? b.span - a.span : Math.cos(b.middle) - Math.cos(a.middle)))
    .slice(0, MAX_GAPS)
    .flatMap(({ middle }) =>
      gapOffsets.map((offset) => polarPoint(geometry, middle + offset, Math.max(0, radius))),
    )
    .map((centre) => centredBox(centre, 2 * halfWidth, 2 * halfHeight));
}

/**
 * Returns the caption that explains the ring. Returns null outside a cluster, if it would overlap something,
 * or if it would distract from an event such as a fault or a vote.
 */
export function ringCaptionOf(
  input: StageInput,
  { clients, pills, rays }: Pick<RingScene, 'clients' | 'pills' | 'rays'>,
  context: RingContext,
): RingCaption | null {
  const { deployment, subject, whatIf, cuts, data, nodes } = input;
  const isCalm = !subject?.nodes.length && !subject?.message && !whatIf && cuts.length === 0 && !data?.hot;
  if (deployment !== 'cluster' || !isCalm || nodes.some(({ sent }) => sent?.length)) return null;
  const lines = context.texts.ringCaption;
  const { geometry, positions } = context.layout;
  const masters = [...positions.values()].filter(({ front }) => front);
  const lanes = hasWorkload(input) ? masters.map((to) => ({ points: [geometry, to] })) : [];
  const box = captionBoxes(lines, masters, context).find(
    (each) => !lanes.some((lane) => crossesBox(lane, padBox(each, 3))),
  );
  const isCovered =
    !box ||
    [
      ...clients.map((client) => padBox(client.box, CARD_CLEARANCE_PX)),
      ...pills.map(pillBox),
      input.covered ?? [],
    ]
      .flat()
      .some((other) => overlaps(box, other)) ||
    rays.some(({ path }) => touches(box, path));
  return isCovered ? null : { lines, box };
}
