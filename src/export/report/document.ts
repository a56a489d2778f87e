// What a report is made of, whatever it is written as. Boundary: types only; all texts are as people wrote them, not escaped.

/** The colour of a marked word. It only repeats what the word says. */
export type Tone = 'bad' | 'warning' | 'good' | 'plain';

export interface Mark {
  readonly text: string;
  readonly tone: Tone;
}

export type Block =
  | {
      readonly kind: 'heading';
      readonly level: 2 | 3;
      readonly text: string;
      /** The coloured word before a heading's text, or null. */
      readonly mark: Mark | null;
    }
  /** A paragraph, with a word in bold before it unless that is ''. */
  | { readonly kind: 'text'; readonly label: string; readonly text: string }
  | { readonly kind: 'code'; readonly text: string }
  | {
      readonly kind: 'table';
      readonly head: readonly string[];
      /** The rows. The first cell of each is its heading. */
      readonly rows: readonly (readonly (string | Mark)[])[];
    };

export interface Document {
  readonly language: string;
  readonly title: string;
  readonly date: string;
  readonly picture: { readonly svg: string; readonly description: string } | null;
  readonly blocks: readonly Block[];
}
