// What a task wants: facts about the run, each with a mark as soon as it holds.
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { Fact } from '../../../engine';
import type { Challenge } from '../../../lessons/lesson';
import { controls, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useLook } from '../../ui/look';
import { hasActed } from '../time/acted';
import { done } from './moves';
import { updateStepState } from './stepState';
import type { StepState } from './stepState';
import { useWords } from '../../ui/words';

interface Props {
  readonly goal: Challenge['goal'];
  readonly place: LessonPlace;
  readonly stepState: StepState;
}

/** A lesson's panel has no counters, so its goal says how many writes are in the way. */
const countsWrites = (fact: Fact): boolean =>
  fact.kind === 'count' && (fact.count === 'lost' || fact.count === 'at-risk');

/** Time stands still until the student does something. */
function useFirstAct(): boolean {
  const acted = useStore(hasActed);
  const before = useRef(acted);
  useEffect(() => {
    if (acted && !before.current) controls.play();
    before.current = acted;
  }, [acted]);
  return acted;
}

export function Goal({ goal, place, stepState: { isReached, isShown, isOpen } }: Props) {
  const texts = useWords().learn;
  const acted = useFirstAct();
  const seen = useLook({ kind: 'facts', facts: goal.map(({ fact }) => fact) });
  const holds = goal.map((_, i) => seen?.facts[i]?.holds ?? false);
  const isAll = seen !== null && holds.every(Boolean);
  const isSeen = seen !== null;
  // Before the browser paints, so that no praise stands beside an open goal.
  useLayoutEffect(() => {
    if (isSeen && isOpen === isAll) updateStepState(place, { isOpen: !isAll });
  }, [isSeen, isAll, isOpen, place]);
  useEffect(() => {
    if (isShown) return; // the student did not do it
    if (acted && isAll && !isReached) {
      updateStepState(place, { isReached: true });
      done(place);
    }
    if (!acted && isReached) updateStepState(place, { isReached: false }); // the task has begun again
  }, [acted, isAll, isReached, isShown, place]);
  return (
    <section className="goal" aria-label={texts.goal}>
      <h3>{texts.goal}</h3>
      <ul>
        {goal.map(({ fact }, i) => (
          <li key={i} data-holds={holds[i]}>
            {texts.fact(fact)}
            {!holds[i] && countsWrites(fact) && isSeen && ` ${texts.now(seen.facts[i]?.number ?? 0)}`}{' '}
            {isSeen && <span className="unseen">{holds[i] ? texts.holds : texts.notYet}</span>}
          </li>
        ))}
      </ul>
      {!acted && !isReached && !isShown && <p className="muted">{texts.still}</p>}
    </section>
  );
}
