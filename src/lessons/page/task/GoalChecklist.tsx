// A task's goal as a checklist of facts about the run, and the messages about how attempts have ended.
import { useStore as useZustand } from 'zustand';
import type { Fact } from '../../../engine/index.ts';
import { useStore } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { SuccessBadge } from '../step/SuccessBadge.tsx';
import type { StepProps } from '../navigation/lessons.ts';
import { Prose } from '../step/Prose.tsx';
import type { GoalStatus } from './useGoalStatus.ts';
import { studentWorkStore, workInStep } from '../student/studentWork.ts';
import { classTextsOf } from '../../../i18n/lazy/class.ts';
import { factTextsOf } from '../../../i18n/lazy/facts.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props extends StepProps {
  readonly status: GoalStatus;
}

const isCountOf = (fact: Fact, ...names: readonly string[]): boolean =>
  fact.kind === 'count' && names.includes(fact.count);

/**
 * Whether a fact only rules out wrong repairs, such as "no key was deleted". The checklist shows such a fact
 * only when it fails and the rest of the goal holds. Deleted keys are shown at once.
 */
const isGuardFact = (fact: Fact): boolean =>
  fact.kind === 'count' &&
  fact.than?.number === 0 &&
  isCountOf(fact, 'at-risk', 'deleted', 'cut-off', 'protected', 'manualFailoverStarted', 'restarted');

/** The largest number of things that one can count in the picture. */
const MAX_COUNTED_BY_EYE = 9;

/** Whether an unmet fact shows its present number: a loss, or a goal of many things, such as 600 keys. */
const showsNumber = (fact: Fact): boolean =>
  isCountOf(fact, 'lost', 'at-risk') ||
  (fact.kind === 'count' &&
    (fact.than?.number ?? 0) > MAX_COUNTED_BY_EYE &&
    isCountOf(
      fact,
      'keys',
      'slots',
      'unserved',
      'acknowledged',
      'errors',
      'orders-confirmed',
      'orders-lost',
    ));

/**
 * The message that an attempt has failed or reached the goal. Renders nothing while the attempt is undecided.
 */
export function AttemptResult({
  located,
  status: { failure },
  state: { isReached, isGoalUnmet, phase },
}: Props) {
  const texts = learnTextsOf(useWords());
  const factTexts = factTextsOf(useWords());
  const isPresenting = useStore(({ presenting }) => presenting);
  if (failure) {
    const { missed, deadEnd, isAstray } = failure;
    return (
      <div className="failure" role="alert">
        {isAstray && <p>{texts.astray}</p>}
        {missed && <p>{texts.failed(deadEnd ? null : factTexts.fact(missed))}</p>}
        {deadEnd && <Prose text={[deadEnd.text]} />}
      </div>
    );
  }
  if (!isReached) return null;
  const isWon = phase === 'asked' && !isGoalUnmet;
  const solutionPlayedText = `${texts.played} ${isPresenting ? (located.isLast ? texts.over : '') : texts.repeat}`;
  return (
    <p className={isWon ? 'over won' : 'over'} role="status">
      {isWon && <SuccessBadge />}
      {isWon ? texts.reached : phase === 'asked' ? texts.reachedEarlier : solutionPlayedText}
    </p>
  );
}

/** Says, before a new attempt, that the student has solved this task, or that a reload has restarted it. */
export function EarlierAttempt({ place, status: { hasBegun, isInterrupted } }: Props) {
  const texts = learnTextsOf(useWords());
  const classTexts = classTextsOf(useWords());
  const isPresenting = useStore(({ presenting }) => presenting);
  const wasSolved = useZustand(studentWorkStore, (all) => workInStep(all, place).solved !== undefined);
  if (hasBegun) return null;
  if (!wasSolved || isPresenting) return isInterrupted && <p className="muted">{texts.reloaded}</p>;
  return (
    <p className="over">
      <span aria-hidden="true">✓ </span>
      {place.seed === null ? texts.solvedBefore : classTexts.student.solvedBefore}
    </p>
  );
}

/** The checklist of a task's goal. Each fact is ticked while it holds. */
export function GoalChecklist({ status: { facts, isSeen } }: Pick<Props, 'status'>) {
  const texts = learnTextsOf(useWords());
  const factTexts = factTextsOf(useWords());
  const onlyGuardsRemain = isSeen && facts.every(({ fact, holds }) => holds || isGuardFact(fact));
  const isAllGuards = facts.every(({ fact }) => isGuardFact(fact));
  const listed = facts.filter(
    ({ fact, holds }) =>
      isAllGuards ||
      !isGuardFact(fact) ||
      (!holds && (onlyGuardsRemain || (isSeen && isCountOf(fact, 'deleted')))),
  );
  return (
    <section className="goal" aria-label={texts.goal} aria-live="off" aria-busy={!isSeen}>
      <ul>
        {listed.map(({ fact, holds, number }, i) => (
          <li key={i} data-holds={holds}>
            {factTexts.fact(fact)}
            {isSeen && !holds && showsNumber(fact) && ` ${texts.now(number ?? 0)}`}{' '}
            {isSeen && <span className="unseen">{holds ? texts.holds : texts.notYet}</span>}
          </li>
        ))}
      </ul>
    </section>
  );
}
