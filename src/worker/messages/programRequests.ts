// The commands of real programs in the middle of the stage: which are worth showing, and which one repeats a redirected one.
import type { Followed } from '../protocol';

type Sent = Pick<Followed, 'program' | 'argv' | 'hops'>;

/** What libraries send by themselves when they connect. It would take the place of the program's own commands. */
export const isGreeting = ([command = '']: readonly string[]): boolean =>
  /^(?:client|hello|auth|info|select|command|cluster|readonly|readwrite|asking|role|quit)$/i.test(command);

/** A program follows a redirect by sending the same command again, on another connection. */
export function repeatedBy<R extends Sent>(argv: readonly string[], notable: R | null): R | undefined {
  const how = notable?.hops.at(-1)?.how;
  if (!notable || notable.program === undefined || (how !== 'moved' && how !== 'ask')) return undefined;
  const isSame = notable.argv.length === argv.length && notable.argv.every((word, i) => word === argv[i]);
  return isSame ? notable : undefined;
}
