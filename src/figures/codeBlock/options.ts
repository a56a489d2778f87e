// The options of both Markdown plugins.

export interface PluginOptions {
  /** Where your built site has the folder that `hashslot site` wrote. The default is `/hashslot/`. */
  readonly src?: string;
  /** The language of blocks that name none: `en` or `ko`. Without it, a still is English and a live figure follows the browser. */
  readonly lang?: string;
  /** The word for a server that takes writes, in blocks that name none: `master` (the default) or `primary`. */
  readonly terms?: string;
  /**
   * Whether blocks play a moving picture, and load the simulator on a click. A block opts out with
   * `animate=no`.
   */
  readonly animate?: boolean;
  /** @internal Keeps moving pictures between builds. */
  readonly cache?: PictureCache;
  /** @internal Returns the text of a page as it is on disk, or null if there is no such file. */
  readonly readPage?: (path: string) => string | null;
}

/** @internal Returns what `draw` has returned for this key, now or in an earlier build. */
export type PictureCache = <T>(key: string, draw: () => T) => T;
