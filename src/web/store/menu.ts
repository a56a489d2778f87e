// The open menu of a thing on the stage.
import { create } from 'zustand';
import type { Point } from '../../scene/diagram/geometry';
import type { Target } from '../../story/state/targets';

export interface OpenMenu {
  readonly target: Target;
  /** Px from the stage's corner. */
  readonly at: Point;
  /** It gets the focus back. */
  readonly opener: Element | null;
}

export const useMenu = create<OpenMenu | null>()(() => null);

export const openMenu = (target: Target, at: Point): void =>
  useMenu.setState({ target, at, opener: document.activeElement }, true);

export const closeMenu = (): void => useMenu.setState(null, true);

/** In the corner of the "+". A second press closes it. */
export function toggleAddMenu(): void {
  if (useMenu.getState()?.target.kind === 'add') closeMenu();
  else openMenu({ kind: 'add' }, { x: Infinity, y: Infinity });
}
