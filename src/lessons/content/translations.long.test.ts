// Every lesson holds, and each translation does the same. lessons.long.test.ts tries more seeds.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { languageCodes } from '../../runs/languages.ts';
import { checkLesson } from '../play/check.ts';
import { builtInLessons } from '../builtIn.ts';
import type { Lesson } from '../lesson.ts';
import { lessonNames } from '../../runs/scenarios/lessonOrder.ts';
import { answerOrder } from '../play/shuffle.ts';

const originals = [...builtInLessons('en')];

/** What happens in a lesson, without its words. */
const behaviourOf = ({ minutes, version, parts }: Lesson): object => ({
  minutes,
  version,
  parts: parts.map(({ world, steps }) => ({
    world: world.lines,
    steps: steps.map(({ name, question, does, chips, challenge, level, view, hasSlider }) => ({
      name,
      view,
      hasSlider,
      answers: question?.answers.map((answer) => [
        answer.name,
        answer.isRight,
        answer.facts.map(({ fact }) => fact),
      ]),
      does: does?.lines,
      goal: challenge?.goal.map(({ fact }) => fact),
      moves: challenge?.puzzle?.moves.map(({ lines }) => lines),
      buttons: challenge?.buttons?.map(({ lines }) => lines),
      deadEnds: challenge?.deadEnds?.map(({ facts }) => facts.map(({ fact }) => fact)),
      waitUs: challenge?.puzzle?.waitUs,
      chips,
      hints: challenge?.hints.length,
      solution: challenge?.solution.lines,
      level: level && [
        level.faults,
        level.goal.map(({ text }) => text),
        level.hints.length,
        level.solution.lines,
      ],
    })),
  })),
});

// A tour has no answers and no goals: tour.long.test.ts checks its sentences.
test.for(originals.filter(([, { isTour }]) => !isTour))('%s holds under seed 7', ([, lesson]) => {
  expect(checkLesson(lesson, 7)).toEqual([]);
});

const questionsIn = ({ parts }: Lesson) =>
  parts
    .flatMap(({ steps }) => steps)
    .flatMap(({ question }, i) => (question ? { step: i + 1, answers: question.answers } : []));

test.for(languageCodes)('each wrong answer says why one might think so, in %s', (language) => {
  const answers = [...builtInLessons(language).values()].flatMap(questionsIn).flatMap((each) => each.answers);
  expect(answers.filter(({ isRight, why }) => !isRight && !why)).toEqual([]);
});

test.for([null, 1, 2, 12])(
  'no place on the screen gives the right answer away, with the number %s',
  (seed) => {
    const places = originals.flatMap(([id, lesson]) =>
      questionsIn(lesson).map(({ step, answers }) =>
        answerOrder(answers.length, { id, step, seed }).findIndex((i) => answers[i]?.isRight),
      ),
    );
    for (const place of [0, 1]) {
      const share = places.filter((each) => each === place).length / places.length;
      expect(share).toBeGreaterThan(0.2);
      expect(share).toBeLessThan(0.55);
    }
  },
);

test.for(languageCodes)('the folder %s has the lessons of the course and no others', (language) => {
  const files = readdirSync(join(import.meta.dirname, '..', language)).filter((file) => file.endsWith('.md'));
  expect(files.toSorted()).toEqual(lessonNames.map((name) => `${name}.md`).toSorted());
});

describe.for(languageCodes.filter((code) => code !== 'en'))('in %s', (language) => {
  test.for(originals)('%s does the same as in English', ([name, original]) => {
    const translation = builtInLessons(language).get(name);
    expect(translation && behaviourOf(translation)).toEqual(behaviourOf(original));
  });
});
