// What is said when Hashslot cannot start. The pages and the element contain these texts in every language.
export interface StartTexts {
  readonly tooOld: (least: Readonly<Record<'safari' | 'firefox' | 'chrome', number>>) => string;
  /** A script did not arrive, or broke. */
  readonly failed: string;
  /** The element finds no embed.html at this address. */
  readonly noSite: (address: string) => string;
  /** The element cannot read the transcript at this address. */
  readonly noFile: Readonly<Record<'unreachable' | 'page', (address: string) => string>> & {
    readonly status: (address: string, status: number) => string;
  };
  readonly tooLong: (kilobytes: number) => string;
  /** From a disk and in a sandboxed frame, a browser loads no modules. A link to the self-contained page follows. */
  readonly blocked: Readonly<Record<'index' | 'embed', string>>;
}
