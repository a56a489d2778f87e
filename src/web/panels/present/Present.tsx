// The page as a slide: sentence, scene, and a bar around a thin track. It has the keys that blank the screen and leave.
import { useEffect, useState } from 'react';
import { controls, useStore } from '../../store';
import { isFree } from '../../ui/keys';
import { useWords } from '../../ui/words';
import { Bar } from './Bar';

export function Present() {
  const { labels } = useWords();
  const on = useStore((state) => state.presenting);
  const [blank, setBlank] = useState(false);
  if (!on && blank) setBlank(false);
  useEffect(() => {
    if (!on) return;
    const presses: Readonly<Record<string, () => void>> = {
      b: () => setBlank((before) => !before),
      p: () => controls.present(false),
      Escape: () => controls.present(false),
    };
    const onKey = (event: KeyboardEvent) => {
      if (!isFree(event)) return;
      // Escape closes these first.
      if (event.key === 'Escape' && document.activeElement?.closest('.node-menu, .present-key')) return;
      const press = presses[event.key];
      if (!press) return;
      event.preventDefault(); // no other handler should react
      press();
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, [on]);
  if (!on) return null;
  return (
    <>
      <Bar />
      <button
        type="button"
        className="quiet present-end"
        aria-label={labels.page.close}
        onClick={() => controls.present(false)}
      >
        ✕
      </button>
      {blank && <div className="blank" />}
    </>
  );
}
