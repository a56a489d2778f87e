// Whether the panel is pulled up. It shows only on a phone, where the panel is a drawer.
import { create } from 'zustand';

export const useDrawer = create<boolean>()(() => false);

export const setDrawer = (isOpen: boolean): void => useDrawer.setState(isOpen, true);

/** Whether the panel covers the stage, on every screen. */
export const useWide = create<boolean>()(() => false);
