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

/** What follows a term without a space: a plural s, a Korean particle, punctuation. */
const endingIn = (next: Text[number] | undefined): string =>
  typeof next === 'string' ? (/^\S*/.exec(next)?.[0] ?? '') : '';

/** A browser may break the line after any button, so a term is tied to its ending. */
export function Words({ text }: { readonly text: Text }) {
  return text.map((part, index) => {
    if (typeof part === 'string')
      return typeof text[index - 1] === 'object' ? part.slice(endingIn(part).length) : part;
    return (
      <span key={index} className="whole-word">
        <TermButton id={part.term}>{part.word}</TermButton>
        {endingIn(text[index + 1])}
      </span>
    );
  });
}
