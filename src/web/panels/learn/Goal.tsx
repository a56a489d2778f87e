// What a task wants: facts about the run, each with a mark as soon as it holds, and a word when a try has failed for good.
import { useEffect, useLayoutEffect } from 'react';
import { useStore as useValue } from 'zustand';
import type { Fact } from '../../../engine';
import type { Challenge } from '../../../lessons/lesson';
import { isMissedForGood } from '../../../lessons/missed';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useLook } from '../../ui/look';
import { useWords } from '../../ui/words';
import { inSightWithPrompt } from './inSight';
import { useIsInterrupted } from './interrupted';
import type { LocatedStep } from './lessons';
import { done, goTo } from './moves';
import { leadsTo } from './playing';
import { Prose } from './Prose';
import { updateStepState } from './stepState';
import type { StepState } from './stepState';
import { useFirstAct, useRange } from './useLesson';
import { work, workAt } from './work';

interface Props {
  readonly located: LocatedStep;
  readonly challenge: Challenge;
  readonly place: LessonPlace;
  readonly stepState: StepState;
}

const counts = (fact: Fact, ...names: readonly string[]): boolean =>
  fact.kind === 'count' && names.includes(fact.count);

/** These only rule out wrong repairs. They are listed when nothing else is in the way; a deletion is listed at once. */
const isGuard = (fact: Fact): boolean =>
  fact.kind === 'count' &&
  fact.than?.number === 0 &&
  counts(fact, 'at-risk', 'deleted', 'cut-off', 'protected', 'manualFailoverStarted', 'restarted');

function Failure({
  challenge: { goal, deadEnds = [] },
  place,
  isAstray,
}: Props & { readonly isAstray: boolean }) {
  const texts = useWords().learn;
  const all = [goal, ...deadEnds.map(({ facts }) => facts)].flat();
  const seen = useLook({ kind: 'facts', facts: all.map(({ fact }) => fact) })?.facts;
  const missed = goal.find(({ fact }, i) => isMissedForGood(fact, seen?.[i]?.number ?? null));
  const deadEnd = deadEnds.find(({ facts }) => facts.every((one) => seen?.[all.indexOf(one)]?.holds));
  if (!missed && !deadEnd && !isAstray) return null;
  return (
    <div className="failure" role="alert" key={`${missed?.text} ${deadEnd?.text}`} ref={inSightWithPrompt}>
      {isAstray && <p>{texts.astray}</p>}
      {missed && <p>{texts.failed(deadEnd ? null : texts.fact(missed.fact))}</p>}
      {deadEnd && <Prose text={[deadEnd.text]} />}
      <button type="button" className="primary" onClick={() => void goTo(place)}>
        {texts.startAgain}
      </button>
    </div>
  );
}

function NotBegun({ place, isInterrupted }: Pick<Props, 'place'> & { readonly isInterrupted: boolean }) {
  const { learn, classTexts } = useWords();
  const isSolved = useValue(work, (all) => place.seed !== null && workAt(all, place).solved !== undefined);
  if (isSolved) return <p>{classTexts.student.solvedBefore}</p>;
  return isInterrupted ? <p>{learn.reloaded}</p> : <p className="muted">{learn.still}</p>;
}

export function Goal(props: Props) {
  const { located, challenge, place } = props;
  const { isReached, phase, isOpen } = props.stepState;
  const texts = useWords().learn;
  const { goal } = challenge;
  const acted = useFirstAct();
  const seen = useLook({ kind: 'facts', facts: goal.map(({ fact }) => fact) });
  const holds = goal.map((_, i) => seen?.facts[i]?.holds ?? false);
  const isSeen = seen !== null;
  // Before the fault, the goal of a repair holds, too.
  const start = useRange(located, place)?.end;
  const actions = useStore(({ strip }) => strip.actions);
  const isAstray = start !== undefined && !leadsTo(start, actions);
  const isAll = isSeen && seen.at >= (start?.from ?? Infinity) && !isAstray && holds.every(Boolean);
  const isPlayed = phase !== 'asked';
  const isInterrupted = useIsInterrupted(place, acted && !isReached && !isPlayed);
  const isRest = isSeen && goal.every(({ fact }, i) => holds[i] || isGuard(fact));
  const isAllGuards = goal.every(({ fact }) => isGuard(fact));
  // Before the browser paints, so that no praise stands beside an open goal.
  useLayoutEffect(() => {
    if (isSeen && isOpen === isAll) updateStepState(place, { isOpen: !isAll });
  }, [isSeen, isAll, isOpen, place]);
  useEffect(() => {
    if (isPlayed) return; // the student did not do it
    if (acted && isAll && !isReached) {
      updateStepState(place, { isReached: true });
      done(place);
    }
    if (!acted && isReached) updateStepState(place, { isReached: false }); // the task has begun again
  }, [acted, isAll, isReached, isPlayed, place]);
  return (
    <>
      <section className="goal" aria-label={texts.goal}>
        <h3>{texts.goal}</h3>
        <ul>
          {goal.map(
            ({ fact }, i) =>
              (isAllGuards ||
                !isGuard(fact) ||
                (!holds[i] && (isRest || (isSeen && counts(fact, 'deleted'))))) && (
                <li key={i} data-holds={holds[i]}>
                  {texts.fact(fact)}
                  {isSeen &&
                    !holds[i] &&
                    counts(fact, 'lost', 'at-risk') &&
                    ` ${texts.now(seen.facts[i]?.number ?? 0)}`}{' '}
                  {isSeen && <span className="unseen">{holds[i] ? texts.holds : texts.notYet}</span>}
                </li>
              ),
          )}
        </ul>
        {!acted && !isReached && !isPlayed && <NotBegun place={place} isInterrupted={isInterrupted} />}
      </section>
      {acted && !isReached && !isPlayed && <Failure {...props} isAstray={isAstray} />}
    </>
  );
}
