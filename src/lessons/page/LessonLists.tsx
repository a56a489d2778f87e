// The lessons' parts of the catalogue: the buttons that start one, those of a topic, and the whole course.
import { useEffect } from 'react';
import { learnTextsOf } from '../../i18n/lazy/learn.ts';
import { SHOP, grouped } from '../../runs/scenarios/lessonOrder.ts';
import type { Topic } from '../../runs/scenarios/topics.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import { defaultPanelOf, useStore } from '../../web/store/index.ts';
import { useWords } from '../../web/ui/words.tsx';
import { plainText } from '../format/markdown.ts';
import { LessonEntryLink, LessonItem, openLessonEntry, useLessonEntries } from './navigation/lessonLinks.tsx';
import type { LessonWithProgress } from './navigation/lessonLinks.tsx';
import { Fold } from '../../web/ui/controls/Fold.tsx';

/** Returns the lessons, the name in the URL, and the index of that lesson, or else of the last one that was begun. */
function useCourse() {
  const lessons = useLessonEntries();
  const { lesson: requested } = parseQuery(location.search);
  const current = lessons.findLastIndex(({ name, steps }) =>
    requested ? name === requested : steps.includes(true),
  );
  return { lessons, requested, current };
}

/**
 * Handles a presenter's clicker while the catalogue covers a lesson. The forward key opens the lesson `next`,
 * and the back key returns to the open lesson.
 */
function useLessonClicker(next: LessonWithProgress | undefined, closeCatalogue: () => void): void {
  const isOn = useStore(({ presenting, opened }) => presenting && defaultPanelOf(opened?.world) === 'lesson');
  useEffect(() => {
    if (!isOn) return;
    const onKey = (event: KeyboardEvent) => {
      const isForward = event.key === 'PageDown' || event.key === 'ArrowRight';
      if (event.repeat || (!isForward && event.key !== 'PageUp' && event.key !== 'ArrowLeft')) return;
      event.preventDefault();
      event.stopPropagation();
      closeCatalogue();
      if (isForward && next) openLessonEntry(next);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [isOn, next, closeCatalogue]);
}

export function UnknownLesson() {
  const { requested, current } = useCourse();
  const learn = learnTextsOf(useWords());
  if (!requested || current >= 0) return null;
  return (
    <p className="refused" role="alert">
      {learn.noLesson(requested)}
    </p>
  );
}

/** The links to the student's next lesson, the tour and the levels. The first of them is the primary button. */
export function StartLinks({ closeCatalogue }: { readonly closeCatalogue: () => void }) {
  const { topics } = useWords();
  const learn = learnTextsOf(useWords());
  const isPresenting = useStore(({ presenting }) => presenting);
  const { lessons, requested, current } = useCourse();
  // Present stores no progress, so there the search starts after the lesson in the URL.
  const first = isPresenting && requested ? current + 1 : Math.max(0, current);
  const next = [...lessons.slice(first), ...lessons].find(({ steps }) => steps.includes(false));
  useLessonClicker(next, closeCatalogue);
  const tour = lessons.find(({ lesson }) => lesson.isTour);
  const shop = lessons.find(({ name }) => name === SHOP);
  const upNext = next !== tour && next;
  return (
    <>
      {upNext && (
        <LessonEntryLink entry={upNext} className="button primary">
          {learn.upNext(plainText(upNext.lesson.title))}
        </LessonEntryLink>
      )}
      {tour && (
        <LessonEntryLink entry={tour} className={upNext ? 'button' : 'button primary'}>
          {topics.tour}
        </LessonEntryLink>
      )}
      {shop && shop !== upNext && (
        <LessonEntryLink entry={shop} className="button">
          {`${plainText(shop.lesson.title)} · ${learn.game(shop.steps.length)}`}
        </LessonEntryLink>
      )}
    </>
  );
}

const useLessonsOf = (topic: Topic) => useLessonEntries().filter(({ name }) => topic.lessons.includes(name));

export function TopicProgress({ topic }: { readonly topic: Topic }) {
  const lessons = useLessonsOf(topic);
  const done = lessons.filter(({ steps }) => steps.every(Boolean)).length;
  return done > 0 && ` · ✓ ${done}/${lessons.length}`;
}

export function TopicItems({ topic }: { readonly topic: Topic }) {
  return useLessonsOf(topic).map((entry) => <LessonItem key={entry.name} entry={entry} />);
}

export function CourseOrder() {
  const { topics } = useWords();
  const learn = learnTextsOf(useWords());
  const { lessons, requested, current } = useCourse();
  return (
    <Fold className="course-order" open={Boolean(requested) || current >= 0} title={topics.course}>
      <div className="lessons">
        {grouped(lessons).map(({ group, entries }) => (
          <section key={group}>
            <h3>{learn.groups[group]}</h3>
            <ol className="lesson-items">
              {entries.map((entry) => (
                <LessonItem key={entry.name} entry={entry} />
              ))}
            </ol>
          </section>
        ))}
      </div>
    </Fold>
  );
}
