// Keeps the options of a command line from breaking across lines.
import type { ReactNode } from 'react';

/**
 * Wraps each `--option` in a span that does not break. A line break after its hyphens would hide how to type
 * it.
 */
export const withUnbrokenOptions = (code: string): ReactNode =>
  code.split(/(--[\w-]{1,24})/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} className="option">
        {part}
      </span>
    ),
  );
