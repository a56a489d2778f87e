// Highlights values that have changed since the story's latest note, and shows their previous value.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';

interface ValueHistory<T> {
  readonly note: number;
  readonly before: T;
  readonly now: T;
  /** Whether the value changed within the last `RECENT_CHANGE_MS`. */
  readonly isRecent: boolean;
}

/** How long a change stays highlighted even if another note arrives. Several notes may come at once. */
const RECENT_CHANGE_MS = 1500;

/**
 * Returns what `value` was before the story's latest note, or `value` itself if it has not changed since.
 * Values are compared by identity.
 */
export function useValueBeforeNote<T>(value: T): T {
  const note = useRunState(({ notes }) => notes.at(-1)?.n ?? 0);
  const [tracked, setTracked] = useState<ValueHistory<T>>({
    note,
    before: value,
    now: value,
    isRecent: false,
  });
  const { isRecent } = tracked;
  useEffect(() => {
    if (!isRecent) return;
    const timer = setTimeout(
      () => setTracked((latest) => ({ ...latest, isRecent: false })),
      RECENT_CHANGE_MS,
    );
    return () => clearTimeout(timer);
  }, [isRecent]);
  if (tracked.note === note && tracked.now === value) return tracked.before;
  const before = tracked.note === note || tracked.isRecent ? tracked.before : tracked.now;
  setTracked({ note, before, now: value, isRecent: tracked.isRecent || tracked.now !== value });
  return before;
}

interface Props {
  /** The text to show. It is highlighted if it differs from what it was before the latest note. */
  readonly value: string;
  /** What to render in place of `value`. */
  readonly children?: ReactNode;
}

/**
 * Renders a value. If it has changed since the latest note, it is highlighted and followed by its previous
 * value.
 */
export function ChangeHighlight({ value, children }: Props) {
  const texts = detailsTextsOf(useWords());
  const before = useValueBeforeNote(value);
  const hasChanged = before !== value;
  return (
    <span data-changed={hasChanged}>
      {children ?? value}
      {hasChanged && <small className="details-was">{texts.was(before || '–')}</small>}
    </span>
  );
}
