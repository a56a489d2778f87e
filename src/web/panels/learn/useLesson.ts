// Hooks that load a lesson in the page's language, compute a step's time range, and start the clock at the
// student's first action.
import { useCallback, useEffect, useRef } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import type { ShareRefusal } from '../../../runs/share/refusal';
import { useLazyImport } from '../../ui/lazyComponent';
import { useWords } from '../../ui/words';
import { isMistake } from '../../../runs/transcript';
import { controls, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { hasActed } from '../time/hasActed';
import { findLesson } from './lessons';
import type { LocatedStep } from './lessons';
import { stepTimeRange } from './timeRanges';
import type { LessonTimeRange } from './timeRanges';

interface LoadedLesson {
  readonly id: string;
  readonly lesson: Lesson | ShareRefusal | null;
}

/** Loads the lesson of a place. Null while it is loading. */
export function useLesson(place: LessonPlace | null): LoadedLesson | null {
  const { id = '', seed = null } = place ?? {};
  const { language } = useWords();
  const find = useCallback(
    async () => ({ id, lesson: await findLesson(id, language, seed) }),
    [id, language, seed],
  );
  const found = useLazyImport<LoadedLesson>(find).value;
  return found?.id === id ? found : null;
}

/**
 * Returns the seed of the run on the page. It differs from the student number if that was entered in the
 * middle of a step.
 */
const seedOnPage = ({ seed }: LessonPlace, runSeed: number | undefined): number | null =>
  seed === null ? null : (runSeed ?? seed);

/** Returns the time range of a step's event. Null while it is computed, or if the step cannot be played. */
export function useStepTimeRange(
  located: LocatedStep | undefined,
  place: LessonPlace,
): LessonTimeRange | null {
  const seed = seedOnPage(
    place,
    useStore(({ opened }) => opened?.world.seed),
  );
  const find = useCallback(async () => (located ? stepTimeRange(located, { seed }) : null), [located, seed]);
  const range = useLazyImport(find).value;
  return range && !isMistake(range) ? range : null;
}

/**
 * Starts playback at the student's first action, and returns whether there has been one. Until then, time
 * stands still.
 */
export function usePlayOnFirstAction(): boolean {
  const acted = useStore(hasActed);
  const before = useRef(acted);
  useEffect(() => {
    if (acted && !before.current) controls.play();
    before.current = acted;
  }, [acted]);
  return acted;
}
