// Keyboard shortcuts for moving in time, zooming and undo, in the playground and in embedded figures. The
// help dialog (`?`) lists them.
// Boundary: they are ignored while a field or another control needs the key.
import { useEffect } from 'react';
import { controls } from '../../store/index.ts';
import { isShortcutAllowed } from '../../ui/keyboard/shortcuts.ts';
import { seekBy, seekToFraction, repeatStep, jumpToEvent } from './seeking.ts';
import { showWholeRun, getTrackViewport, zoomTrack } from './viewportStore.ts';

const KEY_HANDLING_ELEMENTS =
  'input:not([type="range"]), select, textarea, [contenteditable], dialog, .popover, [role="tab"], [role="grid"]';

const arrowStepUs = (): number => getTrackViewport().span / 100;

const shortcuts: Readonly<Record<string, () => void>> = {
  ArrowLeft: () => seekBy(-arrowStepUs()),
  ArrowRight: () => seekBy(arrowStepUs()),
  '[': () => jumpToEvent(true),
  ']': () => jumpToEvent(false),
  ',': () => repeatStep(true),
  '.': () => repeatStep(false),
  '+': () => zoomTrack(0.5),
  '=': () => zoomTrack(0.5),
  '-': () => zoomTrack(2),
  z: showWholeRun,
};

function findShortcut(event: KeyboardEvent): (() => void) | null {
  const { key, ctrlKey, metaKey, altKey, shiftKey, defaultPrevented } = event;
  if ((ctrlKey || metaKey) && !altKey && !defaultPrevented) {
    const letter = key.toLowerCase();
    if (letter === 'z') return shiftKey ? controls.redo : controls.undo;
    return letter === 'y' ? controls.redo : null;
  }
  if (!isShortcutAllowed(event)) return null;
  return /^\d$/.test(key) ? () => seekToFraction(Number(key) / 10) : (shortcuts[key] ?? null);
}

export function useTimeShortcuts(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { target } = event;
      if (!(target instanceof Element) || target.closest(KEY_HANDLING_ELEMENTS)) return;
      const press = findShortcut(event);
      if (!press) return;
      event.preventDefault();
      press();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
}
