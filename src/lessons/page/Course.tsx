// The root of the page in lesson mode. It shows a lesson, and handles its keyboard
// shortcuts. Present uses the same page, scaled up.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { isRefusal } from '../../runs/share/refusal.ts';
import { prerenderedTourStep } from '../../web/firstScreen/handover.ts';
import { controls, useStore } from '../../web/store/index.ts';
import { useDialogs } from '../../web/ui/dialogs/dialogs.tsx';
import { toggleFullScreen } from '../../web/ui/browser/fullScreen.ts';
import { isShortcutAllowed } from '../../web/ui/keyboard/shortcuts.ts';
import { useWords } from '../../web/ui/words.tsx';
import { PresentKeys } from '../../web/ui/keyboard/PresentKeys.tsx';
import { hasActed } from '../../web/panels/time/hasActed.ts';
import { lazyComponent } from '../../web/ui/loading/lazyComponent.tsx';
import { LessonPage } from './step/LessonPage.tsx';
import { locatedStepsOf } from './navigation/lessons.ts';
import { currentLessonPlace } from './navigation/navigation.ts';
import { startFollowingPresentMode } from './student/presentation.ts';
import { startStoringSolvedRuns } from './student/solvedRun.ts';
import { stepStateAt } from './navigation/stepState.ts';
import { useReplacePrerenderedStep } from './tour/useReplacePrerenderedStep.ts';
import { useLesson } from './navigation/useLesson.ts';

const LevelPage = lazyComponent(() => import('./level/LevelPage.tsx').then((module) => module.LevelPage));

startStoringSolvedRuns(); // also while a task is open in the playground
startFollowingPresentMode();

/**
 * Whether Space should toggle playback: only while a step plays or after the student has acted, and not when
 * a control has the focus.
 */
function canPause({ target }: KeyboardEvent): boolean {
  const place = currentLessonPlace();
  if (!place || (target instanceof Element && target.closest('button, a, input'))) return false;
  return stepStateAt(place).phase === 'playing' || hasActed(useStore.getState());
}

/** Installs the page's shortcuts: Space, p, f and ?. */
function usePageKeys(): void {
  const dialogs = useDialogs();
  useEffect(() => {
    const shortcuts: Readonly<Record<string, () => void>> = {
      p: () => controls.setPresenting(true),
      f: toggleFullScreen,
      '?': () => dialogs.open('keys'),
    };
    const onKey = (event: KeyboardEvent) => {
      const handler = event.key === ' ' && canPause(event) ? controls.togglePlay : shortcuts[event.key];
      if (!handler || !isShortcutAllowed(event)) return;
      event.preventDefault();
      handler();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [dialogs]);
}

/**
 * Shows the open lesson. `menu` has the entries that it shares with the playground's
 * menu.
 */
export function Course({ menu }: { readonly menu: ReactNode }) {
  const { labels } = useWords();
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const lesson = useLesson(place)?.lesson;
  const isPresenting = useStore(({ presenting }) => presenting);
  usePageKeys();
  useReplacePrerenderedStep(lesson ? place : null);
  const isLevel = place && lesson && !isRefusal(lesson) && locatedStepsOf(lesson)[place.step - 1]?.step.level;
  const Page = isLevel ? LevelPage : LessonPage;
  return (
    <>
      {place && lesson && !isRefusal(lesson) ? (
        <Page lesson={lesson} place={place} menu={menu} />
      ) : (
        !prerenderedTourStep() && <p className="course-waiting">{labels.page.loading}</p>
      )}
      {isPresenting && <PresentKeys />}
    </>
  );
}
