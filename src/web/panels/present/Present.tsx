// Present mode of the playground, which shows the page as a slide: its toolbar, its close button and its keys.
import { X } from 'lucide-react';
import { controls, useStore } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { PresentBar } from './PresentBar.tsx';
import { PresentKeys } from '../../ui/keyboard/PresentKeys.tsx';

export function Present() {
  const { labels } = useWords();
  const on = useStore((state) => state.presenting);
  if (!on) return null;
  return (
    <>
      <PresentBar />
      <button
        type="button"
        className="quiet present-end icon"
        aria-label={labels.page.close}
        onClick={() => controls.setPresenting(false)}
      >
        <X />
      </button>
      <PresentKeys />
    </>
  );
}
