// `hashslot/remark`: for Docusaurus, Astro, MDX and remark itself.
import { readFileSync } from 'node:fs';
import { remarkHashslot } from '../figures/codeBlock/remark.ts';
import { pictureCache } from './pictureCache.ts';

function readPage(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

const plugin: typeof remarkHashslot = (options) =>
  remarkHashslot({ ...options, cache: pictureCache(import.meta.url), readPage });

// oxlint-disable-next-line import/no-default-export -- plugins are default exports by convention
export default plugin;
