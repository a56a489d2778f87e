// The Learn page: the catalogue, a link to the next unfinished lesson, and the button for teachers.
import { useEffect } from 'react';
import { plainText } from '../../../lessons/format/markdown';
import { parseQuery } from '../../../runs/share/query';
import { controls, homeOf, useStore } from '../../store';
import { useDialogs } from '../../ui/dialogs';
import { SiteLinks } from '../../ui/SiteLinks';
import { useWords } from '../../ui/words';
import { Catalogue } from './Catalogue';
import { LessonLink, openLesson, useLessons } from './lessonLinks';
import { beginDetour } from './detour';
import { leave } from './moves';
import { useClicker } from './useClicker';

const focus = (element: HTMLElement | null): void => element?.focus();

function Head() {
  const { learn, labels, topics } = useWords();
  const dialogs = useDialogs();
  const isPresenting = useStore(({ presenting }) => presenting);
  const isInStep = useStore(({ opened }) => homeOf(opened?.world) === 'lesson');
  return (
    <header className="lesson-head">
      {isInStep && (
        <button
          type="button"
          className="quiet lesson-back"
          aria-label={learn.backTo.lesson}
          onClick={controls.goHome}
        />
      )}
      <h1 ref={focus} tabIndex={-1}>
        {topics.title}
      </h1>
      <button type="button" className="quiet present-door" onClick={() => controls.present(!isPresenting)}>
        {isPresenting ? labels.page.endPresent : labels.page.present}
      </button>
      <button type="button" className="quiet" onClick={() => dialogs.open('class')}>
        {learn.forTeachers}
      </button>
      <button
        type="button"
        className="quiet"
        aria-label={labels.page.close}
        onClick={() => (isInStep ? void leave() : controls.goHome())}
      >
        ✕
      </button>
    </header>
  );
}

export function Contents() {
  const { learn: texts } = useWords();
  const isPresenting = useStore(({ presenting }) => presenting);
  const { lesson: requestedLesson } = parseQuery(location.search);
  const lessons = useLessons();
  // Suggest the first unfinished lesson, starting from the one in the URL, or else from the last one that was
  // begun.
  const startIndex = lessons.findLastIndex(({ name, steps }) =>
    requestedLesson ? name === requestedLesson : steps.includes(true),
  );
  const next = [...lessons.slice(Math.max(0, startIndex)), ...lessons].find(({ steps }) =>
    steps.includes(false),
  );
  useEffect(() => beginDetour(controls.goHome), []);
  useClicker(isPresenting ? { on: () => next && openLesson(next), back: controls.goHome } : null);
  return (
    <main className="lesson-list">
      <Head />
      {requestedLesson && lessons.every(({ name }) => name !== requestedLesson) && (
        <p className="refused" role="alert">
          {texts.noLesson(requestedLesson)}
        </p>
      )}
      <Catalogue isInCourse={Boolean(requestedLesson) || startIndex >= 0}>
        {next && !next.lesson.isTour && (
          <LessonLink entry={next}>{texts.upNext(plainText(next.lesson.title))}</LessonLink>
        )}
        <ul className="site-links">{!isPresenting && <SiteLinks />}</ul>
      </Catalogue>
    </main>
  );
}
