// Texts with terms as elements: each term is a button that explains it.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { TermId, Text } from '../../i18n';
import { part } from './part';

const Explained = part(() => import('./Explained').then((parts) => parts.Explained));

/** A term as a button that explains it. */
export function TermButton({ id, children }: { readonly id: TermId; readonly children: ReactNode }) {
  const [opener, setOpener] = useState<HTMLElement | null>(null);
  return (
    <>
      <button
        type="button"
        className="term"
        aria-expanded={opener !== null}
        onClick={({ currentTarget }) => setOpener(opener ? null : currentTarget)}
      >
        {children}
      </button>
      {opener && <Explained term={id} opener={opener} onClose={() => setOpener(null)} />}
    </>
  );
}

export function Words({ text }: { readonly text: Text }) {
  return text.map((part, index) =>
    typeof part === 'string' ? (
      part
    ) : (
      <TermButton key={index} id={part.term}>
        {part.word}
      </TermButton>
    ),
  );
}
