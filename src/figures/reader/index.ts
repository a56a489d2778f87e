// Reads a figure back from each form that Hashslot writes. The editor, the playground and the command line all use this.
// Boundary: gives the transcript or the run, with the options. Each caller takes the options that apply to it.
import { transcriptOfBlock } from '../../runs/share/blockRules.ts';
import { isTranscriptLink } from '../../runs/share/codec.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { withSettings } from '../../runs/transcript/figureScript.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import { isRefusal, wrongLine } from '../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../runs/share/refusal.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { readTranscriptLink } from '../../runs/share/transcriptLink.ts';
import { isMistake, linesOf } from '../../runs/transcript/index.ts';
import { PICTURE } from '../../runs/transcript/fileKinds.ts';
import { allowedInstead, optionNames, parseInfo, withStraightQuotes } from '../codeBlock/info.ts';
import type { Form } from './forms.ts';

export { figuresIn, formsIn } from './forms.ts';
export type { Form };

/** The options of a code block, as text. */
export type Options = Readonly<Record<string, string>>;

export interface WrittenFigure {
  readonly text: string;
  readonly options: Options;
  /** How many lines of the source file come before the transcript `text`. */
  readonly linesBefore?: number;
  /** Why the options of a code block could not be read. */
  readonly wrongOption?: ShareRefusal;
}

export type ReadFigure = WrittenFigure | { readonly run: SharedRun; readonly options: Options };

/** Returns the valid figure options in a query string. A live figure ignores the others, too. */
const optionsIn = (search: string): Options =>
  Object.fromEntries(
    [...new URLSearchParams(search)].filter(
      ([name, value]) => optionNames.includes(name) && !allowedInstead(name, value),
    ),
  );

export function readBlock(text: string, info: string, line = 0): WrittenFigure {
  const read = parseInfo(withStraightQuotes(info, text));
  if (isMistake(read))
    return { text, options: {}, linesBefore: line, wrongOption: wrongLine(info, { ...read, line }) };
  const options = Object.fromEntries([...read].map(([name, { value }]) => [name, value]));
  return { text, options, linesBefore: line };
}

/**
 * Combines a transcript with the options in a query string. A code block has no option for the version, so
 * that goes into the text.
 */
function written(text: string, search: string): WrittenFigure {
  const { version } = parseQuery(search);
  return { text: withSettings(text, version ? [['version', version]] : []), options: optionsIn(search) };
}

export async function readFigure(found: Form): Promise<ReadFigure | ShareRefusal> {
  switch (found.form) {
    case 'picture':
      return { why: 'notText', reason: { why: 'notText', likely: PICTURE } };
    case 'reference':
      return { why: 'noTranscript' };
    case 'block': {
      const text = transcriptOfBlock(found.text);
      const removedLines = linesOf(found.text).length - linesOf(text).length;
      return { ...readBlock(text, found.info, found.line), linesBefore: found.line + removedLines };
    }
    case 'element':
      return written(found.text, found.search);
    case 'link':
    case 'runLink': {
      const read = await (isTranscriptLink(found.hash) ? readTranscriptLink : readLink)(found.hash);
      if (isRefusal(read)) return read;
      return 'text' in read
        ? written(read.text, found.search)
        : { run: read, options: optionsIn(found.search) };
    }
  }
}

/** The text to run: it has the chosen seed, and its lines have the numbers that they have in the file. */
export function transcriptOf({ text, options, linesBefore = 0 }: WrittenFigure): string {
  const { seed } = parseQuery(new URLSearchParams(options).toString());
  return `${'\n'.repeat(linesBefore)}${withSettings(text, seed === null ? [] : [['seed', String(seed)]])}\n`;
}
