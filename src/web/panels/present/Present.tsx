// Present mode of the playground, which shows the page as a slide: its toolbar, its close button and its keys.
import { X } from 'lucide-react';
import { controls, useStore } from '../../store/index.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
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
      <IconButton
        icon={X}
        name={labels.page.close}
        className="present-end"
        onClick={() => controls.setPresenting(false)}
      />
      <PresentKeys />
    </>
  );
}
