// The claim that a password keeps a replica from its master.
import type { WrongPassword } from '../../../../src/i18n/texts/story/situation';
import type { Screen } from '../../runs/screens';
import { serverOf } from './truth';
import type { Clauses } from './truth';

export function wrongPasswordClauses({ node, master }: WrongPassword, screen: Screen): Clauses {
  const replica = serverOf(screen, node);
  const source = serverOf(screen, master);
  return {
    'it is a replica without a link': replica.master !== null && replica.master.state !== 'connected',
    'the passwords differ': replica.parameters.masterauth !== source.parameters.requirepass,
  };
}
