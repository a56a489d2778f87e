// The buttons for a task's actions that are not typed. A button that is not possible now stays in place with
// aria-disabled, so that it keeps the focus.
import type { TaskButton } from '../../play/solution.ts';
import { applicableAllowedActions } from '../../../offers/available/allowedActions.ts';
import { controls } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { useOfferContext } from '../../../web/panels/act/useOfferContext.ts';
import { taskButtonLabel } from './moveText.ts';

export function TaskActionButtons({ buttons }: { readonly buttons: readonly TaskButton[] }) {
  const words = useWords();
  const context = useOfferContext();
  const firstActions = buttons.flatMap(({ actions: [action] }) => (action ? { action, node: null } : []));
  const possibleActions = applicableAllowedActions(firstActions, context).map(({ action }) => action);
  const isOperating = context.servers.some(({ relations }) => relations.operated);
  const isPossible = ({ actions }: TaskButton): boolean =>
    possibleActions.some((action) => action === actions[0]) &&
    !(isOperating && actions.some(({ type }) => type === 'operate'));
  return (
    <div className="lesson-buttons" data-many={buttons.length > 2}>
      {buttons.map((button) => (
        <button
          key={JSON.stringify(button.actions)}
          type="button"
          aria-disabled={!isPossible(button)}
          onClick={() => isPossible(button) && controls.perform(...button.actions)}
        >
          {taskButtonLabel(words, button, context.nodes)}
        </button>
      ))}
    </div>
  );
}
