// The texts of the list above the key field.

export interface FindTexts {
  /** The list's accessible name. */
  readonly list: string;
  readonly send: (line: string) => string;
  readonly readKey: (key: string) => string;
  readonly sendAlone: (server: string) => string;
  readonly noRedirects: string;
  readonly kinds: Readonly<Record<'tool' | 'topic' | 'scenario' | 'lesson' | 'term', string>>;
}
