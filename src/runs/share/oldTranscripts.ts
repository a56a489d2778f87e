// Rewrites a transcript from an earlier release, so that its typed lines do what they did then. Source: SPEC T19.
// Boundary: oldLines.ts marks a single action.
import { printAction } from '../transcript/actions';
import { linesOf, parseTranscript } from '../transcript/parse';
import { isMistake } from '../transcript/script';
import type { Line } from '../transcript/script';
import { printTimed } from '../transcript/timed';
import { LATEST_SHELL_RULES, asTypedUnder } from './oldLines';

/**
 * Patterns for the typed shell commands whose effect may have changed between releases. `since` is the
 * engine's rules number (`RULES`) from which the change applies. A new hint does not count as a change.
 */
const CHANGED_LINES: readonly { readonly since: number; readonly pattern: RegExp }[] = [
  // New programs, options and paths, and the ways to write a null byte, which $(...) now drops.
  {
    since: 7,
    pattern:
      /\b(?:printf|cut|tr|sort|uniq|time(?!-)|benchmark|(?:big|mem|hot)keys|homebrew|local\/etc|dev\/(?:zero|u?random))\b|\b(?:head|tail)\b[^|;]{0,200} -[fF]?c|\\x?0|^[ \t]*seq /,
  },
  { since: 8, pattern: /\b(?:benchmark|(?:big|mem|hot)keys|import)\b/ },
  // Copies of a server's data files.
  { since: 8, pattern: /appendonlydir|\.aof\b|\.rdb *>|\bcp -\w{0,4}[rRa]/ },
  // Programs that were skipped whatever their arguments.
  { since: 8, pattern: /\b(?:tar|make|gcc|apt|yum|dnf|apk|brew|snap|gem|chmod(?! \+x)|ufw|firewall-cmd)\b/ },
];

function mayHaveChanged(rules: number, { statement }: Line): boolean {
  if (!statement || !('action' in statement)) return false;
  const { action } = statement;
  const text = action.type === 'type' ? action.line : action.type === 'save' ? action.text : '';
  const unquoted = text.replaceAll(/["']/g, '');
  return CHANGED_LINES.some(({ since, pattern }) => rules < since && pattern.test(unquoted));
}

function lineUnder(rules: number, { statement, show }: Line): string | null {
  if (!statement || !('action' in statement)) return null;
  const action = asTypedUnder(rules, statement.action);
  if (action === statement.action) return null;
  const printed =
    statement.type === 'actAt' ? `at ${printTimed({ at: statement.at, action })}` : printAction(action);
  const text = printed.replaceAll(/(?<=\s)show=/g, 'show\\x3d'); // it is in quotes, and is not the line's own
  if (show === null) return text;
  return `${text} show=${show === 'all' ? show : [...show].join() || 'none'}`;
}

/**
 * Rewrites a transcript that was stored under the engine's rules number `rules` (6 or later), so that it does
 * the same today. Most transcripts stay as they are. If a transcript uses anything that the shell has gained
 * since, all its typed lines get `shellRules`, because one line may run a file that another has written.
 */
export function asWrittenUnder(rules: number, text: string): string {
  const script = rules >= LATEST_SHELL_RULES ? null : parseTranscript(text);
  if (script === null || isMistake(script) || !script.lines.some((line) => mayHaveChanged(rules, line)))
    return text;
  const texts = linesOf(text);
  for (const line of script.lines) texts[line.number - 1] = lineUnder(rules, line) ?? line.text;
  return texts.join('\n');
}
