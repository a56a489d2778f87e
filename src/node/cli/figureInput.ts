// The run of a figure, from a transcript, a saved run or a link. Boundary: mistakes are thrown, warnings go to standard error.
import { readLink } from '../../runs/share/codec';
import { parseQuery } from '../../runs/share/query';
import { isRefusal } from '../../runs/share/refusal';
import { RULES } from '../../runs/share/rules';
import type { SharedRun } from '../../runs/share/run';
import { readView } from '../../runs/share/sharedView';
import { hashNamedIn } from '../../runs/share/storedHash';
import { english } from '../../i18n';
import {
  describeHint,
  describeMistake,
  isMistake,
  parseTranscript,
  printTime,
  runTranscript,
} from '../../runs/transcript';
import type { Mistake } from '../../runs/transcript';
import { textIn } from './input';
import type { Input } from './input';
import { UsageError } from './options';
import { warn } from './output';
import { checkSavedHash, savedRunIn, warnIfOther } from './savedRun';

export interface FigureInput {
  readonly run: SharedRun;
  /** Of a transcript: its lines without comments and results. */
  readonly transcript?: readonly string[];
  /** Of a link: the key that it follows. */
  readonly follow?: string | null;
}

/** What stands before a link, and the link. Mail may have broken it into lines. */
const LINK = /^\s*(\S*#|)([djl]\d+(?::|%(?:25)*3a)[^]*)$/i;

export async function figureInputOf(file: string, encoding?: string): Promise<FigureInput> {
  const input = LINK.test(file) ? { name: 'the link', text: file } : textIn(file, encoding);
  const saved = savedRunIn(input);
  if (saved) {
    checkSavedHash(input.name, saved);
    return { run: saved };
  }
  const [, address = '', link] = LINK.exec(input.text) ?? [];
  if (link === undefined) return ofTranscript(input);
  const run = await readLink(link);
  if (isRefusal(run)) throw new UsageError(`${input.name}: ${english.share.why(run)}`);
  checkSavedHash(input.name, run);
  return { run, follow: parseQuery(/\?[^#]*/.exec(address)?.[0] ?? '').follow };
}

function ofTranscript({ name, text }: Input): FigureInput {
  function validate<T extends object>(result: T | Mistake): T {
    if (isMistake(result)) throw new UsageError(`${name}: ${describeMistake(result)}`);
    return result;
  }
  const script = validate(parseTranscript(text));
  warn(
    script.hints.map((hint) => `${name}: line ${hint.line}, column ${hint.column}: ${describeHint(hint)}`),
  );
  const { triple, hash, missed } = validate(runTranscript(script));
  warn(
    missed.map(({ line, note, within }) => `${name}: line ${line}: no ${note} within ${printTime(within)}`),
  );
  warnIfOther(name, hash, { hash: hashNamedIn(script) });
  const { end: at, ...world } = triple;
  return {
    run: { ...world, at, hash, rules: RULES, view: readView(null) },
    transcript: script.lines.map((line) => line.text.trim()).filter((line) => /^[^#]/.test(line)),
  };
}
