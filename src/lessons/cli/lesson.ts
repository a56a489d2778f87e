// `hashslot lesson`: checks a lesson for its author. Each complaint is a line that editors can follow: FILE:line:column.
// Boundary: files and streams only; src/lessons reads a lesson and runs it.
import { checkLesson } from '../play/check.ts';
import { checkLevels } from '../play/checkLevels.ts';
import { shortcutsIn } from '../play/fewest.ts';
import type { Lesson } from '../lesson.ts';
import { parseLesson } from '../format/parse.ts';
import { scriptOf } from '../play/script.ts';
import { limits } from '../../runs/share/refusal.ts';
import { describeHint, isMistake } from '../../runs/transcript/index.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { textIn } from '../../node/cli/input.ts';
import { parseRange, UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';

const USUAL = '1..40';

export function lesson({ files: [file = '-'], values }: Arguments): number {
  const { first, last } = parseRange('seeds', values.get('seeds') ?? USUAL);
  const { name, text } = textIn(file, values.get('encoding'));
  if (Buffer.byteLength(text) > limits.bytes)
    throw new UsageError(
      `${name}: it is too large; the page opens a lesson of at most ${limits.bytes / 1024} kB`,
    );
  const print = ({ line, column, message }: Mistake): string => `${name}:${line}:${column}: ${message}\n`;
  const read = parseLesson(text);
  if (isMistake(read)) {
    process.stderr.write(print(read));
    return 2;
  }
  for (const hint of hintsIn(read)) process.stderr.write(print(hint));
  const seeds = last - first + 1;
  const found = complaintsAbout(read, first, last);
  for (const [complaint, { seed, count }] of found)
    process.stdout.write(`${complaint} (seed ${seed}${seeds > 1 ? `; ${count} of ${seeds} seeds` : ''})\n`);
  const underOwnSeed = [...shortcutsIn(read), ...checkLevels(read)];
  for (const mistake of underOwnSeed) process.stdout.write(print(mistake));
  const holds = found.size + underOwnSeed.length === 0;
  if (holds) process.stdout.write(`${name}: holds under ${seeds} ${seeds > 1 ? 'seeds' : 'seed'}\n`);
  return holds ? 0 : 1;

  /** Returns each complaint with the first seed under which it came, and the number of such seeds. */
  function complaintsAbout(input: Lesson, from: number, to: number) {
    const all = new Map<string, { readonly seed: number; readonly count: number }>();
    for (let seed = from; seed <= to; seed++)
      for (const complaint of new Set(checkLesson(input, seed).map((one) => print(one).trimEnd()))) {
        const known = all.get(complaint);
        all.set(complaint, { seed: known?.seed ?? seed, count: (known?.count ?? 0) + 1 });
      }
    return all;
  }
}

/** Returns warnings on probable mistakes in the lesson's commands, such as a word processor's quotes. */
function hintsIn({ parts }: Lesson): readonly Mistake[] {
  const found = parts.flatMap((part) =>
    part.steps.flatMap((_, i) => {
      const script = scriptOf(part, { steps: i + 1, solved: true });
      return isMistake(script) ? [] : script.hints;
    }),
  );
  const hints = found.map((hint) => ({ line: hint.line, column: hint.column, message: describeHint(hint) }));
  return hints.filter(
    ({ line, column }, i) => hints.findIndex((one) => one.line === line && one.column === column) === i,
  );
}
