// The body of a step that is a task: its text and goal, and the buttons and terminal with which the student
// solves it.
import { useMemo, useRef } from 'react';
import { isClientName } from '../../../engine/names.ts';
import type { Challenge as Wanted } from '../../lesson.ts';
import { actionsOf, buttonsOf, hasTerminal } from '../../play/solution.ts';
import { useWords } from '../../../web/ui/words.tsx';
import type { TerminalInputHandle } from '../../../web/panels/terminal/TerminalScreen.tsx';
import { TaskTabs } from './TaskTabs.tsx';
import { TaskActionButtons } from './TaskActionButtons.tsx';
import { GoalChecklist, AttemptResult, EarlierAttempt } from './GoalChecklist.tsx';
import type { StepProps } from '../navigation/lessons.ts';
import { ScrollPane } from '../step/ScrollPane.tsx';
import type { WrapCode } from '../step/Prose.tsx';
import { TaskSolution } from './TaskSolution.tsx';
import { stepStateAt } from '../navigation/stepState.ts';
import { LazyStepTerminal, useLessonTools } from '../lazyLessonTools.tsx';
import { StepTrafficSlider } from '../step/StepTrafficSlider.tsx';
import { useGoalStatus } from './useGoalStatus.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from './task.css?inline';

addStyles(styles);

/** Whether a code span is one command line with arguments. A bare command name does not count. */
const isInsertableCommand = (code: string, startsWithRedisCommand: (line: string) => boolean): boolean =>
  /^\S+ .+$/.test(code) && (startsWithRedisCommand(code) || /^(?:redis|valkey)-(?:cli|server) /.test(code));

/**
 * Returns `wrap`, which turns a command in a hint or the solution into a button that fills the terminal's
 * `input`.
 */
function useCommandInsertion() {
  const texts = learnTextsOf(useWords());
  const input = useRef<TerminalInputHandle>(null);
  const tools = useLessonTools();
  const wrap: WrapCode = (line, code) =>
    tools && isInsertableCommand(line, tools.startsWithRedisCommand) ? (
      <button
        type="button"
        className="insert"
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
 * Returns the server that the task's terminal addresses at first: the server that the student examined in the
 * previous step, or else the server that the whole goal is about.
 */
function initialTerminalTarget({ goal }: Wanted, place: StepProps['place']): string | undefined {
  const [subject, secondSubject] = new Set(
    goal.map(({ text }) => text.split(' ')[0]).filter((word) => word !== 'acknowledged'),
  );
  return stepStateAt({ ...place, step: place.step - 1 }).server ?? (secondSubject ? undefined : subject);
}

export function TaskStep({ challenge, ...props }: StepProps & { readonly challenge: Wanted }) {
  const { located, place, state } = props;
  const subject = initialTerminalTarget(challenge, place);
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
  const { input, wrap } = useCommandInsertion();
  const status = useGoalStatus(props, challenge);
  const goal = <GoalChecklist status={status} />;
  const lead = <EarlierAttempt {...props} status={status} />;
  const result = <AttemptResult {...props} status={status} />;
  const solution = state.isSolutionShown && (
    <TaskSolution {...{ located, place }} wrap={state.phase === 'asked' ? wrap : undefined} />
  );
  if (state.phase !== 'asked')
    return (
      <>
        {result}
        {goal}
        <ScrollPane>{solution}</ScrollPane>
      </>
    );
  return (
    <>
      {state.isReached || status.failure ? (
        <ScrollPane>
          {result}
          {!status.failure && goal}
        </ScrollPane>
      ) : (
        <TaskTabs {...props} text={[...step.text, ...step.because]} {...{ lead, goal, solution, wrap }} />
      )}
      <StepTrafficSlider {...props} />
      <TaskActionButtons buttons={buttons} />
      {isTyped && (
        <LazyStepTerminal
          chips={state.tab === 'solution' ? undefined : step.chips}
          follows={follows}
          subject={subject}
          input={input}
        />
      )}
    </>
  );
}
