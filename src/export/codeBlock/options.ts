// The options of both Markdown plugins.

export interface PluginOptions {
  /** Where your built site has the folder that `hashslot site` wrote. The default is `/hashslot/`. */
  readonly src?: string;
  /** The language of blocks that name none: `en` or `ko`. Without it, a still is English and a live figure follows the browser. */
  readonly lang?: string;
}
