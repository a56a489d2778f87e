// What is said before Hashslot has started, or when it cannot. The pages and the element contain these texts in every language.
export interface StartTexts {
  /** The buttons on a figure's picture. `watch` replaces `start` where readers cannot act. */
  readonly poster: Readonly<Record<'start' | 'watch' | 'stop' | 'resume', string>>;
  /** The message after a person has pressed something, while the engine loads. */
  readonly loading: string;
  readonly tooOld: (least: Readonly<Record<'safari' | 'firefox' | 'chrome', number>>) => string;
  /** The message for a page that could not start, because its JavaScript did not load or threw. */
  readonly failed: string;
  /** The message for an element that finds no embed.html at this URL. */
  readonly noSite: (address: string) => string;
  /**
   * The short message beside a link in the text whose figure finds no embed.html: "the site does not answer".
   */
  readonly noAnswer: string;
  /** The messages for an element that cannot read the transcript at this URL. */
  readonly noFile: Readonly<Record<'unreachable' | 'page', (address: string) => string>> & {
    readonly status: (address: string, status: number) => string;
  };
  readonly tooLong: (kilobytes: number) => string;
  /**
   * The messages for a page on a disk or in a sandboxed iframe, where a browser loads no modules. A link to
   * the self-contained page follows.
   */
  readonly blocked: Readonly<Record<'index' | 'embed', string>>;
}
