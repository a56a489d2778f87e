// The stores for the side panel's size: whether it is open and pulled up on a phone, where it is a drawer, and
// whether it is wide.
import { create } from 'zustand';

/** Whether a phone's drawer shows the story. Any other panel opens the drawer by being chosen. */
export const useIsDrawerOpen = create<boolean>()(() => false);

export const setDrawerOpen = (isOpen: boolean): void => useIsDrawerOpen.setState(isOpen, true);

/** Whether the open drawer is pulled up over the picture. */
export const useIsDrawerTall = create<boolean>()(() => false);

export const setDrawerTall = (isTall: boolean): void => useIsDrawerTall.setState(isTall, true);

/** Whether the panel is widened to cover the stage. This applies to every screen size. */
export const useIsPanelWide = create<boolean>()(() => false);
