// `hashslot/markdown-it`: for VitePress and markdown-it itself.
import { markdownItHashslot } from '../figures/codeBlock/markdownIt.ts';
import { pictureCache } from './pictureCache.ts';

const plugin: typeof markdownItHashslot = (md, options) =>
  markdownItHashslot(md, { ...options, cache: pictureCache(import.meta.url) });

// oxlint-disable-next-line import/no-default-export -- plugins are default exports by convention
export default plugin;
