// The keys of Present mode, for topics and lessons: B and full stop blank the screen, and P and Escape leave.
import { useLayoutEffect, useState } from 'react';
import { controls } from '../../store/index.ts';
import { isShortcutAllowed } from './shortcuts.ts';

/** The keys that clickers send to go forward or back. */
const steppingKeys: ReadonlySet<string> = new Set([
  'PageDown',
  'PageUp',
  'ArrowRight',
  'ArrowLeft',
  ' ',
  'Enter',
]);

/** Covers the screen. A stepping key only brings it back, so that no step passes unseen. */
function BlankScreen({ onEnd }: { readonly onEnd: () => void }) {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!steppingKeys.has(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
      onEnd();
    };
    // The window's listeners come before those of the document, where the clicker listens.
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  }, [onEnd]);
  return <div className="blank" />;
}

/** Handles the keys, and renders the blank screen. Mount it only while the page is in Present mode. */
export function PresentKeys() {
  const [isBlank, setBlank] = useState(false);
  useLayoutEffect(() => {
    const presses: Readonly<Record<string, () => void>> = {
      b: () => setBlank((before) => !before),
      B: () => setBlank((before) => !before),
      '.': () => setBlank((before) => !before), // many clickers send this instead of B
      p: () => controls.setPresenting(false),
      Escape: () => controls.setPresenting(false),
    };
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcutAllowed(event)) return;
      // Escape closes the key field first.
      if (event.key === 'Escape' && document.activeElement?.closest('.present-key')) return;
      const press = presses[event.key];
      if (!press) return;
      event.preventDefault(); // no other handler should react
      press();
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, []);
  return isBlank && <BlankScreen onEnd={() => setBlank(false)} />;
}
