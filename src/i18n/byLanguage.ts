// Texts that are not in the catalogue, because only a lazy panel shows them. They load with that panel, in
// all languages.
import type { Language } from '../runs/share/languages';

/** Returns a function that picks the texts in a catalogue's language. */
export const byLanguage =
  <Texts>(texts: Readonly<Record<Language, Texts>>) =>
  ({ language }: { readonly language: Language }): Texts =>
    texts[language];
