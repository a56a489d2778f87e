// What is said before Hashslot has started, or when it cannot. The pages and the element contain these texts in every language.
export interface StartTexts {
  /** The buttons on a figure's picture. `watch` replaces `start` where readers cannot act. */
  readonly poster: Readonly<Record<'start' | 'watch' | 'stop' | 'resume', string>>;
  /** A person has pressed something, and the engine is on its way. */
  readonly loading: string;
  readonly tooOld: (least: Readonly<Record<'safari' | 'firefox' | 'chrome', number>>) => string;
  /** A script did not arrive, or broke. */
  readonly failed: string;
  /** The element finds no embed.html at this address. */
  readonly noSite: (address: string) => string;
  /** The same, beside a link in the text. */
  readonly noAnswer: string;
  /** The element cannot read the transcript at this address. */
  readonly noFile: Readonly<Record<'unreachable' | 'page', (address: string) => string>> & {
    readonly status: (address: string, status: number) => string;
  };
  readonly tooLong: (kilobytes: number) => string;
  /** From a disk and in a sandboxed frame, a browser loads no modules. A link to the self-contained page follows. */
  readonly blocked: Readonly<Record<'index' | 'embed', string>>;
}
