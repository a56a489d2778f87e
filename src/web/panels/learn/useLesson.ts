// A lesson in the page's language, and what its steps came to.
import { useCallback } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import type { ShareRefusal } from '../../../runs/share/refusal';
import { useLater } from '../../ui/part';
import { useWords } from '../../ui/words';
import { isMistake } from '../../../runs/transcript';
import type { LessonPlace } from '../../store';
import { findLesson } from './lessons';
import type { Stop } from './lessons';
import { stretchOf } from './playing';
import type { Stretch } from './playing';

interface Found {
  readonly id: string;
  readonly lesson: Lesson | ShareRefusal | null;
}

/** Null until it is known. */
export function useLesson(id: string): Found | null {
  const { language } = useWords();
  const find = useCallback(async () => ({ id, lesson: await findLesson(id, language) }), [id, language]);
  const found = useLater<Found>(find).value;
  return found?.id === id ? found : null;
}

/** Notes for which a step waited in vain. */
export function useMissed(stop: Stop, { seed }: LessonPlace): Stretch['missed'] {
  const find = useCallback(() => stretchOf(stop, { seed }), [stop, seed]);
  const stretch = useLater(find).value;
  return stretch && !isMistake(stretch) ? stretch.missed : [];
}
