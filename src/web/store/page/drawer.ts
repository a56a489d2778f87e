// The store for the side panel's size. On a phone, the panel is a drawer.
import { create } from 'zustand';

interface PanelSize {
  /** Whether a phone's drawer shows the story. Any other panel opens the drawer by being chosen. */
  readonly isOpen: boolean;
  /** Whether the open drawer is pulled up over the picture. */
  readonly isTall: boolean;
  /** Whether the panel is widened to cover the stage. This applies to every screen size. */
  readonly isWide: boolean;
}

export const usePanelSize = create<PanelSize>()(() => ({ isOpen: false, isTall: false, isWide: false }));

export const setDrawerOpen = (isOpen: boolean): void => usePanelSize.setState({ isOpen });
export const setDrawerTall = (isTall: boolean): void => usePanelSize.setState({ isTall });
