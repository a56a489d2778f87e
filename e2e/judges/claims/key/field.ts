// The claims of the sentence under the field on the stage, checked against all notes of the run.
import { catalogue as en } from '../../../../src/i18n/en';
import { commandFeedback } from '../../../../src/story/commands/reply';
import type { Screen } from '../../runs/screens';
import type { Statement } from '../claim';
import { firstFalse } from '../headlines/truth';
import type { Clauses } from '../headlines/truth';

export const fieldKinds = ['field waiting', 'field reply', 'field noReply', 'field noResult'];

export function fieldStatements({ look, run: { notes } }: Screen): Statement[] {
  const command = notes.findLast((note) => note.type === 'command');
  const said = command && command.process !== 'op' && commandFeedback(command.argv, look.notes, en, true);
  if (!said) return [];
  const effects = notes.filter(({ causes }) => causes.includes(command.n));
  const reply = effects.find((note) => note.type === 'reply');
  const redirect = effects.findLast((note) => note.type === 'redirected');
  const gaveUp = !reply && effects.some(({ type }) => type === 'gaveUp');
  const say = (kind: string, clauses: Clauses): Statement[] => [
    {
      kind: `field ${kind}`,
      text: (words) => commandFeedback(command.argv, look.notes, words, true)?.text ?? '',
      check: () => firstFalse(clauses),
    },
  ];
  const { waitingPaused, noReply, noResult } = en.key.field;
  if (said.text === waitingPaused) return say('waiting', { 'the client still waits': !reply && !gaveUp });
  if (said.text === noReply)
    return say('noReply', { 'the client gave up': gaveUp, 'no server sent it on': !redirect });
  if (reply)
    return say('reply', {
      'that server answered': said.text.startsWith(`${reply.from}: `),
      'an error looks like one': said.isError === (reply.reply.type === 'error'),
    });
  return say('noResult', {
    'the client gave up': gaveUp,
    'it was last sent there': redirect !== undefined && said.text === noResult(redirect.to),
  });
}
