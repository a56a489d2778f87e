// Present mode, which shows the page as a slide. Renders its toolbar and close button, and handles the keys B
// and full stop (blank the screen), P and Escape (leave).
import { useEffect, useState } from 'react';
import { controls, useStore } from '../../store';
import { isShortcutAllowed } from '../../ui/shortcuts';
import { useWords } from '../../ui/words';
import { PresentBar } from './PresentBar';

/** While the screen is blank, Page Down and Page Up only bring it back, so that no step passes unseen. */
function useUnblankOnPaging(isBlank: boolean, unblank: () => void): void {
  useEffect(() => {
    if (!isBlank) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
      event.preventDefault();
      event.stopPropagation();
      unblank();
    };
    // The window's listeners come before those of the document, where the clicker listens.
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  }, [isBlank, unblank]);
}

export function Present() {
  const { labels } = useWords();
  const on = useStore((state) => state.presenting);
  const [blank, setBlank] = useState(false);
  if (!on && blank) setBlank(false);
  useEffect(() => {
    if (!on) return;
    const presses: Readonly<Record<string, () => void>> = {
      b: () => setBlank((before) => !before),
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
  }, [on]);
  useUnblankOnPaging(blank, () => setBlank(false));
  if (!on) return null;
  return (
    <>
      <PresentBar />
      <button
        type="button"
        className="quiet present-end"
        aria-label={labels.page.close}
        onClick={() => controls.setPresenting(false)}
      >
        ✕
      </button>
      {blank && <div className="blank" />}
    </>
  );
}
