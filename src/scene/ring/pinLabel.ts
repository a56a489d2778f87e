// Places the text that says which slot the pin marks: at the pin's head outside the ring, or else at its foot.
// Pure.
import { touches } from '../diagram/freePlace.ts';
import { overlaps, padBox, polarPoint, touchesCircle } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import { nodeFootprint } from '../diagram/layout.ts';
import { crossesBox } from '../diagram/paths.ts';
import { pillBox } from '../diagram/textBounds.ts';
import { pinnedSlot } from './pin.ts';
import type { RingContext } from './replyPill.ts';
import type { RingCaption, RingScene } from './shapes.ts';

type PinSurroundings = Pick<
  RingScene,
  'pin' | 'nodes' | 'chips' | 'walls' | 'zones' | 'taken' | 'clients' | 'pills' | 'rays' | 'caption'
>;

/** The distances of the text from the ring's outer and inner edges, which clear the pin, px. */
const gapsPx = { head: 14, foot: 8 };
const CLEARANCE_PX = 3;

/** Lists the boxes for a text of this width at the pin's two ends, each with a corner or a side towards the pin. */
function boxesAtPin(angle: number, width: number, hasHead: boolean, { layout, type }: RingContext): Box[] {
  const { geometry } = layout;
  const lean = (share: number): number => Math.max(-1, Math.min(1, 2 * share));
  const boxAt = (radius: number, direction: number): Box => {
    const { x, y } = polarPoint(geometry, angle, radius);
    const left = x + ((direction * lean(Math.sin(angle)) - 1) * width) / 2;
    const top = y - ((direction * lean(Math.cos(angle)) + 1) * type.facts) / 2;
    return { left, top, right: left + width, bottom: top + type.facts };
  };
  const atFoot = boxAt(geometry.ringInner - gapsPx.foot, -1);
  return hasHead ? [boxAt(geometry.ring + gapsPx.head, 1), atFoot] : [atFoot];
}

/**
 * Returns the label of the pin that marks a slot on the ring. Returns null if there is no pin or no free
 * place, or if the label would distract from an event such as a cut or a vote.
 */
export function pinLabelOf(
  input: StageInput,
  scene: PinSurroundings,
  context: RingContext,
): RingCaption | null {
  const { layout, type, measure, texts } = context;
  const { pin, nodes, chips, walls, zones, taken = [], clients, pills, rays, caption } = scene;
  const slot = pinnedSlot(input);
  const isBusy =
    walls.length > 0 || input.whatIf || input.data?.hot || input.nodes.some(({ sent }) => sent?.length);
  if (pin === null || slot === null || isBusy || layout.detail !== 'labels') return null;
  const boxes = [
    ...taken,
    ...nodes.flatMap(({ label }) => label?.kept ?? []),
    ...[...chips, ...clients, ...(caption ? [caption] : [])].map(({ box }) => box),
    ...pills.map(pillBox),
    ...(input.covered ? [input.covered] : []),
  ];
  const circles = [...nodes.flatMap((node) => nodeFootprint(node, node.crowned)), ...(layout.arrows ?? [])];
  const masters = [...layout.positions.values()].filter(({ front }) => front);
  const isFree = (box: Box): boolean =>
    box.left > 0 &&
    box.right < layout.width &&
    !boxes.some((other) => overlaps(box, other)) &&
    !circles.some((circle) => touchesCircle(box, circle)) &&
    !rays.some(({ path }) => touches(box, path)) &&
    !masters.some((to) => crossesBox({ points: [layout.geometry, to] }, padBox(box, to.r * 0.3 + 3)));
  for (const text of [texts.slot(slot), `${slot}`]) {
    const width = measure(text, 'plain', type.facts);
    const places = boxesAtPin(pin, width, !layout.track && zones.length === 0, context);
    const box = places.find((each) => isFree(padBox(each, CLEARANCE_PX)));
    if (box) return { lines: [text], box };
  }
  return null;
}
