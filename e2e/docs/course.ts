// The list of lessons in docs/class.md. Source: the built-in lessons, in the order of the course.
import { catalogue } from '../../src/i18n/en';
import { builtInLessons } from '../../src/lessons/known';
import { grouped } from '../../src/lessons/order';
import { table } from './markdown';

const lessons = [...builtInLessons('en')].map(([name, lesson]) => ({ name, lesson }));

export const course = table(
  ['group', 'lesson', 'minutes'],
  grouped(lessons).flatMap(({ group, entries }) =>
    entries.map(({ name, lesson }, index) => [
      index === 0 ? catalogue.learn.groups[group] : '',
      `[${lesson.title}](../index.html?lesson=${name})`,
      String(lesson.minutes),
    ]),
  ),
);
