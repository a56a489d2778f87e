// The goal and the result of a task that the student continues in the playground.
import type { Challenge } from '../../lesson.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { GoalChecklist, AttemptResult, EarlierAttempt } from './GoalChecklist.tsx';
import { useGoalStatus } from './useGoalStatus.ts';

export function TaskStatus({ challenge, ...props }: StepProps & { readonly challenge: Challenge }) {
  const status = useGoalStatus(props, challenge);
  return (
    <aside className="task">
      <EarlierAttempt {...props} status={status} />
      <GoalChecklist status={status} />
      <AttemptResult {...props} status={status} />
    </aside>
  );
}
