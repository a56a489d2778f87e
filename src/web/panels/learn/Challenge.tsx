// The body of a step that is a task: its text and goal, and the buttons and terminal with which the student
// solves it.
import { useMemo, useRef } from 'react';
import { isClientName } from '../../../engine/names';
import type { Challenge as Wanted } from '../../../lessons/lesson';
import { actionsOf, buttonsOf, hasTerminal } from '../../../lessons/play/solution';
import { useWords } from '../../ui/words';
import { isCommand } from '../terminal/screens';
import type { Input } from '../terminal/TerminalScreen';
import { Brief } from './Brief';
import { Buttons } from './Buttons';
import { Goal, Result } from './Goal';
import type { StepProps } from './lessons';
import { Pane } from './Pane';
import type { WrapCode } from './Prose';
import { Solution } from './Solution';
import { stepStateAt } from './stepState';
import { StepTerminal } from './StepTerminal';
import { Traffic } from './Traffic';
import { useGoal } from './useGoal';

/** Whether a code span is one command line with arguments. A bare command name does not count. */
const isLine = (code: string): boolean =>
  /^\S+ .+$/.test(code) && (isCommand(code) || /^(?:redis|valkey)-(?:cli|server) /.test(code));

/**
 * Returns `wrap`, which turns a command in a hint or the solution into a button that fills the terminal's
 * `input`.
 */
function useInsert() {
  const texts = useWords().learn;
  const input = useRef<Input>(null);
  const wrap: WrapCode = (line, code) =>
    isLine(line) ? (
      <button
        type="button"
        className="soft insert"
        title={texts.insert}
        aria-label={`${texts.insert}: ${line}`}
        onClick={() => input.current?.fill(line)}
      >
        {code}
      </button>
    ) : (
      code
    );
  return { input, wrap };
}

/**
 * Returns the server that the task's terminal addresses at first: the one that the student examined in the
 * previous step of a case, or the one that the whole goal is about.
 */
function firstTargetOf({ goal }: Wanted, place: StepProps['place']): string | undefined {
  const [subject, secondSubject] = new Set(
    goal.map(({ text }) => text.split(' ')[0]).filter((word) => word !== 'acknowledged'),
  );
  return stepStateAt({ ...place, step: place.step - 1 }).server ?? (secondSubject ? undefined : subject);
}

export function Challenge({ challenge, ...props }: StepProps & { readonly challenge: Wanted }) {
  const { located, place, state } = props;
  const subject = firstTargetOf(challenge, place);
  const { part, step } = located;
  const { buttons, isTyped, follows } = useMemo(
    () => ({
      buttons: buttonsOf(part, step),
      isTyped: hasTerminal(part, step),
      follows: actionsOf(part, challenge.solution).some(
        (one) => one.type === 'command' && isClientName(one.id),
      ),
    }),
    [part, step, challenge],
  );
  const { input, wrap } = useInsert();
  const status = useGoal(props, challenge);
  const goal = <Goal {...props} status={status} />;
  const result = <Result {...props} status={status} />;
  const solution = state.isSolutionShown && (
    <Solution {...{ located, place }} wrap={state.phase === 'asked' ? wrap : undefined} />
  );
  if (state.phase !== 'asked')
    return (
      <>
        {result}
        {goal}
        <Pane>{solution}</Pane>
      </>
    );
  return (
    <>
      {state.isReached || status.failure ? (
        <Pane>
          {result}
          {!status.failure && goal}
        </Pane>
      ) : (
        <Brief {...props} text={[...step.text, ...step.because]} {...{ goal, solution, wrap }} />
      )}
      <Traffic {...props} />
      <Buttons buttons={buttons} />
      {isTyped && (
        <StepTerminal
          chips={state.tab === 'solution' ? undefined : step.chips}
          follows={follows}
          subject={subject}
          input={input}
        />
      )}
    </>
  );
}
