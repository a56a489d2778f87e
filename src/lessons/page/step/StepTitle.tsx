// The title of a step: the lesson's own text, or the story's headline while something happens. Its height
// never changes.
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { plainText } from './markup.ts';
import { front, useStore } from '../../../web/store/index.ts';
import { usePublishSubject } from '../../../web/panels/story/subjects.ts';
import { useHeadline } from '../../../web/panels/story/Sentence.tsx';
import { ServerMentions } from '../../../web/panels/story/ServerMentions.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { hidesStory } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { wasNavigatedTo } from '../navigation/navigation.ts';
import { useDebouncedHeadline } from './useDebouncedHeadline.ts';

/** The font scales that are tried in order until a long title fits. */
const TITLE_FONT_SCALES = [1, 0.9, 0.8, 0.72, 0.64];

function useShrinkToFit(heading: RefObject<HTMLElement | null>, text: string): void {
  useLayoutEffect(() => {
    const element = heading.current;
    const box = heading.current?.parentElement;
    if (!element || !box) return;
    const fit = (): void => {
      for (const scale of TITLE_FONT_SCALES) {
        element.style.setProperty('--fit', `${scale}`);
        if (element.offsetHeight <= box.clientHeight) return;
      }
    };
    const observer = new ResizeObserver(fit);
    observer.observe(box);
    fit();
    return () => observer.disconnect();
  }, [heading, text]);
}

export function StepTitle({ located, place, state }: StepProps) {
  const story = useHeadline();
  const isPlaying = useStore(hasActed) || state.phase === 'playing';
  const title = plainText(located.title);
  const isSettled = state.isReached && !hidesStory(located); // its headline no longer follows the run
  const headline = useDebouncedHeadline(story?.headline || title, isPlaying && !isSettled);
  usePublishSubject(front, headline === story?.headline ? story.subject : null);
  const text = located.step.challenge?.puzzle ? title : headline; // a puzzle has its headline beside the picture
  const heading = useRef<HTMLHeadingElement>(null);
  useShrinkToFit(heading, text);
  // A new step moves the focus to its title, for screen readers. In a tour, the only button keeps the focus.
  const step = `${place.id} ${place.step}`;
  const takesFocus = wasNavigatedTo(place) && !located.isTour;
  useEffect(() => {
    if (takesFocus && !document.activeElement?.closest('.lesson-head')) heading.current?.focus();
  }, [step, takesFocus]);
  return (
    <div className="lesson-title">
      <h1 ref={heading} tabIndex={-1} aria-live={located.isTour && 'polite'}>
        {located.isTour ? text : <ServerMentions text={text} />}
      </h1>
    </div>
  );
}
