// The explanation of one word, beside that word.
import { useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { TermId } from '../../i18n';
import { Meaning } from './Meaning';
import { usePause } from './pausing';
import { closePopover, usePopover } from './popover';
import { useWords } from './words';
import { glossaries } from '../../i18n/glossaries';

interface Props {
  readonly term: TermId;
  readonly opener: HTMLElement;
  readonly onClose: () => void;
}

export function Explained({ term, opener, onClose }: Props) {
  const entry = glossaries[useWords().language][term];
  const popover = useRef<HTMLSpanElement>(null);
  usePause(true);
  usePopover(popover, opener, onClose);
  useEffect(() => popover.current?.focus(), []); // so that it is read aloud
  return createPortal(
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Tab goes on from the word
    <span
      ref={popover}
      className="popover explained"
      role="dialog"
      aria-label={entry.word}
      tabIndex={-1}
      onKeyDown={({ key, currentTarget }) => key === 'Tab' && closePopover(currentTarget)}
    >
      <strong>{entry.word}</strong>
      <Meaning entry={entry} />
    </span>,
    document.body, // a panel would clip it
  );
}
