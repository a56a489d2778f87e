// Marks values that have changed since the latest note of the story, and says what they were before.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

interface Kept<T> {
  readonly note: number;
  readonly before: T;
  readonly now: T;
  /** The value has changed a moment ago. */
  readonly young: boolean;
}

/** Several notes may come at once. A mark younger than this stays when the next note comes. */
const YOUNG_MS = 1500;

/** The value before the latest note; or the value itself, if there was no note. Values are compared by identity. */
export function useBefore<T>(value: T): T {
  const note = useRunState(({ notes }) => notes.at(-1)?.n ?? 0);
  const [kept, setKept] = useState<Kept<T>>({ note, before: value, now: value, young: false });
  const { young } = kept;
  useEffect(() => {
    if (!young) return;
    const timer = setTimeout(() => setKept((latest) => ({ ...latest, young: false })), YOUNG_MS);
    return () => clearTimeout(timer);
  }, [young]);
  if (kept.note === note && kept.now === value) return kept.before;
  const before = kept.note === note || kept.young ? kept.before : kept.now;
  setKept({ note, before, now: value, young: kept.young || kept.now !== value });
  return before;
}

interface Props {
  /** The text that is compared. */
  readonly value: string;
  /** What is shown instead of that text. */
  readonly children?: ReactNode;
}

/** A text that marks its changes. */
export function Changing({ value, children }: Props) {
  const texts = useWords().details;
  const before = useBefore(value);
  const hasChanged = before !== value;
  return (
    <span data-changed={hasChanged}>
      {children ?? value}
      {hasChanged && <small className="details-was">{texts.was(before || '–')}</small>}
    </span>
  );
}
