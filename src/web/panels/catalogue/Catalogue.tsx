// The catalogue: the one dialog that leads to every scenario, lesson and puzzle. It also has the choice of
// version, and links for teachers and to the written pages.
import { useEffect } from 'react';
import { plainText } from '../../../lessons/format/markdown.ts';
import { grouped } from '../../../runs/scenarios/lessonOrder.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import { defaultPanelOf, useStore } from '../../store/index.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { SiteLinks } from '../../ui/controls/SiteLinks.tsx';
import { useDialogs } from '../../ui/dialogs/dialogs.tsx';
import type { DialogName } from '../../ui/dialogs/dialogs.tsx';
import { useWords } from '../../ui/words.tsx';
import {
  LessonEntryLink,
  LessonItem,
  openLessonEntry,
  useLessonEntries,
} from '../../../lessons/page/navigation/lessonLinks.tsx';
import type { LessonWithProgress } from '../../../lessons/page/navigation/lessonLinks.tsx';
import { VersionChoice } from '../worlds/VersionChoice.tsx';
import { openDesigns } from '../worlds/openDesigns.ts';
import { ScenarioButton, TopicCards } from './TopicCards.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './catalogue.css?inline';

addStyles(styles);

interface LessonsProps {
  readonly lessons: readonly LessonWithProgress[];
}

/** Closes the dialog natively, which returns the focus to the button that opened it. */
const closeCatalogue = (): void => document.querySelector<HTMLDialogElement>('dialog.worlds')?.close();

/**
 * Handles a presenter's clicker while the catalogue covers a lesson. The forward key opens the lesson `next`,
 * and the back key returns to the open lesson.
 */
function useLessonClicker(next: LessonWithProgress | undefined): void {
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
  }, [isOn, next]);
}

/**
 * A button that replaces the catalogue with another dialog. When that dialog closes, the focus returns to the
 * button that opened the catalogue.
 */
function DialogButton(props: {
  readonly name: DialogName;
  readonly label: string;
  readonly isLink?: boolean;
}) {
  const { open } = useDialogs();
  const onClick = () => {
    closeCatalogue();
    open(props.name);
  };
  return (
    <button type="button" className={props.isLink ? 'link' : undefined} onClick={onClick}>
      {props.label}
    </button>
  );
}

/**
 * The row of start buttons at the top of the catalogue. The primary button opens the student's next lesson,
 * or else the tour.
 */
function StartRow({ lessons, next }: LessonsProps & { readonly next: LessonWithProgress | undefined }) {
  const { topics, scenarios, slotless } = useWords();
  const learn = learnTextsOf(useWords());
  const tour = lessons.find(({ lesson }) => lesson.isTour);
  const upNext = next !== tour && next;
  return (
    <div className="control-row catalogue-start">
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
      <ScenarioButton name="grow">{scenarios.grow.title}</ScenarioButton>
      <button
        type="button"
        onClick={() => {
          openDesigns();
          closeCatalogue();
        }}
      >
        {topics.designs}
      </button>
      <DialogButton name="form" label={`${slotless.labels.own} …`} />
      <VersionChoice />
    </div>
  );
}

function CourseOrder({ lessons, isOpen }: LessonsProps & { readonly isOpen: boolean }) {
  const { topics } = useWords();
  const learn = learnTextsOf(useWords());
  return (
    <details className="course-order" open={isOpen}>
      <summary>{topics.course}</summary>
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
    </details>
  );
}

export function CatalogueDialog() {
  const { topics } = useWords();
  const learn = learnTextsOf(useWords());
  const isPresenting = useStore(({ presenting }) => presenting);
  const lessons = useLessonEntries();
  const { lesson: requested } = parseQuery(location.search);
  // Suggest the first unfinished lesson, starting from the one in the URL, or else from the last one that was
  // begun. Present stores no progress, so there it starts after the lesson in the URL.
  const startIndex = lessons.findLastIndex(({ name, steps }) =>
    requested ? name === requested : steps.includes(true),
  );
  const firstIndex = isPresenting && requested ? startIndex + 1 : Math.max(0, startIndex);
  const next = [...lessons.slice(firstIndex), ...lessons].find(({ steps }) => steps.includes(false));
  useLessonClicker(next);
  useEffect(() => {
    addEventListener('popstate', closeCatalogue); // it would hide the page that Back leads to
    return () => removeEventListener('popstate', closeCatalogue);
  }, []);
  return (
    <ModalDialog title={topics.title} className="worlds">
      <div className="catalogue">
        {requested && startIndex < 0 && (
          <p className="refused" role="alert">
            {learn.noLesson(requested)}
          </p>
        )}
        <StartRow lessons={lessons} next={next} />
        <TopicCards lessons={lessons} />
        <div className="catalogue-foot">
          <CourseOrder lessons={lessons} isOpen={Boolean(requested) || startIndex >= 0} />
          <ul className="site-links">
            <li>
              <DialogButton name="class" label={learn.forTeachers} isLink />
            </li>
            {!isPresenting && <SiteLinks />}
          </ul>
        </div>
      </div>
    </ModalDialog>
  );
}
