// `hashslot/remark`: for Docusaurus, Astro, MDX and remark itself.
import { remarkHashslot } from '../export/codeBlock/remark';
import { pictureCache } from './pictureCache';

const plugin: typeof remarkHashslot = (options) =>
  remarkHashslot({ ...options, cache: pictureCache(import.meta.url) });

// oxlint-disable-next-line import/no-default-export -- plugins are default exports by convention
export default plugin;
