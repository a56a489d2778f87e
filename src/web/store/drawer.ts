// The stores for the side panel's size: whether it is pulled up on a phone, where it is a drawer, and whether
// it is wide.
import { create } from 'zustand';

export const useDrawer = create<boolean>()(() => false);

export const setDrawer = (isOpen: boolean): void => useDrawer.setState(isOpen, true);

/** Whether the panel is widened to cover the stage. This applies to every screen size. */
export const useWide = create<boolean>()(() => false);
