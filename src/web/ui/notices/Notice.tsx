// A dismissible message, usually about a problem.
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { focusNextNotice } from '../keyboard/focus.ts';
import { IconButton } from '../controls/IconButton.tsx';
import { useWords } from '../words.tsx';

interface NoticeProps {
  readonly text: string;
  readonly onClose: () => void;
  /** An optional button that fixes the problem. */
  readonly children?: ReactNode;
}

export function Notice({ text, onClose, children }: NoticeProps) {
  const { labels } = useWords();
  return (
    <p className="notice">
      <span>
        {text} {children}
      </span>
      <IconButton
        icon={X}
        name={labels.page.close}
        onClick={(event) => {
          focusNextNotice(event.currentTarget);
          onClose();
        }}
      />
    </p>
  );
}
