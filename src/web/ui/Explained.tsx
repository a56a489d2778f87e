// The explanation of one word, beside that word.
import { useEffect, useRef } from 'react';
import type { TermId } from '../../i18n';
import { usePause } from './pausing';
import { placeBeside } from './popover';
import { useWords } from './words';

interface Props {
  readonly term: TermId;
  readonly opener: Element;
  readonly onClose: () => void;
}

export function Explained({ term, opener, onClose }: Props) {
  const entry = useWords().reading.glossary[term];
  const popover = useRef<HTMLSpanElement>(null);
  usePause(true);
  useEffect(() => {
    const { current } = popover;
    if (!current) return;
    current.showPopover();
    placeBeside(current, opener);
    current.focus(); // so that it is read aloud; closing it returns the focus
  }, [entry, opener]);
  return (
    <span
      ref={popover}
      popover="auto"
      className="popover explained"
      role="dialog"
      aria-label={entry.word}
      tabIndex={-1}
      onToggle={({ newState }) => newState === 'closed' && onClose()}
    >
      <strong>{entry.word}</strong>
      <span>{entry.meaning}</span>
    </span>
  );
}
