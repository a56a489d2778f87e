// The lines that a starting server reads: its file with what that includes, then its flags. Source: SPEC L2; main,
// loadServerConfig. Boundary: finds lines; conf.ts says what they mean.
import { represent } from '../server/quoting';
import { readFile, resolvePath } from './files';
import type { Files } from './files';
import type { Launch } from './system';

export interface ConfLine {
  readonly number: number;
  readonly text: string;
}

/** Why no server starts: what it prints, or the entry of its log. */
export type Failure = { readonly lines: readonly string[] } | { readonly entry: string };

export const fatal = (why: string, line?: ConfLine): Failure => ({
  lines: [
    '',
    '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***',
    ...(line ? [`Reading the configuration file, at line ${line.number}`, `>>> '${line.text}'`] : []),
    why,
  ],
});

export const confLinesOf = (text: string): ConfLine[] =>
  text
    .split('\n')
    .map((line, at) => ({ number: at + 1, text: line.trim() }))
    .filter((line) => line.text !== '' && !line.text.startsWith('#'));

/** `shown` is the path as the error has it. */
export function readConfFile(files: Files, path: string, shown = path): string | Failure {
  const read = readFile(files, path);
  return 'text' in read
    ? read.text
    : { entry: `# Fatal error, can't open config file '${shown}': ${read.error}` };
}

export const confPathOf = ({ argv: [first], cwd }: Launch): string | null =>
  first === undefined || first.startsWith('-') ? null : resolvePath(cwd, first);

/** The flags as lines of a file. The word after a flag is its value, even if it begins with `--`. */
export function flagsText(flags: readonly string[]): string {
  let text = '';
  let wantsValue = false;
  flags.forEach((word, at) => {
    if (wantsValue || !word.startsWith('--')) {
      text += `${represent(word)} `;
      wantsValue = false;
      return;
    }
    const name = word.slice(2);
    const isAlone = flags[at + 1]?.startsWith('--') ?? true;
    const needsNone = /^(?:save|sentinel)$/i.test(name) && isAlone;
    text += `${text === '' ? '' : '\n'}${name} ${needsNone && /^save$/i.test(name) ? '"" ' : ''}`;
    wantsValue = !needsNone && !name.includes(' ');
  });
  return text;
}
