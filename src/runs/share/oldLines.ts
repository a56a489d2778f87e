// Makes the settings and typed lines of a run from an earlier release do what they did then. Source: SPEC T19.
// Boundary: the mark is part of the action, so it is shared again with it. Lines that are typed later have none.
import type { Config } from '../../engine/config';
import type { Action } from '../../engine/record';
import { printAction } from '../transcript/actions';
import { linesOf, parseTranscript } from '../transcript/parse';
import { isMistake } from '../transcript/script';
import { printTimed } from '../transcript/timed';
import type { Line, Script, Triple } from '../transcript/script';

/** The latest rules number (`RULES`) with which the simulated shell changed what a typed line does. */
const LATEST_SHELL_RULES = 8;

/**
 * Returns a `type` action from an older run with `shellRules` set to that run's rules number, so that the
 * shell acts as it did then. Other actions stay as they are. The shell is the same under rules 2 to 4.
 */
export function asTypedUnder(rules: number, action: Action): Action {
  if (action.type !== 'type' || action.shellRules !== undefined || rules >= LATEST_SHELL_RULES) return action;
  return { ...action, shellRules: Math.max(4, rules) };
}

/**
 * Returns the config with which a run of an older rules number behaves as it did then. Before rules 6, the
 * clients of a cluster read from masters, whatever `read-from` said.
 */
export const asConfiguredUnder = (rules: number, config: Config): Config =>
  rules < 6 && config.deployment === 'cluster' ? { ...config, 'read-from': 'master' } : config;

/**
 * Returns `script` as it would have begun a stored run: with that run's seed, and with the `shellRules` of
 * its first typed line.
 */
export function asBegunIn({ seed, timeline }: Pick<Triple, 'seed' | 'timeline'>, script: Script): Script {
  const rules = timeline.map(({ action }) => action).find((action) => action.type === 'type')?.shellRules;
  const { config } = script.world;
  const lines = script.lines.map((line) => {
    const { statement } = line;
    if (rules === undefined || !statement || !('action' in statement)) return line;
    return { ...line, statement: { ...statement, action: asTypedUnder(rules, statement.action) } };
  });
  return { ...script, world: { config, seed }, lines };
}

/**
 * Patterns for the typed shell lines whose effect may have changed, each with the rules number of the change.
 * A new hint does not count.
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
 * Rewrites a transcript that was stored under the rules number `rules` (6 or later), so that it does the same
 * today. Most stay as they are. If one uses anything that the shell has gained since, all its typed lines get
 * `shellRules`, because one line may run what another has written.
 */
export function asWrittenUnder(rules: number, text: string): string {
  const script = rules >= LATEST_SHELL_RULES ? null : parseTranscript(text);
  if (script === null || isMistake(script) || !script.lines.some((line) => mayHaveChanged(rules, line)))
    return text;
  const texts = linesOf(text);
  for (const line of script.lines) texts[line.number - 1] = lineUnder(rules, line) ?? line.text;
  return texts.join('\n');
}
