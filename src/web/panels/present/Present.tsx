// The page as a slide: sentence, scene, counters and a thin track. It listens to the keys of a presenter's remote control.
import { useEffect, useState } from 'react';
import { controls, useStore } from '../../store';
import { useStepScene } from '../../store/stepScene';
import { isFree } from '../../ui/keys';
import { RunVersion } from '../../ui/RunVersion';
import { useWords } from '../../ui/words';
import { Counters } from '../story/Counters';
import { toEvent } from '../time/moves';

export function Present() {
  const { labels } = useWords();
  const on = useStore((state) => state.presenting);
  const isStoryHidden = useStepScene((step) => step.isStoryHidden || step.isAsking);
  const [blank, setBlank] = useState(false);
  if (!on && blank) setBlank(false);
  useEffect(() => {
    if (!on) return;
    const presses: Readonly<Record<string, () => void>> = {
      PageDown: () => toEvent(false),
      PageUp: () => toEvent(true),
      b: () => setBlank((before) => !before),
      p: () => controls.present(false),
      Escape: () => controls.present(false),
    };
    const onKey = (event: KeyboardEvent) => {
      if (!isFree(event)) return;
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
      <button
        type="button"
        className="quiet present-end"
        aria-label={labels.page.close}
        onClick={() => controls.present(false)}
      >
        ✕
      </button>
      <RunVersion />
      {!isStoryHidden && <Counters />}
      {blank && <div className="blank" />}
    </>
  );
}
