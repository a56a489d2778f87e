// The warnings that a summary quotes, since no sentence explains them.
// Boundary: a warning may have data or a password, so only its first words are kept.
import type { Warning } from './types';

const MOST_WARNINGS = 3;
const LONGEST = 160;
/** What follows may be private: a quotation, a client, the login of a URL, or the value of a secret. */
const PRIVATE = /(^|\W)['`]|["“”{]|\bid=\d|\/\/|((?:pass(?:word|wd)?|auth|secret|token|argv)\b)./i;

export function gistOf(message: string): string {
  const found = PRIVATE.exec(message);
  const end = found ? found.index + (found[1] ?? found[2] ?? '').length : Infinity;
  const gist = message.slice(0, Math.min(end, LONGEST));
  return gist === message ? gist : `${gist}…`;
}

const formOf = ({ gist }: Pick<Warning, 'gist'>): string => gist.replaceAll(/\d+/g, '');

/** The last one comes first. It replaces one that differs only in its numbers. */
export function keepLast<T extends Pick<Warning, 'gist'>>(kept: T[], warning: T): void {
  const form = formOf(warning);
  const others = kept.filter((one) => formOf(one) !== form).slice(0, MOST_WARNINGS - 1);
  kept.splice(0, kept.length, warning, ...others);
}

/** In each run's own list, the last one is first already. */
export function lastOf(warnings: readonly Warning[]): Warning[] {
  const kept: Warning[] = [];
  for (const warning of warnings.toReversed().toSorted((a, b) => a.at - b.at)) keepLast(kept, warning);
  return kept;
}
