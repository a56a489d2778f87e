// Which of the stage's controls the page has now.
import { useStore } from '../../store/index.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';

/**
 * Whether the key field, in which commands are typed, is shown. It is hidden beside a pasted verdict, and
 * in a lab without a server.
 */
export const useHasKeyField = (): boolean =>
  useStore(
    ({ verdict, run, nodes }) =>
      !verdict?.isPasted && !(run?.config.lab === true && nodes.every(({ role }) => role === 'sentinel')),
  );

/**
 * Whether the user can choose the view. False while there is no key field, and while the stage shows what
 * only the ring can draw: an audit's verdict, one process's beliefs, or a lesson's hidden fault.
 */
export function useHasViews(): boolean {
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  const needsRing = useStore(({ as, verdict }) => as !== null || verdict !== null);
  return useHasKeyField() && !needsRing && !isStoryHidden;
}
