// Recognizes the commands that put settings back after a planned change of roles. Their outcome is that change,
// which the situation describes. Pure.
import { isCommandLike } from '../../commands/commands.ts';
import { historyOf } from '../../history/history.ts';
import type { Note } from '../../state/run.ts';
import { settingCommandsOf, settingPairsOf } from './settingOutcome.ts';

/** The parameters that a fix or "Make it the master" changes only for as long as it takes. */
const TEMPORARY = /^(?:cluster-allow-replica-migration|replica-priority|down-after-milliseconds)$/;
const CHANGES_ROLE = /^(?:(?:cluster |sentinel )?failover|cluster replicate)/i;

/**
 * Whether the press that ends with this note changes such a parameter for the second time, with only commands in
 * between, of which one has changed a role.
 */
export function cleansUpAfterSwitch(last: Note, given: readonly Note[]): boolean {
  const { notes, actions } = historyOf(given);
  const set = settingCommandsOf(last, notes).at(-1);
  const [parameter = '', value] = (set && settingPairsOf(set)[0]) ?? [];
  if (!set || !TEMPORARY.test(parameter)) return false;
  const earlier = actions.filter(({ n }) => n < set.n);
  const valueIn = (note: Note) => settingPairsOf(note).find(([name]) => name === parameter)?.[1];
  const start = earlier.findLast((note) => note.process === set.process && valueIn(note) !== undefined);
  if (!start || valueIn(start) === value) return false;
  const between = earlier.filter(({ n }) => n > start.n);
  return (
    between.every(({ type }) => type === 'command') &&
    between.some((note) => isCommandLike(note, CHANGES_ROLE))
  );
}
