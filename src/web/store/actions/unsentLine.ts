// Holds the typed line that the page has refused to send, so that the headline can answer it.
import { create } from 'zustand';
import { isAction } from '../../../engine/actions/notes';
import { front, useStore } from '../stores';

/** A typed command that was not sent because of a quoting mistake. `after` is the latest note at that time. */
interface UnsentLine {
  readonly mistake: 'quotes' | 'curlyQuotes';
  readonly after: Readonly<Record<'n' | 'at', number>>;
}

export const useUnsentLine = create<UnsentLine | null>()(() => null);

/**
 * Records that a typed line was not sent because of a quoting mistake. The record is cleared by the next
 * action, a rewind or another run.
 */
export function reportUnsentLine(mistake: UnsentLine['mistake']): void {
  const { notes, run } = useStore.getState();
  const after = { n: notes.at(-1)?.n ?? 0, at: front.live.getState().at };
  const action = notes.findLast(isAction)?.n;
  const line = { mistake, after };
  useUnsentLine.setState(line, true);
  const stop = useStore.subscribe((state) => {
    const isRewound = (state.notes.at(-1)?.n ?? 0) < after.n;
    if (state.run?.number === run?.number && state.notes.findLast(isAction)?.n === action && !isRewound)
      return;
    stop();
    if (useUnsentLine.getState() === line) useUnsentLine.setState(null, true);
  });
}
