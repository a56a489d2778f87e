// The built-in lessons as finds of the command field.
import type { Language } from '../../../runs/languages.ts';
import type { Find } from '../../../search/finds.ts';
import { plainText } from '../../format/markdown.ts';
import { loadLessons, loadedLesson } from '../../lazyLessons.ts';
import { lessonNames } from '../../../runs/scenarios/lessonOrder.ts';
import { stepsDone } from '../../places.ts';
import { versionsOf } from '../../versions.ts';
import { lessonProgress } from '../student/progress.ts';
import { openLessonEntry } from './lessonLinks.tsx';

const openLessonNamed = (name: string): void =>
  openLessonEntry({ name, steps: stepsDone(versionsOf(name), lessonProgress()[name] ?? 0) });

/** Loads the lessons in these languages, the page's first, and returns them with the way to open one. */
export async function loadLessonFinds(languages: readonly Language[]) {
  await Promise.all(languages.map(loadLessons));
  const finds = lessonNames.map((name): Find => {
    const lessons = languages.map((language) => loadedLesson(language, name));
    return {
      target: { kind: 'lesson', name },
      titles: lessons.map(({ title }) => plainText(title)),
      synonyms: [name],
      text: lessons.map(({ summary }) => plainText(summary)).join(' '),
    };
  });
  return { finds, open: openLessonNamed };
}
