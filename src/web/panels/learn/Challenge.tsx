// A task: its goal, its tools, hints when they are asked for, and one way to get there.
import { useMemo, useRef } from 'react';
import type { ReactNode } from 'react';
import { isClientName } from '../../../engine/names';
import type { Challenge as Wanted } from '../../../lessons/lesson';
import { actionsOf, buttonsOf } from '../../../lessons/solution';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useWords } from '../../ui/words';
import { isCommand } from '../terminal/screens';
import type { Input } from '../terminal/TerminalScreen';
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

/** One line with arguments. The name of a command alone is only mentioned. */
const isLine = (code: string): boolean =>
  /^\S+ .+$/.test(code) && (isCommand(code) || /^(?:redis|valkey)-(?:cli|server) /.test(code));

/** A command in it is a button that fills the terminal's input. */
function Hint({ text, insert }: { readonly text: string; readonly insert: (line: string) => void }) {
  const texts = useWords().learn;
  const asButton = (line: string, code: ReactNode): ReactNode =>
    isLine(line) ? (
      <button
        type="button"
        className="soft insert"
        title={texts.insert}
        aria-label={`${texts.insert}: ${line}`}
        onClick={() => insert(line)}
      >
        {code}
        <span aria-hidden="true">{'\u00A0↑'}</span>
      </button>
    ) : (
      code
    );
  return (
    <div ref={inSight}>
      <Prose text={[text]} wrap={asButton} />
    </div>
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
  const input = useRef<Input>(null);
  const pressed = buttons.length > 0 && <Buttons actions={buttons} />;
  return (
    <>
      <Goal {...props} />
      {!isTypedFirst && pressed}
      <StepTerminal
        chips={located.step.chips}
        follows={follows}
        subject={other ? undefined : subject}
        isSolved={stepState.isReached}
        input={input}
      />
      {isTypedFirst && pressed}
      <div className="hints" aria-live="polite">
        {challenge.hints.slice(0, stepState.hints).map((hint) => (
          <Hint key={hint} text={hint} insert={(line) => input.current?.fill(line)} />
        ))}
        {stepState.isShown && <Solution {...props} />}
      </div>
      {!stepState.isReached && <Help {...props} />}
    </>
  );
}
