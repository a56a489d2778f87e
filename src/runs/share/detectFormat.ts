// Detects the format of a dropped, chosen or pasted text: a run file, a transcript, a lesson, the output of servers, or a link.
// Boundary: says what it is, and opens nothing.
import { isMistake, isNotText, parseTranscript, readText } from '../transcript';
import type { Mistake, Script } from '../transcript';
import { isTopology } from '../../analysis/topology';
import { readLessonLink, readLink } from './codec';
import { readFile } from './file';
import { isLessonLink } from './query';
import { isRefusal, limits } from './refusal';
import type { ShareRefusal } from './refusal';
import type { SharedRun } from './run';

export type Detected =
  | { readonly run: SharedRun }
  | { readonly script: Script }
  /** Its text: the page reads it. */
  | { readonly lesson: string }
  /** The output of the user's own servers. */
  | { readonly report: string }
  | ShareRefusal;

const link = /(?:^|[\s#])([dl]\d+:\S+)/;
/** The world comes after comments and blank lines. */
const beginning = /^\ufeff?(?:\s*#.*\n|\s+)*(cluster|standalone|replication|sentinel)\b/;

/** A lesson begins with its title, after any front matter. A transcript may begin with a comment, but its world follows at once. */
function isLesson(whole: string): boolean {
  const text = whole.replace(/^\ufeff?---[ \t\r]*\n[^]*?\n---[ \t\r]*\n/, '');
  const hasMinutes = /^\s*# .*\(\d+[^()\n]*\)\s*(\n|$)/.test(text);
  return (hasMinutes || (/^\s*# /.test(text) && /^```/m.test(text))) && !beginning.test(text);
}

/** Whether a pasted text is meant for the page. */
export const isMeant = (text: string): boolean =>
  /^\s*\{/.test(text) || link.test(text) || beginning.test(text) || isLesson(text) || isTopology(text);

export async function detectFormat(bytes: Uint8Array): Promise<Detected> {
  if (bytes.length > limits.fileBytes) return { why: 'tooLarge', limit: limits.fileBytes };
  const text = readText(bytes);
  if (isNotText(text)) return { why: 'notText', reason: text };
  const run = /^\s*\{/.test(text) ? readFile(text) : null;
  if (run && !(isRefusal(run) && run.why === 'notARun' && isTopology(text))) return opened(run);
  if (isLesson(text)) return { lesson: text };
  if (run || isTopology(text)) return { report: text };
  const [, shared] = beginning.test(text) ? [] : (link.exec(text) ?? []);
  if (shared !== undefined && isLessonLink(shared)) {
    const unpacked = await readLessonLink(shared);
    return isRefusal(unpacked) ? unpacked : { lesson: unpacked.text };
  }
  if (shared !== undefined) return opened(await readLink(shared));
  if (!beginning.test(text) && !/^\s*(?:run|at|client|node|kill)\b/m.test(text)) return { why: 'notARun' };
  const script = parseTranscript(text);
  return isMistake(script) ? wrongLine(text.split(/\r\n|[\r\n]/)[script.line - 1] ?? '', script) : { script };
}

const opened = (run: SharedRun | ShareRefusal): Detected => (isRefusal(run) ? run : { run });

const LONGEST_SHOWN = 80;

/** `text` is the line as it stands there. */
export const wrongLine = (text: string, { line, column, message }: Mistake): ShareRefusal => ({
  why: 'wrongLine',
  line,
  column,
  text: text.trim().slice(0, LONGEST_SHOWN),
  expected: message,
});
