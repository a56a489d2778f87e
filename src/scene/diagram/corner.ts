// The room for the controls in the left corners of the stage: the key field below, and the switch of views above. Pure.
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

/** Px, with the margin to the edges of the stage. */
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

/** A narrower stage has no corner to spare: there the field has a row of its own. */
export const hasCorner = ({ width }: Pick<Size, 'width'>): boolean => width >= 760;

/** What labels leave free, also where the field is not shown, so that none moves when it is. */
export const reservedCorner = (size: Size): Box[] => (hasCorner(size) ? [cornerBox(size, NARROWEST)] : []);

/** How far the field may reach from the left edge before it touches a node, a label or the track, px. */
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

/** What the field covers, once the labels have their places. */
export const takenCorner = (layout: Placed): Box[] =>
  hasCorner(layout) ? [cornerBox(layout, freeCorner(layout))] : [];

/** Returns the box that the page reserves for its view switch. A narrow stage has no corner to reserve. */
export const viewSwitchBoxes = ({ viewSwitch }: PageControls, size: Size): Box[] =>
  viewSwitch && hasCorner(size) ? [viewSwitch] : [];

/** What the page's controls cover of a stage. */
export const controlBoxes = (controls: PageControls, layout: Placed): Box[] =>
  controls.hasField ? [...viewSwitchBoxes(controls, layout), ...takenCorner(layout)] : [];
