// An ARIA live region that reads new chapters of the story, and the cost of a fault, to screen readers.
// Announcements are throttled.
import { useEffect, useRef } from 'react';
import { isAllServed } from '../../story/state/run.ts';
import type { Chapter } from '../../story/chapters/index.ts';
import { chapterText } from '../../story/chapters/text.ts';
import { sentenceOf } from '../../story/sentence/index.ts';
import { situationOf } from '../../story/situations/index.ts';
import { useChapters, useUpcomingSteps } from '../panels/story/useChapters.ts';
import { useHeadlineInput } from '../panels/story/useHeadlineInput.ts';
import { useStore } from '../store/index.ts';
import { useLessonStepDisplay } from '../store/stage/lessonStepDisplay.ts';
import { useCatchingUp } from '../ui/run/useCatchingUp.ts';
import { useWords } from '../ui/words.tsx';

/** Whether announcements are off, because they would give away the answer to a lesson's question. */
function isLessonHidingStory(): boolean {
  const { isAsking, isStoryHidden } = useLessonStepDisplay.getState();
  return isAsking || isStoryHidden;
}

/**
 * Returns the headline of a completed recovery, with its outage and lost writes. Returns '' at any other
 * time.
 */
function useRecoverySummary(): string {
  const known = useHeadlineInput();
  const words = useWords();
  if (!known || !isAllServed(known)) return '';
  const { phase, tone } = situationOf(known);
  if (phase !== 'outcome' || tone !== 'agreed') return '';
  const { headline, line } = sentenceOf(known, words, { mode: 'playground' });
  return `${headline}. ${line}`.replace(/[. ]+$/, '');
}

/** Removes the numbers from a text, so that a growing count is not announced as a new result. */
const withoutNumbers = (text: string): string => text.replaceAll(/\b\d[\d.,]*/g, '');

const ANNOUNCE_INTERVAL_MS = 2500;
const MAX_ANNOUNCED_CHAPTERS = 3;

export function Announcer() {
  const run = useStore((state) => state.run?.number);
  const words = useWords();
  const texts = words.chapters;
  const chapters = useChapters();
  const obstacle = useUpcomingSteps(chapters)?.never;
  const isCatchingUp = useCatchingUp();
  const result = useRecoverySummary();
  const region = useRef<HTMLDivElement>(null);
  const announced = useRef<{ chapters: readonly Chapter[]; result: string; lastAt: number; timer: number }>({
    chapters: [],
    result: '',
    lastAt: 0,
    timer: 0,
  });
  const obstacleTitle = obstacle ? texts.never[obstacle.why](obstacle).title : '';
  useEffect(() => {
    announced.current.chapters = [];
    announced.current.result = '';
    region.current?.replaceChildren();
  }, [run]);
  useEffect(() => {
    if (isCatchingUp) return;
    const state = announced.current;
    const isRewound = chapters.length < state.chapters.length;
    if (isRewound) region.current?.replaceChildren();
    const announce = (): void => {
      const announcedKeys = new Set(state.chapters.map(({ key }) => key));
      const newChapters = chapters.filter(
        ({ key, summary }) => !announcedKeys.has(key) && summary.type !== 'did',
      );
      state.chapters = chapters;
      const titles = newChapters
        .slice(-MAX_ANNOUNCED_CHAPTERS)
        .map((chapter) => chapterText(chapter, words).title);
      const newResult = withoutNumbers(result) === state.result ? '' : result;
      state.result = withoutNumbers(result);
      const sentences = [...titles.filter((title) => !newResult.startsWith(title)), obstacleTitle, newResult];
      const text = sentences.filter((sentence) => sentence !== '').join('. ');
      if (!region.current || text === '' || isLessonHidingStory()) return;
      state.lastAt = performance.now();
      region.current.textContent = `${text}.`;
    };
    clearTimeout(state.timer);
    state.timer = window.setTimeout(
      announce,
      Math.max(0, state.lastAt + ANNOUNCE_INTERVAL_MS - performance.now()),
    );
    return () => clearTimeout(state.timer);
  }, [chapters, words, obstacleTitle, result, isCatchingUp]);
  return <div ref={region} className="unseen announcer" role="status" aria-live="polite" />;
}
