// The run of a figure, from a transcript, a saved run or a link. Boundary: mistakes are thrown, warnings go to standard error.
import type { Options } from '../reader/index.ts';
import { authoredOf } from '../../runs/share/readAuthored.ts';
import { ALL_IDS, nameless } from '../../runs/privacy/nameless.ts';
import { figureHiderOf, namelessFigure } from '../../runs/privacy/namelessFigure.ts';
import type { FigureHider } from '../../runs/privacy/namelessFigure.ts';
import { passwordHiderOf, withoutPasswords } from '../../runs/privacy/passwords/run.ts';
import type { View } from '../../runs/urls/query.ts';
import { RULES } from '../../runs/share/rules.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { readView } from '../../runs/share/sharedView.ts';
import { hashNamedIn } from '../../runs/share/storedHash.ts';
import {
  describeHint,
  describeMistake,
  isMistake,
  parseTranscript,
  runTranscript,
} from '../../runs/transcript/index.ts';
import type { Mark, Mistake, Script } from '../../runs/transcript/index.ts';
import { withSuggestion } from '../../runs/transcript/suggestion.ts';
import type { Input } from '../../node/cli/input.ts';
import { UsageError } from '../../node/cli/options.ts';
import { warn } from '../../node/cli/output.ts';
import { runInputOf } from '../../node/cli/runInput.ts';
import { checkSavedHash, warnIfOther } from '../../node/cli/savedRun.ts';

export interface FigureInput {
  readonly run: SharedRun;
  /** The lines without comments and results, if the input is a transcript. */
  readonly transcript?: readonly string[];
  readonly marks?: readonly Mark[];
  /** The key that a link follows. */
  readonly follow?: string | null;
  /** The view that a link opens. */
  readonly view?: View | null;
  /** The options of a figure, if the input is one. */
  readonly options?: Options;
  /** What has replaced the run's passwords or names, if it had any. */
  readonly hider?: FigureHider;
}

export async function figureInputOf(file: string, encoding?: string, read?: Input): Promise<FigureInput> {
  const { saved, follow = null, view = null, options, ...input } = await runInputOf(file, encoding, read);
  if (!saved) return { ...ofTranscript(input), options };
  checkSavedHash(input.name, saved);
  // As its transcript would, it shows the author's end.
  const { at, end = at, marks } = saved;
  return { run: end === at ? saved : { ...saved, at: end, hash: null }, marks, follow, view, options };
}

/** Returns the input without passwords, and without the names of somebody's own servers, as Share does. */
export function withoutNames(input: FigureInput): FigureInput {
  const { run, transcript, follow, options } = input;
  const figure = transcript && namelessFigure(transcript.join('\n'), options);
  if (figure && isMistake(figure)) throw new UsageError(describeMistake(figure));
  const hider = figure ?? figureHiderOf(run, passwordHiderOf(run));
  if (!hider.hides) return input;
  const marks = input.marks?.map((mark) => hider.mark(mark));
  const safe = withoutPasswords(run);
  const hidden = figure
    ? ofTranscript({ name: 'the run without names', text: figure.transcript }, () => undefined)
    : { run: { ...(hider.hides === 'names' ? nameless(safe, ALL_IDS) : safe), marks }, marks };
  return {
    ...input,
    ...hidden,
    follow: follow && hider.option('follow', follow),
    options: options && hider.options(options),
    hider,
  };
}

function ofTranscript({ name, text }: Input, report = warn): FigureInput {
  function validate<T extends object>(result: T | Mistake): T {
    if (isMistake(result)) throw new UsageError(`${name}: ${describeMistake(result)}`);
    return result;
  }
  const parsed = parseTranscript(text);
  const script = validate<Script>(isMistake(parsed) ? withSuggestion(text, parsed) : parsed);
  report(
    script.hints.map((hint) => `${name}: line ${hint.line}, column ${hint.column}: ${describeHint(hint)}`),
  );
  const { triple, hash, hints, instants } = validate(runTranscript(script));
  report(hints.map((hint) => `${name}: line ${hint.line}: ${describeHint(hint)}`));
  warnIfOther(name, hash, { hash: hashNamedIn(script) });
  const { end: at, ...world } = triple;
  const authored = authoredOf(script, instants);
  return {
    run: { ...world, at, hash, rules: RULES, view: readView(null), ...authored },
    marks: authored.marks,
    transcript: script.lines.map((line) => line.text.trim()).filter((line) => /^[^#]/.test(line)),
  };
}
