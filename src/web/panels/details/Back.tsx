// The Back button of the Details panel, and the history of selections that it walks. The last step leads to
// the list of all nodes.
import { useCallback, useState } from 'react';
import { controls } from '../../store';
import { readPicked } from '../../../story/state/picked';
import { useRunState } from '../../ui/runStores';
import { useEscape } from '../../ui/useEscape';
import { useWords } from '../../ui/words';

/**
 * Whether the focus is in the Details panel. A selection made there extends the history; one on the stage
 * resets it.
 */
const isFromHere = (): boolean => document.activeElement?.closest('.details') != null;

/**
 * Whether two selections name the same message. Delaying a message changes its name, so only its ends are
 * compared.
 */
function isSame(before: string, now: string): boolean {
  const one = readPicked(before);
  const other = readPicked(now);
  const isMessage = one?.arrivesAt != null && other?.arrivesAt != null;
  return isMessage && one.from === other.from && one.to === other.to;
}

/** Formats a selection for display: n1, n1 ↔ n4 or n1 → n4. */
function shown(name: string): string {
  const picked = readPicked(name);
  return picked ? [picked.from, picked.to].join(picked.arrivesAt === null ? ' ↔ ' : ' → ') : name;
}

/** Returns the history after the selection has changed from `from` to `to`. */
function stepped(before: readonly string[], from: string, to: string): readonly string[] {
  if (before.at(-1) === to) return before.slice(0, -1);
  if (isSame(from, to)) return before;
  return from !== '' && isFromHere() ? [...before, from] : [];
}

/** Returns the earlier selections, oldest first. */
function useTrail(selection: string): readonly string[] {
  const [trail, setTrail] = useState<{ readonly now: string; readonly before: readonly string[] }>({
    now: selection,
    before: [],
  });
  const { now, before } = trail;
  if (now !== selection) {
    setTrail({ now: selection, before: stepped(before, now, selection) });
  }
  return before;
}

export function Back({ selection }: { readonly selection: string }) {
  const { all } = useWords().details;
  const previous = useTrail(selection).at(-1) ?? null;
  const showsBeliefs = useRunState((state) => state.as !== null); // Escape leaves that view first
  const goBack = useCallback(() => controls.select(previous), [previous]);
  useEscape(previous !== null && !showsBeliefs ? goBack : null);
  if (selection === '') return null;
  return (
    <button type="button" className="quiet details-back" onClick={goBack}>
      ‹ {previous === null ? all : shown(previous)}
    </button>
  );
}
