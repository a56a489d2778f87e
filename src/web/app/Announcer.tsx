// Tells screen readers the new chapters of the story, politely and at most every few seconds.
import { useEffect, useRef } from 'react';
import type { Chapter } from '../../scene/story/chapters';
import { chapterText } from '../../scene/story/chapters/text';
import { useChapters, useComing } from '../panels/story/useChapters';
import { useStore } from '../store';
import { useStepScene } from '../store/stepScene';
import { useCatchingUp } from '../ui/useCatchingUp';
import { useWords } from '../ui/words';

/** A lesson asks what the story would tell. */
function isStepSilent(): boolean {
  const { isAsking, isStoryHidden } = useStepScene.getState();
  return isAsking || isStoryHidden;
}

const EVERY_MS = 2500;
const MOST_AT_ONCE = 3;

export function Announcer() {
  const run = useStore((state) => state.run?.number);
  const words = useWords();
  const texts = words.chapters;
  const chapters = useChapters();
  const never = useComing(chapters)?.never;
  const isCatchingUp = useCatchingUp();
  const region = useRef<HTMLDivElement>(null);
  const announced = useRef<{ before: readonly Chapter[]; said: number; timer: number }>({
    before: [],
    said: 0,
    timer: 0,
  });
  const hindered = never ? texts.never[never.why](never).title : '';
  useEffect(() => {
    announced.current.before = [];
    region.current?.replaceChildren();
  }, [run]);
  useEffect(() => {
    if (isCatchingUp) return;
    const state = announced.current;
    const isRewound = chapters.length < state.before.length;
    if (isRewound) region.current?.replaceChildren();
    const say = (): void => {
      const known = new Set(state.before.map(({ key }) => key));
      const fresh = chapters.filter(({ key, summary }) => !known.has(key) && summary.type !== 'did');
      state.before = chapters;
      const sentences = [
        ...fresh.slice(-MOST_AT_ONCE).map((chapter) => chapterText(chapter, words).title),
        hindered,
      ];
      const text = sentences.filter((sentence) => sentence !== '').join('. ');
      if (!region.current || text === '' || isStepSilent()) return;
      state.said = performance.now();
      region.current.textContent = `${text}.`;
    };
    clearTimeout(state.timer);
    state.timer = window.setTimeout(say, Math.max(0, state.said + EVERY_MS - performance.now()));
    return () => clearTimeout(state.timer);
  }, [chapters, words, hindered, isCatchingUp]);
  return <div ref={region} className="unseen" role="status" aria-live="polite" />;
}
