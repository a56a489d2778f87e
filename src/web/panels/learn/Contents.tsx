// The Learn page: the catalogue, a link to the next unfinished lesson, and the button for teachers.
import { useEffect } from 'react';
import { plainText } from '../../../lessons/format/markdown';
import { parseQuery } from '../../../runs/share/query';
import { controls, defaultPanelOf, useStore } from '../../store';
import { useDialogs } from '../../ui/dialogs';
import { SiteLinks } from '../../ui/SiteLinks';
import { useWords } from '../../ui/words';
import { TopicCatalogue } from './TopicCatalogue';
import { LessonEntryLink, openLessonEntry, useLessonEntries } from './lessonLinks';
import { pushOverlayHistory } from './overlayHistory';
import { leaveLessons } from './navigation';
import { useLessonClickerKeys } from './useLessonClickerKeys';

const focus = (element: HTMLElement | null): void => element?.focus();

function ContentsHeader() {
  const { learn, labels, topics } = useWords();
  const dialogs = useDialogs();
  const isPresenting = useStore(({ presenting }) => presenting);
  const isInStep = useStore(({ opened }) => defaultPanelOf(opened?.world) === 'lesson');
  return (
    <header className="lesson-head">
      {isInStep && (
        <button
          type="button"
          className="quiet lesson-back"
          aria-label={learn.backTo.lesson}
          onClick={controls.showDefaultPanel}
        />
      )}
      <h1 ref={focus} tabIndex={-1}>
        {topics.title}
      </h1>
      <button
        type="button"
        className="quiet present-door"
        onClick={() => controls.setPresenting(!isPresenting)}
      >
        {isPresenting ? labels.page.endPresent : labels.page.present}
      </button>
      <button type="button" className="quiet" onClick={() => dialogs.open('class')}>
        {learn.forTeachers}
      </button>
      <button
        type="button"
        className="quiet"
        aria-label={labels.page.close}
        onClick={() => (isInStep ? void leaveLessons() : controls.showDefaultPanel())}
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
  const lessons = useLessonEntries();
  // Suggest the first unfinished lesson, starting from the one in the URL, or else from the last one that was
  // begun.
  const startIndex = lessons.findLastIndex(({ name, steps }) =>
    requestedLesson ? name === requestedLesson : steps.includes(true),
  );
  const next = [...lessons.slice(Math.max(0, startIndex)), ...lessons].find(({ steps }) =>
    steps.includes(false),
  );
  useEffect(() => pushOverlayHistory(controls.showDefaultPanel), []);
  useLessonClickerKeys(
    isPresenting ? { on: () => next && openLessonEntry(next), back: controls.showDefaultPanel } : null,
  );
  return (
    <main className="lesson-list">
      <ContentsHeader />
      {requestedLesson && lessons.every(({ name }) => name !== requestedLesson) && (
        <p className="refused" role="alert">
          {texts.noLesson(requestedLesson)}
        </p>
      )}
      <TopicCatalogue isInCourse={Boolean(requestedLesson) || startIndex >= 0}>
        {next && !next.lesson.isTour && (
          <LessonEntryLink entry={next}>{texts.upNext(plainText(next.lesson.title))}</LessonEntryLink>
        )}
        <ul className="site-links">{!isPresenting && <SiteLinks />}</ul>
      </TopicCatalogue>
    </main>
  );
}
