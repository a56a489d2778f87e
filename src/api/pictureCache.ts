// Keeps the plugins' moving pictures between builds, as files. A folder that cannot be read or written only makes the build slower.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PictureCache } from '../figures/codeBlock/options.ts';

/**
 * Creates the cache. `program` is the file that draws, and is part of each key. It names the package's other
 * files by their hashes, so an update draws anew.
 */
export function pictureCache(
  program: string,
  folder = 'node_modules/.cache/hashslot/pictures',
): PictureCache {
  return <T>(key: string, draw: () => T): T => {
    const text = attempt(() => readFileSync(new URL(program)));
    if (!text) return draw();
    const file = join(folder, `${createHash('sha256').update(text).update(key).digest('hex')}.json`);
    const kept = attempt(() => JSON.parse(readFileSync(file, 'utf8')) as T);
    if (kept !== undefined) return kept;
    const drawn = draw();
    attempt(() => {
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, JSON.stringify(drawn));
    });
    return drawn;
  };
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
