// The claims of the headline that tells a reply, checked against all notes of the run.
import type { QuotedReply } from '../../../../src/i18n/key';
import { replyText } from '../../../../src/i18n/wire';
import { findReplyHeadline, replyHeadlineText } from '../../../../src/story/headline/replyHeadline';
import type { KeyView } from '../../../../src/worker/key/keyView';
import type { Screen } from '../../screens';
import type { Statement } from '../claim';
import { firstFalse } from '../headlines/truth';

const types: readonly QuotedReply['type'][] = ['error', 'wrote', 'keyless', 'anyNode'];
export const answerKinds = types.map((type) => `answer ${type}`);

/** The commands without a key that clients send in these runs. */
const keyless = /^(?:ping|flushall|dbsize|info|wait|cluster|config)$/i;

export function answerStatements(view: KeyView, { look, run: { notes, simulation } }: Screen): Statement[] {
  const answer = findReplyHeadline(view, look);
  if (!answer) return [];
  const { type, node, command, reply } = answer;
  const sent = notes.findLast((note) => note.type === 'command');
  const end = notes.findLast((note) => note.type === 'reply' && note.causes.some((n) => n === sent?.n));
  const [name = ''] = sent?.argv ?? [];
  const text = end?.type === 'reply' && end.from === node ? replyText(end.reply) : null;
  const isError = type === 'error' || type === 'wrote';
  const clauses = {
    'that was the last command': name.toUpperCase() === command,
    'that server gave that reply': !!text?.startsWith((isError ? '(error) ' : '') + reply.replace(/…$/, '')),
    'a script has written': type !== 'wrote' || !!text?.includes('called from script'),
    'it has no key': isError || keyless.test(name),
    'the client had a choice': type !== 'anyNode' || simulation.config.deployment === 'cluster',
    'no outage has lost its headline': look.ring.every(({ blocker }) => !blocker),
  };
  return [
    {
      kind: `answer ${type}`,
      text: (catalogue) => Object.values(replyHeadlineText(answer, catalogue)).join(' / '),
      check: () => firstFalse(clauses),
    },
  ];
}
