// The line that is being typed: history, completion with Tab, hints for arguments. Source: linenoise as redis-cli uses it.
// Boundary: pure; text in, text out.
import { programCompletions } from '../../../engine/pasting';
import { completions, hintFor } from '../../../runs/commandDocs/commandHelp';
import type { CommandHelp } from '../../../runs/commandDocs/commandHelp';

export interface Line {
  readonly text: string;
  /** The position in the history, from 1 for the latest line; 0: a new line. */
  readonly back: number;
  /** The new line as it was before ↑. */
  readonly own: string;
  /** The completions, and the one that is shown. After the last one, the line is shown as it was. */
  readonly offer: { readonly all: readonly string[]; readonly at: number } | null;
}

export const emptyLine: Line = { text: '', back: 0, own: '', offer: null };
export const lineOf = (text: string): Line => ({ ...emptyLine, text });

/** The lines after a paste over the selection. The last one has no line end, so it stays in the input. */
export function pastedLines(
  text: string,
  { from, to }: Record<'from' | 'to', number | null>,
  pasted: string,
): string[] {
  const whole =
    text.slice(0, from ?? text.length) + pasted.replace(/^\ufeff/, '') + text.slice(to ?? text.length);
  return whole.split(/\r\n?|[\n\u2028]/);
}

/** ↑ and ↓. The latest line is the last of `typed`. */
export function recall(line: Line, typed: readonly string[], older: boolean): Line {
  const back = Math.min(typed.length, Math.max(0, line.back + (older ? 1 : -1)));
  if (back === line.back) return line;
  const own = line.back === 0 ? line.text : line.own;
  return { text: back === 0 ? own : (typed.at(-back) ?? ''), back, own, offer: null };
}

/** Tab: shows the next completion; null when there is none. */
export function complete(line: Line, help: CommandHelp | 'shell'): Line | null {
  const found = help === 'shell' ? programCompletions(line.text) : completions(help, line.text);
  const all = line.offer?.all ?? [...found, line.text];
  if (line.text.trim() === '' || all.length < 2) return null;
  const at = ((line.offer?.at ?? -1) + 1) % all.length;
  return { ...line, text: all[at] ?? line.text, offer: { all, at } };
}

/** The hint behind the line, at redis-cli's own prompt only. */
export const hint = (line: Line, help: CommandHelp, prompt: string | null): string =>
  prompt !== null && /^(?:127\.|not connected|[cs]\d)/.test(prompt) ? hintFor(help, line.text) : '';
