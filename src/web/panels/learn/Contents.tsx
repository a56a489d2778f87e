// The table of contents: what each lesson is about, how long it takes, and how far one has got.
import type { MouseEvent } from 'react';
import type { Lesson } from '../../../lessons/lesson';
import { parseBlocks, plainText } from '../../../lessons/markdown';
import { stepsDone, storedStep } from '../../../lessons/places';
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
}

function Entry({ id, lesson, progress }: EntryProps) {
  const texts = useWords().learn;
  const versions = versionsOf(id);
  const steps = stepsDone(versions, progress);
  const [done, all] = [steps.filter(Boolean).length, steps.length];
  const step = steps.indexOf(false) + 1 || 1;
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
      <span className="muted">{done >= all ? `✓ ${texts.finished}` : texts.minutes(lesson.minutes)}</span>
      <div className="prose">{render(parseBlocks([lesson.summary], lesson))}</div>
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
  return (
    <>
      {isUnknown ? (
        <p className="refused" role="alert">
          {texts.noLesson(asked)}
        </p>
      ) : (
        <p className="muted">{texts.lead}</p>
      )}
      <ol className="lessons">
        {[...lessons].map(([id, lesson]) => (
          <Entry key={id} id={id} lesson={lesson} progress={progress[id] ?? 0} />
        ))}
      </ol>
      <button type="button" className="quiet" onClick={() => dialogs.open('class')}>
        {texts.forTeachers}
      </button>
    </>
  );
}
