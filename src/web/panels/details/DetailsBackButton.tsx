// The Back button of the Details panel, and the history of selections that it walks. The last step leads to
// the list of all nodes.
import { ChevronLeft } from 'lucide-react';
import { useCallback, useState } from 'react';
import { controls } from '../../store/index.ts';
import { parseLinkOrMessage } from '../../../story/state/selectionNames.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useEscape } from '../../ui/keyboard/useEscape.ts';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

/**
 * Whether the focus is in the Details panel. A selection made there extends the history; one on the stage
 * resets it.
 */
const isFocusInDetails = (): boolean => document.activeElement?.closest('.details') != null;

/**
 * Whether two selections name the same message. Delaying a message changes its name, so only its sender and
 * receiver are compared.
 */
function isSameMessage(before: string, now: string): boolean {
  const one = parseLinkOrMessage(before);
  const other = parseLinkOrMessage(now);
  const isMessage = one?.arrivesAt != null && other?.arrivesAt != null;
  return isMessage && one.from === other.from && one.to === other.to;
}

/** Formats a selection for display: n1, n1 ↔ n4 or n1 → n4. */
function formatSelection(name: string): string {
  const picked = parseLinkOrMessage(name);
  return picked ? [picked.from, picked.to].join(picked.arrivesAt === null ? ' ↔ ' : ' → ') : name;
}

/** Returns the history after the selection has changed from `from` to `to`. */
function nextHistory(before: readonly string[], from: string, to: string): readonly string[] {
  if (before.at(-1) === to) return before.slice(0, -1);
  if (isSameMessage(from, to)) return before;
  return from !== '' && isFocusInDetails() ? [...before, from] : [];
}

/** Returns the earlier selections, oldest first. */
function useSelectionHistory(selection: string): readonly string[] {
  const [trail, setTrail] = useState<{ readonly now: string; readonly before: readonly string[] }>({
    now: selection,
    before: [],
  });
  const { now, before } = trail;
  if (now !== selection) {
    setTrail({ now: selection, before: nextHistory(before, now, selection) });
  }
  return before;
}

export function DetailsBackButton({ selection }: { readonly selection: string }) {
  const { all } = detailsTextsOf(useWords());
  const previous = useSelectionHistory(selection).at(-1) ?? null;
  const showsBeliefs = useRunState((state) => state.as !== null); // Escape leaves that view first
  const goBack = useCallback(() => controls.select(previous), [previous]);
  useEscape(previous !== null && !showsBeliefs ? goBack : null);
  if (selection === '') return null;
  return (
    <button type="button" className="quiet details-back" onClick={goBack}>
      <ChevronLeft />
      {previous === null ? all : formatSelection(previous)}
    </button>
  );
}
