// A picture is laid out at its natural size, and then scaled up as a whole. It is never scaled down: a plainer
// plan takes over where a richer one does not fit. Pure.
import type { Size } from './boxPlacement.ts';
import type { FontSizes } from './fontSizes.ts';
import type { Box } from './geometry.ts';
import { addButtonOn, hasAddButton } from './layout.ts';
import type { ViewLayoutRequest } from './layout.ts';

/** The share of the stage that a scaled picture may take. Rounding the scale down leaves about 85 %. */
const MAX_FILL = 0.92;
const SCALE_STEP = 0.1;

/** The largest font size of a scaled picture on the page, px. It is 1.8 times the smallest, and below the headline's. */
const MAX_FONT_PX = 21.6;
/** The largest scale of a slide, whose text is large already, and of a figure, whose text stands in an article. */
const MAX_MODEST_SCALE = 1.3;

/** Returns the part of the stage that a picture may take, above a figure's "+" button, and its size in em. */
export function stageRoom({ size, frame = size, input, type: { facts: em } }: ViewLayoutRequest): {
  stage: Box;
  room: Size;
} {
  const side =
    (size.width - frame.width) / 2 + em * (frame.width < 24 * em ? 0.5 : frame.width < 45 * em ? 0.9 : 1.4);
  const top = (size.height - frame.height) / 2 + 3;
  const add = addButtonOn(size);
  const stage = {
    left: side,
    right: size.width - side,
    top,
    bottom: hasAddButton(input) ? add.y - add.r - 2 : size.height - top,
  };
  return { stage, room: { width: (stage.right - stage.left) / em, height: (stage.bottom - stage.top) / em } };
}

/** Returns the font sizes at which a picture fills the stage. Its natural size is in em. */
export function scaledUp(natural: Size, request: ViewLayoutRequest): FontSizes {
  const {
    type,
    size,
    frame = size,
    input: { isBare, isStill },
  } = request;
  const fill =
    MAX_FILL *
    Math.min(frame.width / type.facts / natural.width, stageRoom(request).room.height / natural.height);
  const largest = type.least || isBare || isStill ? MAX_MODEST_SCALE : MAX_FONT_PX / type.facts;
  const scale = Math.max(1, Math.min(largest, Math.floor(fill / SCALE_STEP) * SCALE_STEP));
  const { title, facts, mono, line } = type;
  return { ...type, title: title * scale, facts: facts * scale, mono: mono * scale, line: line * scale };
}

/** Starts from the plainest plan, and takes each improvement in turn if the result still fits. */
export const richestPlan = <Plan extends object>(
  plainest: Plan,
  improvements: readonly (Partial<Plan> | false)[],
  fits: (plan: Plan) => boolean,
): Plan =>
  improvements.reduce<Plan>(
    (plan, change) => (change && fits({ ...plan, ...change }) ? { ...plan, ...change } : plan),
    plainest,
  );
