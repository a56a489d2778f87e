// The popover of a context menu on the stage. It converts the stage's coordinates to those of the viewport.
import { boxAround, padBox } from '../../../scene/diagram/geometry.ts';
import type { Box } from '../../../scene/diagram/geometry.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { boxAt, placeBesideNode } from '../../../scene/diagram/boxPlacement.ts';
import { focusNode } from '../../ui/keyboard/focus.ts';
import { Popover } from '../../ui/menu/Popover.tsx';
import type { Opener, PopoverProps } from '../../ui/menu/Popover.tsx';

/**
 * Converts a rectangle from stage coordinates to viewport coordinates. The stage is the one around `popover`,
 * and is scaled in a lesson.
 */
export function stageToViewport({ left, top, right, bottom }: Box, popover: HTMLElement): Box {
  const stage = popover.closest<HTMLElement>('.stage-frame') ?? document.body;
  const { x, y, width } = stage.getBoundingClientRect();
  const scale = width / stage.offsetWidth;
  return {
    left: x + scale * left,
    top: y + scale * top,
    right: x + scale * right,
    bottom: y + scale * bottom,
  };
}

/**
 * Returns the `Opener` for a context menu. The whole stage or sequence diagram counts as the opener, since a
 * click there decides which menu opens next.
 */
export const diagramOpener = (focus: () => void): Opener => ({
  contains: (target) => target.closest('.stage, .sequence-diagram') !== null,
  focus,
});

/** The room that a menu leaves around a node, for its selection ring and crown. */
const NODE_CLEARANCE_PX = 8;

/**
 * Returns the `Popover` props that attach a menu to a node's circle, on the side that faces the middle of the
 * stage.
 */
export function attachmentToNode(
  layout: Layout,
  node: string,
): Pick<PopoverProps, 'anchor' | 'side' | 'opener'> {
  const circle = layout.positions.get(node) ?? { x: layout.width / 2, y: 0, r: 0 };
  return {
    anchor: (popover) => stageToViewport(padBox(boxAround(circle), NODE_CLEARANCE_PX), popover),
    side: circle.x > layout.width / 2 ? 'left' : 'right',
    opener: diagramOpener(() => focusNode(node)),
  };
}

interface Props extends Omit<PopoverProps, 'anchor' | 'opener' | 'side'> {
  readonly layout: Layout;
  readonly node: string;
}

/**
 * A popover that is placed in free space beside a node. Lessons use it, since their picture must stay
 * readable.
 */
export function NodePopover({ layout, node, ...props }: Props) {
  function freeRoom(popover: HTMLElement): Box {
    const size = { width: popover.offsetWidth, height: popover.offsetHeight };
    return stageToViewport(boxAt(placeBesideNode(layout, node, size), size), popover);
  }
  return <Popover {...props} anchor={freeRoom} side="over" opener={diagramOpener(() => focusNode(node))} />;
}
