// The list of lessons in docs/class.md. Source: the built-in lessons, in the order of the course.
import type { Catalogue } from '../../src/i18n/index.ts';
import { builtInLessons } from '../../src/lessons/builtIn.ts';
import { grouped } from '../../src/runs/scenarios/lessonOrder.ts';
import { playgroundPath } from '../../src/runs/urls/sitePaths.ts';
import { table } from './markdown.ts';
import { learnTextsOf } from '../../src/i18n/lazy/learn.ts';

/** `page` is the playground's file, from the page of the manual. */
export function course({ language }: Catalogue, head: readonly string[], page: string): string {
  const learn = learnTextsOf({ language });
  const lessons = [...builtInLessons(language)].map(([name, lesson]) => ({ name, lesson }));
  return table(
    head,
    grouped(lessons).flatMap(({ group, entries }) =>
      entries.map(({ name, lesson }, index) => [
        index === 0 ? learn.groups[group] : '',
        `[${lesson.title}](${page}${playgroundPath(language, { lesson: name })})`,
        String(lesson.minutes),
      ]),
    ),
  );
}
