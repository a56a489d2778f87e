// What the editor edits: a transcript with the options of its figure. Reads one from all that people bring. Pure.
import { optionNames, parseInfo } from '../../export/codeBlock/info';
import type { Language } from '../../i18n';
import { isTranscriptLink, readLink, readTranscriptLink } from '../../runs/share/codec';
import { readFile } from '../../runs/share/file';
import { isRefusal, limits, wrongLine } from '../../runs/share/refusal';
import type { ShareRefusal } from '../../runs/share/refusal';
import type { SharedRun } from '../../runs/share/run';
import { isMistake, linesOf } from '../../runs/transcript';
import { toBytes } from '../../runs/transcript/bytes';
import { readableTranscript } from '../../runs/transcript/readable';
import { exampleOf } from '../gallery/examples';
import type { ExampleName } from '../gallery/examples';
import type { Options } from '../panels/figure/options';

export interface Draft {
  readonly text: string;
  readonly options: Options;
}

/** The parameters of an address that are options of a code block. */
export function optionsIn(search: string): Options {
  const isOption = ([name]: [string, string]): boolean => optionNames.includes(name);
  return Object.fromEntries([...new URLSearchParams(search)].filter(isOption));
}

function withInfo(text: string, info: string, line = 1): Draft | ShareRefusal {
  const options = parseInfo(info);
  if (isMistake(options)) return wrongLine(info, { ...options, line });
  return { text, options: Object.fromEntries([...options].map(([name, { value }]) => [name, value])) };
}

export function exampleDraft(name: ExampleName, language: Language): Draft {
  const { transcript, info } = exampleOf(name, language);
  const draft = withInfo(transcript.trimEnd(), info);
  if (isRefusal(draft)) throw new Error(`the example ${name} has a wrong option`);
  return draft;
}

const OPENING = /^(\s*)(`{3,}|~{3,})\s*hashslot(?:\s+(.*))?$/;

/** The first `hashslot` block of a Markdown text. */
function blockIn(lines: readonly string[]): Draft | ShareRefusal | null {
  const open = lines.findIndex((line) => OPENING.test(line));
  const [, indent = '', fence, info = ''] = OPENING.exec(lines[open] ?? '') ?? [];
  if (!fence) return null;
  const rest = lines.slice(open + 1);
  const close = rest.findIndex((line) => line.trim().startsWith(fence));
  const body = rest.slice(0, close < 0 ? undefined : close);
  const text = body.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)).join('\n');
  return withInfo(text, info, open + 1);
}

function ofRun(run: SharedRun | ShareRefusal, options: Options = {}): Draft | ShareRefusal {
  if (isRefusal(run)) return run;
  const end = Math.max(run.at, run.end ?? 0, run.timeline.at(-1)?.at ?? 0);
  return { text: readableTranscript({ ...run, end: end as never }, run.marks).trimEnd(), options };
}

/** `hash` is without its #. */
export async function draftOfLink(search: string, hash: string): Promise<Draft | ShareRefusal> {
  if (!isTranscriptLink(hash)) return ofRun(await readLink(hash), optionsIn(search));
  const read = await readTranscriptLink(hash);
  return isRefusal(read) ? read : { text: read.text, options: optionsIn(search) };
}

const LINK = /^(?:https?:\/\/[^\s?#]*(\?[^\s#]*)?)?#?([dfj]1(?::|%3a)\S+)$/i;
const IN_FRAME = /^<iframe\s[^>]*\bsrc="([^"]+)"/;

/** Whether a pasted text is a whole figure, rather than lines for the present one. */
export const isWhole = (text: string): boolean =>
  LINK.test(text.trim()) ||
  IN_FRAME.test(text.trim()) ||
  /^\s*\{\s*"format"/.test(text) ||
  linesOf(text).some((line) => OPENING.test(line));

/** A transcript, a code block, a link, a frame or a run file. */
export async function draftOf(text: string): Promise<Draft | ShareRefusal> {
  const address = IN_FRAME.exec(text.trim())?.[1]?.replaceAll('&amp;', '&') ?? text.trim();
  const [, search = '', hash] = LINK.exec(address) ?? [];
  const lines = linesOf(text);
  const draft = hash
    ? await draftOfLink(search, hash)
    : /^\s*\{/.test(text)
      ? ofRun(readFile(text))
      : (blockIn(lines) ?? { text: lines.join('\n'), options: {} });
  return !isRefusal(draft) && toBytes(draft.text).length > limits.bytes
    ? { why: 'tooLarge', limit: limits.bytes }
    : draft;
}
