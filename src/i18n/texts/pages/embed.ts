// The shape of a language's texts for an embedded figure.

export interface EmbedTexts {
  readonly replay: string;
  /** The heading in the place of a figure whose transcript cannot be run. */
  readonly wrongTranscript: string;
  /** The message for a mistake in the transcript. `why` is in English, as on the command line. */
  readonly mistake: (line: number, column: number, why: string) => string;
  readonly mistakeIn: (attribute: string, line: number, column: number, why: string) => string;
}
