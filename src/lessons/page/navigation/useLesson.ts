// Hooks that load a lesson in the page's language, compute a step's time range, and start the clock at the
// student's first action.
import { useCallback, useEffect, useRef } from 'react';
import type { Language } from '../../../i18n/index.ts';
import type { Lesson } from '../../lesson.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { useLazyImport } from '../../../web/ui/loading/lazyComponent.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { isMistake } from '../../../runs/transcript/index.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { findLesson } from './lessons.ts';
import type { LocatedStep } from './lessons.ts';
import { stepTimeRange } from './timeRanges.ts';
import type { StepTimeRange } from './timeRanges.ts';

interface LoadedLesson {
  readonly id: string;
  readonly language: Language;
  readonly lesson: Lesson | ShareRefusal | null;
}

/**
 * Loads the lesson that `place` names, in the page's language. Returns null while it is loading. In the
 * result, `lesson` is null for an unknown name, and a refusal for a bad link.
 */
export function useLesson(place: LessonPlace | null): LoadedLesson | null {
  const { id = '', seed = null } = place ?? {};
  const { language } = useWords();
  const find = useCallback(
    async () => ({ id, language, lesson: await findLesson(id, seed) }),
    [id, language, seed],
  );
  const found = useLazyImport<LoadedLesson>(find).value;
  return found?.id === id ? found : null;
}

/**
 * Returns the seed with which to compute a step's times: that of the open run (`runSeed`), or else the
 * student number (the place's `seed`). They differ if the number was entered in the middle of a step. Null if
 * there is no student number, so that the lesson's own seed applies.
 */
const seedOnPage = ({ seed }: LessonPlace, runSeed: number | undefined): number | null =>
  seed === null ? null : (runSeed ?? seed);

/**
 * Returns where the actions of a lesson step begin and end in the run. Null while that is being computed, or
 * if the step's transcript has a mistake.
 */
export function useStepTimeRange(located: LocatedStep | undefined, place: LessonPlace): StepTimeRange | null {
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
 * stands still. A reopened run stays paused, since its actions are not new.
 */
export function usePlayOnFirstAction(): boolean {
  const acted = useStore(hasActed);
  const before = useRef(acted);
  useEffect(() => {
    if (acted && !before.current && !useStore.getState().opened?.world.branches) controls.play();
    before.current = acted;
  }, [acted]);
  return acted;
}
