// Reserves room for the page's controls in the left corners of the stage: the key field at the bottom, and
// the view switch at the top. Pure.
import { boxAround, grown, overlaps, touchesCircle } from './geometry';
import type { Box, Circle, Geometry } from './geometry';
import type { StageInput } from './stage';

type PageControls = Pick<StageInput, 'hasField' | 'viewSwitch'>;

interface Size {
  readonly width: number;
  readonly height: number;
}

interface Placed extends Size {
  readonly geometry?: Geometry;
  readonly seats: ReadonlyMap<string, Circle>;
  readonly labels: ReadonlyMap<string, { readonly box: Box }>;
}

/** The limits of the key field's size in px, including its margin to the edges of the stage. */
const WIDEST = 266;
const NARROWEST = 154;
const HEIGHT = 58;
const STEP = 8;

export const cornerBox = ({ height }: Size, right: number, reply = 0): Box => ({
  left: 0,
  right,
  top: height - HEIGHT - reply,
  bottom: height,
});

/**
 * Whether the stage is wide enough to have the key field in its corner. On a narrower one, the field has a
 * row of its own.
 */
export const hasCorner = ({ width }: Pick<Size, 'width'>): boolean => width >= 760;

/**
 * Returns the box that labels leave free for the key field. It is reserved even where the field is hidden, so
 * that no label moves when it appears.
 */
export const reservedCorner = (size: Size): Box[] => (hasCorner(size) ? [cornerBox(size, NARROWEST)] : []);

/**
 * Returns how far the key field may extend from the left edge before it touches a node, a label or the track,
 * px.
 */
export function freeCorner(layout: Placed): number {
  const { geometry, seats, labels } = layout;
  const taken = [...[...seats.values()].map(boxAround), ...[...labels.values()].map(({ box }) => box)];
  const isFree = (box: Box): boolean =>
    !(geometry && touchesCircle(box, { ...geometry, r: geometry.road + geometry.lane })) &&
    !taken.some((other) => overlaps(box, grown(other, 2)));
  let right = WIDEST;
  while (right > NARROWEST && !isFree(cornerBox(layout, right))) right -= STEP;
  return right;
}

/** Returns the box that the key field covers once the labels are placed, or none on a narrow stage. */
export const takenCorner = (layout: Placed): Box[] =>
  hasCorner(layout) ? [cornerBox(layout, freeCorner(layout))] : [];

/** Returns the box that the page reserves for its view switch. A narrow stage has no corner to reserve. */
export const viewSwitchBoxes = ({ viewSwitch }: PageControls, size: Size): Box[] =>
  viewSwitch && hasCorner(size) ? [viewSwitch] : [];

/** Returns the boxes of the stage that the page's controls cover. */
export const controlBoxes = (controls: PageControls, layout: Placed): Box[] =>
  controls.hasField ? [...viewSwitchBoxes(controls, layout), ...takenCorner(layout)] : [];
