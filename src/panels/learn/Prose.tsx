// Paragraphs of a lesson. A word that the glossary has is a button that explains it.
import { useMemo } from 'react';
import type { TermId } from '../../i18n';
import { useReading } from '../help/reading';
import { TermButton } from '../page/Term';
import { piecesOf, termsOf } from './terms';
import type { Piece } from './terms';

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
  const glossary = useReading()?.glossary;
  const terms = useMemo(() => glossary && termsOf(glossary), [glossary]);
  const known = new Set<TermId>();
  return text.map((paragraph) => (
    <p key={paragraph}>{piecesOf(paragraph, terms ?? null, known).map(shown)}</p>
  ));
}
