// A line that tells of a problem, with a button that closes it.
import type { ReactNode } from 'react';
import { focusPast } from './focus';
import { useWords } from './words';

interface NoticeProps {
  readonly text: string;
  readonly onClose: () => void;
  /** A button that helps. */
  readonly children?: ReactNode;
}

export function Notice({ text, onClose, children }: NoticeProps) {
  const { labels } = useWords();
  return (
    <p className="notice">
      <span>
        {text} {children}
      </span>
      <button
        type="button"
        className="quiet"
        aria-label={labels.page.close}
        onClick={(event) => {
          focusPast(event.currentTarget);
          onClose();
        }}
      >
        ✕
      </button>
    </p>
  );
}
