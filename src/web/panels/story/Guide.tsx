// The strip that stays visible whichever panel is open: the latest step of the story, the suggested actions,
// Undo and Start again.
import { useSyncExternalStore } from 'react';
import type { Chapter } from '../../../story/chapters';
import { chapterText } from '../../../story/chapters/text';
import { controls, useStore } from '../../store';
import { focusStage } from '../../ui/focus';
import { useHasRealClients, useIsServed } from '../../ui/runStatus';
import { useWords } from '../../ui/words';
import { actionText, filterUserActions } from '../time/actionText';
import { NextActions } from './NextActions';
import { useChapters, useUpcomingSteps } from './useChapters';

function UndoButtons() {
  const words = useWords();
  const { undo, redo } = useStore((state) => state.branches);
  const hasOwn = useStore(({ branches, strip }) => filterUserActions(branches, strip.actions).length > 0);
  const isServed = useIsServed();
  const buttons = [
    hasOwn && undo && { text: words.time.undo, title: actionText(words, undo.action), press: controls.undo },
    redo && { text: words.time.redo, title: actionText(words, redo.action), press: controls.redo },
    hasOwn && { text: words.time.restart, title: words.time.restartHelp, press: controls.startOver },
  ].filter((button) => button !== false && button !== null);
  if (isServed || buttons.length === 0) return null;
  return (
    <div className="guide-undo">
      {buttons.map(({ text, title, press }) => (
        <button
          key={text}
          type="button"
          className="quiet"
          title={title}
          onClick={() => {
            press();
            focusStage();
          }}
        >
          {text}
        </button>
      ))}
    </div>
  );
}

function LatestStep({ chapter }: { readonly chapter: Chapter | undefined }) {
  const words = useWords();
  return chapter && <p className="guide-step">{chapterText(chapter, words).title}</p>;
}

/**
 * Renders the suggested actions and the undo buttons. With `hasStep` it also shows the latest step, for when
 * the Story panel is hidden.
 */
export function Guide({ hasStep = false }: { readonly hasStep?: boolean }) {
  const { gestures, menus } = useWords();
  const chapters = useChapters();
  const coming = useUpcomingSteps(chapters);
  return (
    <section className="guide" aria-label={menus.guide}>
      {hasStep && <LatestStep chapter={chapters.at(-1)} />}
      <div className="guide-buttons">
        <div className="next-steps" role="group" aria-label={gestures.nextSteps} tabIndex={-1}>
          {coming && <NextActions chapters={chapters} coming={coming} />}
        </div>
        <UndoButtons />
      </div>
    </section>
  );
}

const PHONE_QUERY = '(max-width: 560px)';

function onResize(listener: () => void): () => void {
  const list = matchMedia(PHONE_QUERY);
  list.addEventListener('change', listener);
  return () => list.removeEventListener('change', listener);
}

/**
 * Whether the guide must move to the end of the story. That is so on a phone while real programs are
 * connected, because their counters take its place.
 */
export function useIsGuideDisplaced(): boolean {
  const isPhone = useSyncExternalStore(onResize, () => matchMedia(PHONE_QUERY).matches);
  return useHasRealClients() && isPhone;
}
