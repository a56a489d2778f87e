// A task: its goal, its tools, hints when they are asked for, and one way to get there.
import { useMemo } from 'react';
import { isClientName } from '../../../engine/names';
import type { Challenge as Wanted } from '../../../lessons/lesson';
import { actionsOf, buttonsOf } from '../../../lessons/solution';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useWords } from '../../ui/words';
import { hasActed } from '../time/acted';
import { Buttons } from './Buttons';
import { Goal } from './Goal';
import { inSight } from './inSight';
import type { LocatedStep } from './lessons';
import { playSolution, showSolution } from './moves';
import { Prose } from './Prose';
import { Solution } from './Solution';
import { updateStepState } from './stepState';
import type { StepState } from './stepState';
import { StepTerminal } from './StepTerminal';

interface Props {
  readonly located: LocatedStep;
  readonly challenge: Wanted;
  readonly place: LessonPlace;
  readonly stepState: StepState;
}

/** One button, so that the focus stays: a hint, then the solution, then the solution played. */
function Help({ challenge, place, stepState: { hints, isShown } }: Omit<Props, 'located'>) {
  const texts = useWords().learn;
  const acted = useStore(hasActed);
  const isMore = hints < challenge.hints.length;
  const help = (): void => {
    if (isMore) updateStepState(place, { hints: hints + 1 });
    else void (isShown ? playSolution : showSolution)(place);
  };
  return (
    <button type="button" className="soft" onClick={help}>
      {isMore ? texts.hint : isShown ? texts.playSolution : acted ? texts.restartAndShow : texts.showOneWay}
    </button>
  );
}

export function Challenge(props: Props) {
  const { located, challenge, stepState } = props;
  const { part } = located;
  const { buttons, follows } = useMemo(
    () => ({
      buttons: buttonsOf(part, challenge),
      follows: actionsOf(part, challenge.solution).some(
        (one) => one.type === 'command' && isClientName(one.id),
      ),
    }),
    [part, challenge],
  );
  // On a phone, many buttons would push the prompt out of sight.
  const isTypedFirst = buttons.length > 2 && actionsOf(part, challenge.solution)[0]?.type === 'command';
  const [subject, other] = new Set(
    challenge.goal.map(({ text }) => text.split(' ')[0]).filter((word) => word !== 'acknowledged'),
  );
  const pressed = buttons.length > 0 && <Buttons actions={buttons} />;
  return (
    <>
      <Goal {...props} />
      {!isTypedFirst && pressed}
      <StepTerminal follows={follows} subject={other ? undefined : subject} isSolved={stepState.isReached} />
      {isTypedFirst && pressed}
      <div className="hints" aria-live="polite">
        {challenge.hints.slice(0, stepState.hints).map((hint) => (
          <div key={hint} ref={inSight}>
            <Prose text={[hint]} />
          </div>
        ))}
        {stepState.isShown && <Solution {...props} />}
      </div>
      {!stepState.isReached && <Help {...props} />}
    </>
  );
}
