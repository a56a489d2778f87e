// The table of contents: the lessons in their groups, how long each takes, and how far one has got.
import type { MouseEvent } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import { parseBlocks, plainText } from '../../../lessons/markdown';
import { stepsDone, storedStep } from '../../../lessons/places';
import { grouped } from '../../../lessons/order';
import { puzzleOf } from '../../../lessons/puzzle';
import type { Done } from '../../../lessons/places';
import { parseQuery } from '../../../runs/share/query';
import { useDialogs } from '../../ui/dialogs';
import { useOpenDrawer } from '../../ui/openDrawer';
import { goTo, placeNow } from './moves';
import { firstOf } from './Next';
import { render } from './Prose';
import { useProgress } from './progress';
import { useWords } from '../../ui/words';
import { builtInLessons, versionsOf } from '../../../lessons/known';

interface EntryProps {
  readonly id: string;
  readonly lesson: Lesson;
  readonly progress: Done;
  /** The first lesson that is not done. Only that one has its summary. */
  readonly isNext: boolean;
}

function Entry({ id, lesson, progress, isNext }: EntryProps) {
  const texts = useWords().learn;
  const versions = versionsOf(id);
  const steps = stepsDone(versions, progress);
  const [done, all] = [steps.filter(Boolean).length, steps.length];
  const step = steps.indexOf(false) + 1 || 1;
  const puzzle = puzzleOf(lesson);
  const length = puzzle ? texts.puzzle.length(puzzle.best.length) : texts.minutes(lesson.minutes);
  const open = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // a tab of its own
    event.preventDefault();
    void goTo({ ...firstOf(id, placeNow()?.seed ?? null), step });
  };
  return (
    <li data-done={done >= all}>
      <a href={`?lesson=${id}${step > 1 ? `&step=${storedStep(versions, step)}` : ''}`} onClick={open}>
        {plainText(lesson.title)}
      </a>
      <span className="muted">{done >= all ? `✓ ${texts.finished}` : length}</span>
      {isNext && <div className="prose">{render(parseBlocks([lesson.summary], lesson))}</div>}
      {done > 0 && done < all && <p className="muted">{texts.halfway(done, all)}</p>}
    </li>
  );
}

export function Contents() {
  useOpenDrawer();
  const texts = useWords().learn;
  const lessons = builtInLessons(useWords().language);
  const progress = useProgress();
  const dialogs = useDialogs();
  const { lesson: asked } = parseQuery(location.search);
  const isUnknown = asked !== null && asked !== '' && !lessons.has(asked);
  const all = [...lessons].map(([name, lesson]) => ({ name, lesson, done: progress[name] ?? 0 }));
  const next = all.find(({ name, done }) => stepsDone(versionsOf(name), done).includes(false));
  return (
    <>
      {isUnknown ? (
        <p className="refused" role="alert">
          {texts.noLesson(asked)}
        </p>
      ) : (
        <p className="muted">{texts.lead}</p>
      )}
      <div className="lessons">
        {grouped(all).map(({ group, entries }) => (
          <section key={group}>
            <h3>{texts.groups[group]}</h3>
            <ol>
              {entries.map(({ name, lesson, done }) => (
                <Entry key={name} id={name} lesson={lesson} progress={done} isNext={name === next?.name} />
              ))}
            </ol>
          </section>
        ))}
      </div>
      <button type="button" className="quiet" onClick={() => dialogs.open('class')}>
        {texts.forTeachers}
      </button>
    </>
  );
}
