// Detects the format of a dropped, chosen or pasted text: a run file, a transcript, a figure, a lesson, the
// output of real servers, or a link.
// Boundary: it parses the text, but opens nothing.
import {
  beginsWithWorld,
  isMistake,
  isNotText,
  parseTranscript,
  markedEncodingOf,
  readText,
  unfenced,
} from '../../runs/transcript/index.ts';
import type { Script } from '../../runs/transcript/index.ts';
import { isGzip, looksLikeLog, looksLikeServerOutput } from '../../audit/read/index.ts';
import { figuresIn, readFigure, transcriptOf } from '../reader/index.ts';
import type { Form } from '../reader/index.ts';
import { withSuggestion } from '../../runs/transcript/suggestion.ts';
import { tidyIfWrong, tidyText } from '../../runs/transcript/tidyText.ts';
import { parseFigureScript } from '../../runs/transcript/figureScript.ts';
import { readLessonLink } from '../../runs/share/unpack.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { readFile } from '../../runs/share/file.ts';
import { isLessonLink } from '../../runs/urls/query.ts';
import { isRefusal, limits, wrongLine } from '../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../runs/share/refusal.ts';
import type { SharedRun } from '../../runs/share/run.ts';

/** A run or a parsed transcript. `search` has a figure's options, as a URL query string. */
type PlayableInput = ({ readonly run: SharedRun } | { readonly script: Script }) & {
  readonly search?: string;
};

export type DetectedInput =
  | PlayableInput
  /** The lesson's Markdown, which the page parses later. */
  | { readonly lesson: string }
  /** The output of the user's own servers. */
  | { readonly report: string }
  | ShareRefusal;

const linkPattern = /(?:^|[\s#])([dl]\d+:\S+)/;

/**
 * Whether a text is a lesson. A lesson starts with its title, after any front matter. A transcript may start
 * with a `#` comment too, but its world follows at once.
 */
function isLesson(whole: string): boolean {
  const text = whole.replace(/^\ufeff?---[ \t\r]*\n[^]*?\n---[ \t\r]*\n/, '');
  const [title = ''] = /^# .*/.exec(text.trimStart()) ?? [];
  const [, minutes] = /\((\d[^()]*)\)$/.exec(title.trimEnd()) ?? [];
  if (title === '' || beginsWithWorld(text) || (minutes === undefined && !/^```/m.test(text))) return false;
  // The output of servers may have a title, too: # cache-0 (10.0.0.1:6379)
  const hasWorld = /^(?:cluster|standalone|replication|sentinel)(?: +[\w-]+=|\r?$)/m.test(text);
  return hasWorld || /min|분/i.test(minutes ?? '') || !looksLikeServerOutput(text);
}

const LESSON_CHECK_CHARS = 50_000;

export const isLogText = (text: string): boolean =>
  looksLikeLog(text) && !isLesson(text.slice(0, LESSON_CHECK_CHARS));

/**
 * Whether a file is a server log. Only its start is read, since a log may be far larger than any other file.
 * Every gzip file counts as a log.
 */
export async function isLogFile(file: File): Promise<boolean> {
  const bytes = await file
    .slice(0, limits.fileBytes)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  const start = new Uint8Array(bytes);
  return isGzip(start) || isLogText(new TextDecoder(markedEncodingOf(start) ?? 'utf-8').decode(start));
}

/** Whether a pasted text looks like something that the page can open. Other pastes are ignored. */
export const isOpenableText = (text: string): boolean =>
  /^\s*\{/.test(text) ||
  linkPattern.test(text) ||
  beginsWithWorld(unfenced(tidyText(text.slice(0, limits.bytes)))) ||
  figuresIn(text).length > 0 ||
  isLesson(text) ||
  looksLikeServerOutput(text);

/**
 * Returns the size limit for a file that starts with these bytes. Transcripts that Hashslot saved may be
 * larger than other files.
 */
const fileSizeLimit = (start: Uint8Array): number =>
  /^# (?:Hashslot, rules|hash) /.test(new TextDecoder().decode(start.subarray(0, 30)))
    ? limits.transcriptBytes
    : limits.fileBytes;

export async function detectFormat(bytes: Uint8Array, isPasted = false): Promise<DetectedInput> {
  const limit = fileSizeLimit(bytes);
  if (bytes.length > limit) return { why: 'tooLarge', limit };
  const text = readText(bytes);
  if (isNotText(text)) return { why: 'notText', reason: text };
  if (bytes.length > limits.fileBytes) return parseScriptOrRefuse(text);
  const run = /^\s*\{/.test(text) ? readFile(text) : null;
  if (run && !(isRefusal(run) && run.why === 'notARun' && looksLikeServerOutput(text)))
    return toDetectedRun(run);
  const tidy = isPasted ? tidyText : tidyIfWrong;
  const [form, ...others] = figuresIn(text);
  if (others.length > 0) return { why: 'severalFigures', count: others.length + 1 };
  if (form) return readPlayableFigure(form, tidy);
  if (isLesson(text)) return { lesson: text };
  if (run || looksLikeServerOutput(text)) return { report: text };
  const transcript = unfenced(tidy(unfenced(text)));
  if (beginsWithWorld(transcript)) return parseScriptOrRefuse(transcript);
  const [, linkText] = linkPattern.exec(text) ?? [];
  if (linkText !== undefined && isLessonLink(linkText)) {
    const unpacked = await readLessonLink(linkText);
    return isRefusal(unpacked) ? unpacked : { lesson: unpacked.text };
  }
  if (linkText !== undefined) return toDetectedRun(await readLink(linkText));
  if (!/^[^\S\r\n]*(?:run|at|client|node|kill)\b/m.test(text)) return { why: 'notARun' };
  return parseScriptOrRefuse(text);
}

/**
 * Reads a figure into a run or a transcript, or refuses it. A figure from a link has a checksum, so it is not
 * tidied. It also runs without a click, so it is parsed with a figure's limits.
 */
export async function readPlayableFigure(
  form: Form,
  tidy = tidyIfWrong,
): Promise<PlayableInput | ShareRefusal> {
  const figure = await readFigure(form);
  if (isRefusal(figure)) return figure;
  const search = new URLSearchParams(figure.options).toString();
  if ('run' in figure) return { run: figure.run, search };
  const text = transcriptOf(figure);
  const parsed =
    'hash' in form ? parseScriptOrRefuse(text, parseFigureScript) : parseScriptOrRefuse(tidy(text));
  if (isRefusal(parsed)) return parsed;
  if (!figure.wrongOption || form.form !== 'block') return { ...parsed, search };
  const hint = { line: form.line, column: 1, why: 'ignored', what: form.info } as const;
  return { script: { ...parsed.script, hints: [hint, ...parsed.script.hints] } };
}

function parseScriptOrRefuse(
  text: string,
  parse = parseTranscript,
): { readonly script: Script } | ShareRefusal {
  const script = parse(text);
  if (!isMistake(script)) return { script };
  return wrongLine(text.split(/\r\n|[\r\n]/)[script.line - 1] ?? '', withSuggestion(text, script));
}

const toDetectedRun = (run: SharedRun | ShareRefusal): DetectedInput => (isRefusal(run) ? run : { run });
