// The shape of a language's texts for the choices and exports of a figure. They are not in the catalogue: a first visit does not need them.

type Form = 'block' | 'element' | 'frame' | 'link';

export interface FigureTexts {
  readonly name: string;
  readonly preview: string;
  readonly drawing: string;
  readonly tooManyNodes: (most: number) => string;
  readonly tooLong: string;
  readonly emptySequence: string;
  readonly choices: {
    readonly serversAndKeys: string;
    readonly servers: string;
    /** Replaces `servers` for the ring, which does not hide the other servers but dims them. */
    readonly serversInRing: string;
    readonly keys: string;
    readonly keysHint: string;
    readonly words: string;
    readonly headline: string;
    readonly headlineHint: string;
    readonly noHeadline: string;
    readonly bare: string;
    readonly mesh: string;
    readonly language: string;
    readonly width: string;
    readonly theme: string;
    readonly themes: Readonly<Record<'light' | 'dark' | 'auto', string>>;
  };
  readonly time: {
    readonly play: string;
    readonly pause: string;
    readonly marks: string;
    readonly instant: string;
    readonly span: string;
    readonly start: string;
    readonly end: string;
    readonly spanHint: string;
    readonly sequenceHint: string;
    readonly expected: (marks: readonly string[]) => string;
  };
  readonly exports: {
    readonly pictures: string;
    readonly copyPicture: string;
    readonly pictureCopied: string;
    readonly pictureRefused: string;
    readonly movingSvg: string;
    readonly making: string;
    readonly cancel: string;
    readonly saved: (file: string) => string;
    readonly mermaidCopied: string;
    /** Which form suits which kind of host. */
    readonly which: string;
  };
  readonly codes: {
    readonly name: string;
    readonly names: Readonly<Record<Form, string>>;
    readonly copied: Readonly<Record<Form, string>>;
    readonly hints: Readonly<Record<Form, string>>;
    readonly copy: string;
    readonly tooLarge: string;
    readonly plays: string;
    readonly loops: string;
    /** The option `animate` of a code block. */
    readonly animates: string;
    readonly actions: string;
  };
}
