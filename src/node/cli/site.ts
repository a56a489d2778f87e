// `hashslot site`: copies the files of the player into a folder of somebody's site, and keeps them current.
// Boundary: it replaces or removes a file only if it wrote that very content, which its list of hashes says.
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { WHOLE_SITE } from '../../runs/urls/siteFiles.ts';
import { builtSite } from './open.ts';
import { codeOf, UsageError } from './options.ts';
import type { Arguments } from './options.ts';
import { printable } from './output.ts';

const LIST = 'hashslot-files.json';
/**
 * Matches the files that are copied. A figure links to the whole page, so that is among them; the service
 * worker is not, since the folder is on another site.
 */
const OWN_NAME = /^(?:hashslot\.js|embed\.html?|index\.html|LICENSE|NOTICE|assets\/\w[\w.-]*)$/;

type Hashes = ReadonlyMap<string, string>;

export function site({ files: [folder] }: Arguments): number {
  if (!folder) throw new UsageError('expected a folder, such as: hashslot site public/hashslot');
  const count = copySite(builtSite(), folder);
  process.stdout.write(`${count} files are in ${printable(folder)}\n`);
  return 0;
}

/**
 * Copies the player's files into a folder, and returns their number. If a foreign file is in the way, it
 * throws and changes nothing.
 */
export function copySite(from: string, to: string): number {
  const names = [...readdirSync(from), ...readdirSync(join(from, 'assets')).map((name) => `assets/${name}`)];
  const contents = new Map(
    names.filter((name) => OWN_NAME.test(name)).map((name) => [name, contentOf(from, name)]),
  );
  const fresh: Hashes = new Map([...contents].map(([name, content]) => [name, hashOf(content)]));
  try {
    if (statSync(to, { throwIfNoEntry: false })?.isDirectory() === false) throw inTheWay(to);
    if (entryAt(join(to, 'assets'))?.isDirectory() === false) throw inTheWay(join(to, 'assets'));
    const old = listIn(to);
    const isOwn = (name: string): boolean => {
      const path = join(to, name);
      return (
        entryAt(path)?.isFile() === true &&
        [old.get(name), fresh.get(name)].includes(hashOf(readFileSync(path)))
      );
    };
    const foreign = [...fresh.keys()].find((name) => entryAt(join(to, name)) && !isOwn(name));
    if (foreign !== undefined) throw inTheWay(join(to, foreign));
    for (const [name, content] of contents) {
      mkdirSync(dirname(join(to, name)), { recursive: true });
      rmSync(join(to, name), { force: true }); // it may be a hard link into a package store
      writeFileSync(join(to, name), content);
    }
    for (const name of old.keys()) if (!fresh.has(name) && isOwn(name)) rmSync(join(to, name));
    writeFileSync(join(to, LIST), `${JSON.stringify({ hashslot: Object.fromEntries(fresh) }, null, 2)}\n`);
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`cannot write ${to}: ${codeOf(error)}`);
  }
  return fresh.size;
}

/** Reads a file to copy. index.html loses the tags that name files which are not copied. */
function contentOf(folder: string, name: string): Buffer {
  const content = readFileSync(join(folder, name));
  if (name !== 'index.html') return content;
  const lines = content.toString().split('\n');
  return Buffer.from(lines.filter((line) => !line.includes(` ${WHOLE_SITE} `)).join('\n'));
}

const inTheWay = (path: string): UsageError =>
  new UsageError(
    `${path} was not written by hashslot site, or was changed since. Nothing was copied. Remove it, or choose a folder of its own, such as public/hashslot`,
  );

const entryAt = (path: string) => lstatSync(path, { throwIfNoEntry: false });

/** Hashes a file, ignoring CRLF: Git may have changed the line ends of a copy that is checked in. */
const hashOf = (content: Buffer): string =>
  createHash('sha256').update(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1').digest('hex');

/**
 * Reads the hashes of the files that an earlier call wrote. A name that this command never writes is ignored.
 */
function listIn(folder: string): Hashes {
  const path = join(folder, LIST);
  const entry = entryAt(path);
  if (!entry) return new Map();
  const files = entry.isFile() ? parseList(readFileSync(path, 'utf8')) : null;
  if (!files) throw inTheWay(path);
  return new Map(
    Object.entries(files).flatMap(([name, hash]) => (OWN_NAME.test(name) ? [[name, String(hash)]] : [])),
  );
}

function parseList(text: string): object | null {
  try {
    const { hashslot } = JSON.parse(text) as { readonly hashslot?: unknown };
    return typeof hashslot === 'object' ? hashslot : null;
  } catch {
    return null;
  }
}
