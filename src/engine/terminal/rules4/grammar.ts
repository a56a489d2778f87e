// The syntax that the shell of rules 4 refused, and how far it read before it said so. Source: SPEC T19 (ours).
// Boundary: only for lines of stored runs, so it never changes.
import { evaluate } from '../sh/arithmetic';
import type { Variables } from '../sh/arithmetic';
import { ShellRefusal, refuse } from '../sh/limits';
import { IncompleteInput, take, unexpected, unsupported } from '../sh/scan';
import type { Scanner } from '../sh/scan';

/** The functions of the parser with which a refused construct is skipped. */
export interface Skipper {
  /** Reads commands up to and including one of these keywords, and returns it. */
  past(...ends: string[]): string;
  command(): void;
  loopBody(): void;
}

const LOOP = 'Use a loop such as: for i in {1..100}; do ...; done';
const CHAIN = 'Use && and ||.';

/** Reads a construct that is refused. False if none begins here. */
export function skipConstruct(scanner: Scanner, keyword: string, skip: Skipper): boolean {
  const refuseKeyword = (instead: string, what = keyword): void => {
    unsupported(scanner, what, instead);
    scanner.at += keyword.length;
  };
  if (keyword === 'while' || keyword === 'until' || keyword === 'select') {
    refuseKeyword(`${LOOP}. To wait, use sleep.`);
    skip.past('do');
    skip.past('done');
  } else if (keyword === 'if') {
    refuseKeyword(CHAIN);
    while (skip.past('then', 'elif', 'else', 'fi') !== 'fi');
  } else if (keyword === 'case') {
    refuseKeyword(CHAIN);
    if (!take(scanner, /[^]*?\besac\b/y)) throw new IncompleteInput();
  } else if (keyword === '!') {
    refuseKeyword(CHAIN);
    skip.command();
  } else if (keyword === '{') {
    refuseKeyword('Use ( ... ).', '{ ... }');
    skip.past('}');
  } else if (take(scanner, /for[ \t]*(?=\(\()/y)) {
    if (!take(scanner, /\(\([^\n]*?\)\)/y)) unexpected(scanner);
    unsupported(scanner, 'for ((...))', LOOP);
    skip.loopBody();
  } else if (take(scanner, /for[ \t]+[A-Za-z_]\w*\b\s*(?:;|(?=do[\s;&|()<>]))/y)) {
    unsupported(scanner, 'for without in', LOOP);
    skip.loopBody();
  } else if (take(scanner, /\[\[ [^]*? \]\]/y))
    unsupported(scanner, '[[ ... ]]', 'Use grep -q, with && and ||.');
  else if (take(scanner, /\(\([^\n]*?\)\)/y)) unsupported(scanner, '((...))', 'Use i=$((i + 1)).');
  else return false;
  return true;
}

/**
 * Evaluates $((…)) as the shell of rules 4 did: without comparisons, logic and assignments. Their operators
 * are replaced by an invalid one.
 */
export function evaluateSums(text: string, variables: Variables): string {
  const tokens = text.match(/\w+|\+\+|--(?! *\d)|\*\*|[^ \t\r\n]/g) ?? [];
  try {
    return evaluate(
      tokens.map((token) => (/^(?:\w+|[-+*/%()])$/.test(token) ? token : '@')).join(' '),
      variables,
    );
  } catch (error) {
    if (error instanceof ShellRefusal) refuse(error.message.replace(', comparisons', ''), error.status);
    throw error;
  }
}
