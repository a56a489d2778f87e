// The popover that explains a glossary term beside its word. The run is paused while it is open.
import { createPortal } from 'react-dom';
import type { TermId } from '../../../i18n/index.ts';
import { TermDefinition } from './TermDefinition.tsx';
import { usePause } from '../dialogs/usePause.ts';
import { Popover } from '../menu/Popover.tsx';
import { useWords } from '../words.tsx';
import { glossaryOf } from '../../../i18n/glossary/glossaries.ts';

interface Props {
  readonly term: TermId;
  readonly opener: HTMLElement;
  readonly onClose: () => void;
}

export function TermPopover({ term, opener, onClose }: Props) {
  const entry = glossaryOf(useWords())[term];
  usePause(true);
  return createPortal(
    <Popover
      className="dropdown explained"
      label={entry.word}
      opener={opener}
      anchor={opener}
      isDialog
      onClose={onClose}
    >
      <strong>{entry.word}</strong>
      <TermDefinition entry={entry} />
    </Popover>,
    document.body, // a panel would clip it
  );
}
