// Builds texts for each word for a server that takes writes: "master", or "primary" in a figure with `terms=primary`.
// Boundary: commands, replies, logs, setting names and an author's text never change.
import type { Terminology } from '../runs/urls/query.ts';

export type { Terminology };

export type ByTerms<T> = Readonly<Record<Terminology, T>>;

/** Builds a language's texts once for each of its role nouns. */
export const buildByTerms = <Noun, Texts>(
  nouns: ByTerms<Noun>,
  build: (noun: Noun) => Texts,
): ByTerms<Texts> => ({
  master: build(nouns.master),
  primary: build(nouns.primary),
});
