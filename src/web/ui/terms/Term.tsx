// Renders text that contains glossary terms. Each term is a button that opens its explanation.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { TermId, Text } from '../../../i18n/index.ts';
import { lazyComponent } from '../loading/lazyComponent.tsx';

const TermPopover = lazyComponent(() => import('./TermPopover.tsx').then((module) => module.TermPopover));

/** A glossary term, as a button that toggles a popover with its explanation. */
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
      {opener && <TermPopover term={id} opener={opener} onClose={() => setOpener(null)} />}
    </>
  );
}

/** Returns the characters that follow a term without a space: a plural s, a Korean particle, punctuation. */
const termSuffixIn = (next: Text[number] | undefined): string =>
  typeof next === 'string' ? (/^\S*/.exec(next)?.[0] ?? '') : '';

/**
 * Renders a text with its glossary terms as buttons. Each term is wrapped together with its suffix, since a
 * browser may break the line after any button.
 */
export function TextWithTerms({ text }: { readonly text: Text }) {
  return text.map((segment, index) => {
    if (typeof segment === 'string')
      return typeof text[index - 1] === 'object' ? segment.slice(termSuffixIn(segment).length) : segment;
    return (
      <span key={index} className="whole-word">
        <TermButton id={segment.term}>{segment.word}</TermButton>
        {termSuffixIn(text[index + 1])}
      </span>
    );
  });
}
