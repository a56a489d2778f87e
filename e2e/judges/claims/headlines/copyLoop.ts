// The claims of "The full copy to n2 keeps starting over".
import type { RepeatedCopy } from '../../../../src/i18n/situation';
import type { Screen } from '../../screens';
import { processOf, serverOf } from './truth';
import type { Clauses } from './truth';

export function repeatedCopyClauses(
  { node, master, attempts, cause }: RepeatedCopy,
  screen: Screen,
): Clauses {
  const { notes } = screen.run;
  const starts = notes
    .filter((note) => note.type === 'fullResync' && note.process === node && note.master === master)
    .slice(-attempts);
  const ends = starts.map(({ n }, i) => {
    const during = notes.filter((note) => note.n > n && note.n < (starts[i + 1]?.n ?? Infinity));
    if (during.some((note) => note.type === 'outputLimitReached' && note.replica === node))
      return 'outputLimit';
    return during.some(({ type, process }) => type === 'replicaLinkUp' && process === node)
      ? 'done'
      : 'linkLost';
  });
  return {
    'it is a running replica':
      processOf(screen, node).status === 'up' && serverOf(screen, node).master !== null,
    'so many copies have begun': attempts > 1 && starts.length === attempts,
    'none of them succeeded': !ends.includes('done'),
    'the attempt before this one ended for that cause': ends.at(-2) === cause,
  };
}
