// A lesson in the page's language, and what its steps came to.
import { useCallback, useEffect, useLayoutEffect } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import type { ShareRefusal } from '../../../runs/share/refusal';
import { stepHeadline } from '../../store/stepHeadline';
import { useLater } from '../../ui/part';
import { useWords } from '../../ui/words';
import { isMistake } from '../../../runs/transcript';
import { toBytes } from '../../../runs/transcript/bytes';
import { controls } from '../../store';
import type { LessonPlace } from '../../store';
import { findLesson } from './lessons';
import type { LocatedStep } from './lessons';
import { rangeOf } from './playing';
import type { TimeRange } from './playing';

interface Found {
  readonly id: string;
  readonly lesson: Lesson | ShareRefusal | null;
}

/** Null until it is known. */
export function useLesson(place: LessonPlace | null): Found | null {
  const id = place?.id ?? '';
  const { language } = useWords();
  const find = useCallback(async () => ({ id, lesson: await findLesson(id, language) }), [id, language]);
  const found = useLater<Found>(find).value;
  return found?.id === id ? found : null;
}

/** Notes for which a step waited in vain. */
export function useMissed(located: LocatedStep, { seed }: LessonPlace): TimeRange['missed'] {
  const find = useCallback(() => rangeOf(located, { seed }), [located, seed]);
  const range = useLater(find).value;
  return range && !isMistake(range) ? range.missed : [];
}

/** Sets up the scene for a step: the followed key, and the headline unless the person has left the step to try something. */
export function useStepScene(located: LocatedStep | undefined, { isFree }: LessonPlace): void {
  const headline = isFree ? null : (located?.step.headline ?? null);
  useLayoutEffect(() => {
    stepHeadline.setState(headline, true);
    return () => stepHeadline.setState(null, true);
  }, [headline]);
  const key = located?.part.steps.slice(0, located.index + 1).findLast(({ follows }) => follows)?.follows;
  useEffect(() => controls.followForLesson(key === undefined ? null : toBytes(key)), [key, located]);
}
