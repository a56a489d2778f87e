// The page's global keyboard shortcuts. They work while no field, dialog, menu or other control needs the
// key.
import { useEffect } from 'react';
import { controls, defaultPanelOf, openPanelOf, useLive, useStore } from '../../store/index.ts';
import { parseLinkOrMessage } from '../../../story/state/selectionNames.ts';
import { nextSpeed } from '../run/speeds.ts';
import { focusNode } from './focus.ts';
import { isPopoverOpen } from '../menu/Popover.tsx';

const KEY_OWNING_ELEMENTS =
  'input:not([type="radio"], [type="range"]), select, textarea, [contenteditable], dialog, .popover';
const SPACE_OWNING_ELEMENTS =
  'button, a, input:not([type="range"]), summary, [role="button"], [role="switch"]';
const SLIDER_KEYS = /^(?:Arrow|Page|Home|End)/;

type ShortcutHandler = () => void;

function changeSpeed(faster: boolean): void {
  const { director, speed } = useStore.getState();
  controls.setSpeed(nextSpeed(director ? useLive.getState().speed : speed, faster));
}

function toggleHeartbeats(): void {
  controls.changeSettings({ heartbeats: !useStore.getState().settings.heartbeats });
}

/**
 * Whether Escape has something to close: the display of one process's beliefs, a selection or a tool.
 * Otherwise, an embedded figure leaves Escape to its host page.
 */
function hasSomethingToClose(): boolean {
  const { selection, as, settings, opened } = useStore.getState();
  return as !== null || selection !== null || openPanelOf(settings) !== defaultPanelOf(opened?.world);
}

/**
 * Handles Escape. Each press closes one thing: first the display of one process's beliefs, then the
 * selection, then the tool.
 */
function handleEscape(): void {
  const { selection, as, settings } = useStore.getState();
  if (as !== null) return controls.showBeliefsOf(null);
  if (selection === null) return controls.showDefaultPanel();
  controls.select(null);
  controls.highlight(null);
  if (parseLinkOrMessage(selection) && openPanelOf(settings) === 'details') controls.showDefaultPanel(); // the details had opened by themselves
  else focusNode(selection);
}

const globalShortcuts: Readonly<Record<string, ShortcutHandler>> = {
  '<': () => changeSpeed(false),
  '>': () => changeSpeed(true),
  d: () => controls.setDirector(!useStore.getState().director),
  w: () => useStore.getState().strip.actions.length > 0 && controls.watchAgain(),
  h: toggleHeartbeats,
  Escape: handleEscape,
};

/** Whether the focused control uses the Space key itself. Nodes on the stage do not: Enter opens them. */
function wantsSpace(target: Element): boolean {
  const control = target.closest(SPACE_OWNING_ELEMENTS);
  return (
    control !== null && control.getAttribute('aria-disabled') !== 'true' && !control.closest('.hs-stage')
  );
}

/** Whether an open menu leaves a key to the page: a clicker's keys, and Space while no entry has the focus. */
function passesThroughMenu(target: Element, key: string): boolean {
  const hasMenu = target.closest('.popover')?.querySelector('[role="menu"]');
  if (!hasMenu || target.matches('input, select')) return false;
  return key === 'PageUp' || key === 'PageDown' || (key === ' ' && target.matches('.popover, [role="menu"]'));
}

/**
 * Whether a key press may act as a page shortcut, because no control needs it. Single-character shortcuts can
 * be switched off in the settings, since speech input types many of them.
 */
export function isShortcutAllowed({
  target,
  key,
  ctrlKey,
  metaKey,
  altKey,
  defaultPrevented,
}: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || altKey || defaultPrevented) return false;
  if (!(target instanceof Element)) return false;
  if (passesThroughMenu(target, key)) return true;
  if (target.closest(KEY_OWNING_ELEMENTS)) return false;
  if (target.matches('[type="range"]') && SLIDER_KEYS.test(key)) return false;
  if (isPopoverOpen()) return false; // it has keys of its own
  return key === ' ' || key.length > 1 || useStore.getState().settings.shortcuts;
}

/**
 * Listens for the global shortcuts, and for this page's `extraShortcuts`. Pass the same object on each
 * render, or the listener is added anew.
 */
export function useShortcuts(extraShortcuts: Readonly<Record<string, ShortcutHandler>>): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcutAllowed(event)) return;
      const { target, key } = event;
      if (key === ' ') {
        if (target instanceof Element && wantsSpace(target)) return;
        event.preventDefault(); // else the page would scroll
        controls.togglePlay();
        return;
      }
      const press = extraShortcuts[key] ?? globalShortcuts[key];
      if (!press || (key === 'Escape' && !hasSomethingToClose())) return;
      event.preventDefault(); // so that it is not forwarded to a host page
      press();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [extraShortcuts]);
}
