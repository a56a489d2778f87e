// A lesson in the page's language, and what its steps came to.
import { useCallback, useEffect, useLayoutEffect, useRef } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import type { ShareRefusal } from '../../../runs/share/refusal';
import { noStep, useStepScene as stepScene } from '../../store/stepScene';
import type { StepScene } from '../../store/stepScene';
import { useLater } from '../../ui/part';
import { useWords } from '../../ui/words';
import { isMistake } from '../../../runs/transcript';
import { toBytes } from '../../../runs/transcript/bytes';
import { controls, useLive, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { hasActed } from '../time/acted';
import { findLesson, followedKey, hidesStory, types } from './lessons';
import type { LocatedStep } from './lessons';
import { rangeOf } from './playing';
import type { TimeRange } from './playing';
import { useStepState } from './stepState';
import type { StepState } from './stepState';

interface Found {
  readonly id: string;
  readonly lesson: Lesson | ShareRefusal | null;
}

/** Null until it is known. */
export function useLesson(place: LessonPlace | null): Found | null {
  const { id = '', seed = null } = place ?? {};
  const { language } = useWords();
  const find = useCallback(
    async () => ({ id, lesson: await findLesson(id, language, seed) }),
    [id, language, seed],
  );
  const found = useLater<Found>(find).value;
  return found?.id === id ? found : null;
}

/** A number that was entered in the middle of a step is not the seed of its run. */
const seedOnPage = ({ seed }: LessonPlace, onPage: number | undefined): number | null =>
  seed === null ? null : (onPage ?? seed);

/** Null until it is known, or if the step cannot be played. */
export function useRange(located: LocatedStep | undefined, place: LessonPlace): TimeRange | null {
  const seed = seedOnPage(
    place,
    useStore(({ opened }) => opened?.world.seed),
  );
  const find = useCallback(async () => (located ? rangeOf(located, { seed }) : null), [located, seed]);
  const range = useLater(find).value;
  return range && !isMistake(range) ? range : null;
}

/** Time stands still until the student does something. */
export function useFirstAct(): boolean {
  const acted = useStore(hasActed);
  const before = useRef(acted);
  useEffect(() => {
    if (acted && !before.current) controls.play();
    before.current = acted;
  }, [acted]);
  return acted;
}

/** Whether the run stands where the step begins, or ends once it is answered. Only then are its own headlines sure to be true. */
function useIsInPlace(located: LocatedStep | undefined, place: LessonPlace, isAnswered: boolean): boolean {
  const range = useRange(located, place);
  const instant = range?.[isAnswered ? 'end' : 'begin'].from;
  const acted = useStore(hasActed);
  return (
    useLive(({ at }) => instant === undefined || (isAnswered ? at === instant : at <= instant)) && !acted
  );
}

function sceneOf(
  located: LocatedStep,
  { phase, isReached, isOther }: StepState,
  isInPlace: boolean,
): StepScene {
  const { headline, outcome = null, question, does, challenge } = located.step;
  const isCase = hidesStory(located);
  const hasTerminal = challenge !== null || isCase || types(located);
  if (isCase) return { ...noStep, hasTerminal, ...(!isReached && { headline, isStoryHidden: true }) };
  if (phase === 'asked' || !does || challenge) {
    const isAsking = phase === 'asked' && question !== null && isInPlace;
    return {
      ...noStep,
      hasTerminal,
      headline: isReached ? null : headline,
      isAsking,
      isFixed: isAsking && headline !== null,
    };
  }
  const isFixed = phase === 'answered' && !isOther && isInPlace && outcome !== null;
  return { ...noStep, hasTerminal, headline: isFixed ? outcome : null, isFixed };
}

/** Sets up the scene for a step, unless the person has left it to try something. */
export function useStepScene(located: LocatedStep | undefined, place: LessonPlace): void {
  const stepState = useStepState(place);
  const { phase } = stepState;
  const shown = place.isFree ? undefined : located;
  const isInPlace = useIsInPlace(shown, place, phase === 'answered');
  useLayoutEffect(() => {
    if (!shown) return;
    stepScene.setState(sceneOf(shown, stepState, isInPlace));
    return () => stepScene.setState(noStep);
  }, [shown, stepState, isInPlace]);
  const isSequence = shown?.step.isSequence === true && phase !== 'asked';
  useEffect(() => {
    if (!isSequence) return;
    controls.showView('sequence');
    return () => controls.showView('ring');
  }, [isSequence]);
  const key = located && followedKey(located);
  useEffect(() => controls.followForLesson(key === undefined ? null : toBytes(key)), [key, located]);
}
