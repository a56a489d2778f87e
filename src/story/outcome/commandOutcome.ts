// Finds what came of a command that the user sent from the command field, a terminal or a menu. Pure.
import type { Catalogue } from '../../i18n';
import { replyText } from '../../i18n/wire';
import type { Headline } from '../headline/headline';
import { requestSubject } from '../headline/subjects/shared';
import { findCommandEnd } from '../key/commands';
import { commandName } from '../key/text';
import type { RunFacts } from '../state/facts';
import type { OutcomeFinder } from './shapes';

export interface CommandOutcome {
  readonly kind: 'command';
  readonly status: 'waiting' | 'unanswered' | 'refused' | 'answered';
  readonly node: string;
  readonly command: string;
  readonly reply: string;
}

export const findCommandOutcome: OutcomeFinder<CommandOutcome> = ({ note }, { notes }) => {
  const end = note.type === 'command' && findCommandEnd(note, notes);
  if (!end || end.type !== 'reply' || end.reply.type !== 'error') return null;
  const command = commandName(note.argv);
  return { kind: 'command', status: 'refused', node: end.from, command, reply: replyText(end.reply) };
};

export const describeCommandOutcome = (
  outcome: CommandOutcome,
  _: RunFacts,
  { key }: Catalogue,
): Headline => ({
  ...key.answers.error({ ...outcome, type: 'error' }),
  subject: requestSubject(outcome.node),
  tone: 'failed',
});
