// Says which answers advise something that one command can do. Pure.
// Boundary: advice.ts builds that command.
import { isTerminalName } from '../../engine/names.ts';
import type { Reason } from '../../i18n/texts/story/commands.ts';
import type { UserCommand } from './userCommand.ts';

/** Two more reasons advise, but have no line: the page knows no password for AUTH, and an aborted EXEC takes several. */
const ADVISING_REASONS = [
  'crossSlot',
  'unquotedValue',
  'unquotedArguments',
  'misspelled',
  'wrongType',
  'partialScan',
  'queued',
  'scriptElsewhere',
  'scriptForgotten',
  'diedWhileBlocked',
  'unanswered',
] as const satisfies readonly Reason[];

export type AdvisingReason = (typeof ADVISING_REASONS)[number];

/** Returns the reason if it advises a command. A terminal's command gets none, since the field has another connection. */
export const advisingReasonOf = (
  { note, hasEnded }: UserCommand,
  reason: Reason,
): AdvisingReason | undefined =>
  ADVISING_REASONS.find((each) => each === reason && hasEnded && !isTerminalName(note.process));
