// What the side panel shows, and how far it is open on a phone, where it is a drawer.
import { flushSync } from 'react-dom';
import { controls, openPanelOf, useStore } from '../store/index.ts';
import type { Panel } from '../store/index.ts';
import { setDrawerOpen, usePanelSize } from '../store/page/drawer.ts';
import { useHasGuide, useHasSettings } from '../store/page/settingsTab.ts';
import { useIsPhoneLayout } from '../ui/browser/phoneLayout.ts';

/**
 * Returns what the side panel shows. It falls back to the story if Settings is unavailable, and for lessons,
 * which are pages of their own.
 */
export function useShownPanel(): Exclude<Panel, 'lesson'> {
  const chosen = useStore(({ settings }) => openPanelOf(settings));
  const hasSettings = useHasSettings();
  return chosen === 'lesson' || (chosen === 'settings' && !hasSettings) ? 'story' : chosen;
}

/**
 * Returns the position of a phone's drawer, or null in a larger window. The drawer is never closed where
 * `useHasGuide` is false.
 */
export function useDrawerPosition(): 'closed' | 'half' | 'tall' | null {
  const isPhone = useIsPhoneLayout();
  const isStory = useShownPanel() === 'story';
  const hasGuide = useHasGuide();
  const { isOpen, isTall } = usePanelSize();
  if (!isPhone) return null;
  if (isStory && hasGuide && !isOpen) return 'closed';
  return isTall ? 'tall' : 'half';
}

/** Moves the focus to the side panel, and first opens a phone's drawer. */
export function openDrawer(): void {
  flushSync(() => setDrawerOpen(true));
  document.getElementById('panel')?.focus({ preventScroll: true });
}

/** Closes a tool and a phone's drawer. The button that opens the drawer again gets the focus. */
export function closeDrawer(home: Panel): void {
  flushSync(() => {
    controls.showPanel(home);
    usePanelSize.setState({ isOpen: false, isTall: false });
  });
  document.querySelector<HTMLElement>('.drawer-opener')?.focus({ preventScroll: true });
}
