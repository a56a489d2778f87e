// The stores for the side panel's size: whether it is pulled up on a phone, where it is a drawer, and whether
// it is wide.
import { create } from 'zustand';

export const useIsDrawerOpen = create<boolean>()(() => false);

export const setDrawerOpen = (isOpen: boolean): void => useIsDrawerOpen.setState(isOpen, true);

/** Whether the panel is widened to cover the stage. This applies to every screen size. */
export const useIsPanelWide = create<boolean>()(() => false);
