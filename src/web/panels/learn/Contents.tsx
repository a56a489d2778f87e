// The list of lessons as a page: the next one first, then all in their groups, with their minutes and how far one has got.
import { useEffect } from 'react';
import type { MouseEvent, ReactNode } from 'react';
import { builtInLessons } from '../../../lessons/known';
import { versionsOf } from '../../../lessons/versions';
import type { Lesson } from '../../../lessons/lesson';
import { plainText } from '../../../lessons/format/markdown';
import { grouped } from '../../../lessons/order';
import { stepsDone, storedStep } from '../../../lessons/places';
import { puzzleOf } from '../../../lessons/format/puzzle';
import { parseQuery } from '../../../runs/share/query';
import { controls, homeOf, useStore } from '../../store';
import { useDialogs } from '../../ui/dialogs';
import { SiteLinks } from '../../ui/SiteLinks';
import { useWords } from '../../ui/words';
import { beginDetour } from './detour';
import { firstOf, goTo, leave, placeNow } from './moves';
import { useProgress } from './progress';
import { useClicker } from './useClicker';

interface Entry {
  readonly name: string;
  readonly lesson: Lesson;
  /** For each step, whether it is done. */
  readonly steps: readonly boolean[];
}

/** A lecture begins at the beginning, whatever the teacher has tried before. */
const stepOf = ({ steps }: Entry): number =>
  useStore.getState().presenting ? 1 : steps.indexOf(false) + 1 || 1;

const open = (entry: Entry): void =>
  void goTo({ ...firstOf(entry.name, placeNow()?.seed ?? null), step: stepOf(entry) });

function Link({ entry, children }: { readonly entry: Entry; readonly children: ReactNode }) {
  const [{ name }, step] = [entry, stepOf(entry)];
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // a tab of its own
    event.preventDefault();
    open(entry);
  };
  return (
    <a
      href={`?lesson=${name}${step > 1 ? `&step=${storedStep(versionsOf(name), step)}` : ''}`}
      onClick={onClick}
    >
      {children}
    </a>
  );
}

function Length({ lesson, steps }: Entry) {
  const texts = useWords().learn;
  const [done, puzzle] = [steps.filter(Boolean).length, puzzleOf(lesson)];
  const length = puzzle ? texts.puzzle.length(puzzle.best.length) : texts.minutes(lesson.minutes);
  const progress = done < steps.length ? texts.halfway(done, steps.length) : `✓ ${texts.finished}`;
  return <span className="muted">{done > 0 ? progress : length}</span>;
}

const focus = (element: HTMLElement | null): void => element?.focus();

function Head() {
  const { learn, labels } = useWords();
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
        {learn.lessons}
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
  const { learn: texts, language } = useWords();
  const [lessons, progress] = [builtInLessons(language), useProgress()];
  const isPresenting = useStore(({ presenting }) => presenting);
  const { lesson: asked } = parseQuery(location.search);
  const all = [...lessons].map(([name, lesson]) => ({
    name,
    lesson,
    steps: stepsDone(versionsOf(name), progress[name] ?? 0),
  }));
  // The first open one, from the lesson that was left or the last one that was begun.
  const from = all.findLastIndex(({ name, steps }) => (asked ? name === asked : steps.includes(true)));
  const next = [...all.slice(Math.max(0, from)), ...all].find(({ steps }) => steps.includes(false));
  useEffect(() => beginDetour(controls.goHome), []);
  useClicker(isPresenting ? { on: () => next && open(next), back: controls.goHome } : null);
  return (
    <main className="lesson-list">
      <Head />
      {asked && !lessons.has(asked) && (
        <p className="refused" role="alert">
          {texts.noLesson(asked)}
        </p>
      )}
      {next && (
        <Link entry={next}>
          <b>{texts.upNext(plainText(next.lesson.title))}</b> <span>{plainText(next.lesson.summary)}</span>
        </Link>
      )}
      {!isPresenting && (
        <ul className="site-links">
          <SiteLinks />
        </ul>
      )}
      <div className="lessons">
        {grouped(all).map(({ group, entries }) => (
          <section key={group}>
            <h2>{texts.groups[group]}</h2>
            <ol>
              {entries.map((entry) => (
                <li key={entry.name}>
                  <Link entry={entry}>{plainText(entry.lesson.title)}</Link> <Length {...entry} />
                </li>
              ))}
            </ol>
          </section>
        ))}
      </div>
    </main>
  );
}
