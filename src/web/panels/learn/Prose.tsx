// Paragraphs of a lesson. A word that the glossary has is a button that explains it.
import { useMemo } from 'react';
import type { TermId } from '../../../i18n';
import { TermButton } from '../../ui/Term';
import { piecesOf, termsOf } from './terms';
import type { Piece } from './terms';
import { useWords } from '../../ui/words';

const shown = (piece: Piece, key: number) => {
  if (typeof piece === 'string') return piece;
  if ('code' in piece) return <code key={key}>{piece.code}</code>;
  if ('bold' in piece) return <strong key={key}>{piece.bold}</strong>;
  return (
    <TermButton key={key} id={piece.term}>
      {piece.word}
    </TermButton>
  );
};

/** Text without explanations, such as an answer. */
export const Line = ({ text }: { readonly text: string }) => piecesOf(text, null, new Set()).map(shown);

export function Prose({ text }: { readonly text: readonly string[] }) {
  const glossary = useWords().reading.glossary;
  const terms = useMemo(() => termsOf(glossary), [glossary]);
  const known = new Set<TermId>();
  return text.map((paragraph) => <p key={paragraph}>{piecesOf(paragraph, terms, known).map(shown)}</p>);
}
