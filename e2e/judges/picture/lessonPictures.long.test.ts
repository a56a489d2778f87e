// The picture at the end of each step of each lesson shows what the step's English text, its answer and the headline say.
// Boundary: reads words, and the nodes as they are drawn. src/lessons/play/check.ts judges the facts that an author has written down.
import { expect, test } from 'vitest';
import { saidAt } from '../../../src/figures/picture/moment.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import { builtInLessons } from '../../../src/lessons/builtIn.ts';
import type { Part, Step } from '../../../src/lessons/lesson.ts';
import { isServer } from '../../../src/story/state/servers.ts';
import type { ServerView } from '../../../src/story/state/run.ts';
import { takeStepSnapshots } from '../../../src/lessons/articles/stepSnapshots.ts';
import type { StepSnapshot } from '../../../src/lessons/articles/stepSnapshots.ts';

interface Picture {
  readonly node: (name?: string) => ServerView | undefined;
  readonly servers: readonly ServerView[];
  readonly masters: readonly ServerView[];
  /** What the running servers' chips show of the followed key. Null for another key. */
  readonly values: (key?: string) => readonly (string | null)[] | null;
}

type Claim = readonly [words: RegExp, holds: (picture: Picture, ...found: string[]) => boolean];

/** Workloads are random, so a text rounds. */
const isAbout = (count: number | undefined, said = ''): boolean =>
  Math.abs((count ?? NaN) - Number(said)) <= Number(said) / 10;

const claims: readonly Claim[] = [
  [/(n\d) (?:came back|is|stays) empty/g, ({ node }, name) => node(name)?.keys === 0],
  [/(n\d) came back with (\d+) keys/g, ({ node }, name, keys) => node(name)?.keys === Number(keys)],
  [/(n\d) is alone and holds (\d+) keys/g, ({ node }, name, keys) => isAbout(node(name)?.keys, keys)],
  [/have written about (\d+) keys/g, ({ masters }, keys) => isAbout(masters[0]?.keys, keys)],
  [/use every key/g, ({ servers }) => servers.some(({ keys }) => keys > 0)],
  [/share the keys\b/g, ({ masters }) => masters.every(({ keys }) => keys > 0)],
  [/still empty|is empty again/g, ({ masters }) => masters.every(({ keys }) => keys === 0)],
  [
    /(?<!that |when |until |Once |whether )(n\d) is dead/g,
    ({ node }, name) => node(name)?.process === 'dead',
  ],
  [
    /(?<!that |until |: )(n\d) (?:is|has become) (?:the )?(?:new )?master/g,
    ({ node }, name) => node(name)?.role === 'master',
  ],
  [
    /(n\d) (?:is (?:a|the) replica of|follows) (n\d)/g,
    ({ node }, name, master) => node(name)?.master === master,
  ],
  [
    /(n\d) has (\d+) slots/g,
    ({ node }, name, slots) =>
      node(name)?.slots.reduce((sum, [a, b]) => sum + b - a + 1, 0) === Number(slots),
  ],
  [
    /`(\w+)` is (?:still )?`?(Ada|Grace|Lin|old|new)\b/g,
    ({ values }, key, value) => values(key)?.some((one) => one?.includes(`"${value}"`)) ?? true,
  ],
  [
    /`(\w+)` is gone|neither of them has `(\w+)`/g,
    ({ values }, one, other) => values(one ?? other)?.every((value) => value === null) ?? true,
  ],
];

function pictureOf({ nodes, keyView, follows }: StepSnapshot): Picture {
  const servers = nodes.filter(isServer);
  return {
    node: (name) => servers.find((one) => one.name === name),
    servers,
    masters: servers.filter(({ slots, process }) => slots.length > 0 && process === 'up'),
    values: (key) =>
      key === follows && keyView ? keyView.copies.map(({ value }) => value && JSON.stringify(value)) : null,
  };
}

const untrue = (texts: readonly (string | null | undefined)[], moment: StepSnapshot): readonly string[] =>
  claims.flatMap(([words, holds]) =>
    [...texts.join('\n').matchAll(words)].flatMap(([said, ...found]) =>
      holds(pictureOf(moment), ...found) ? [] : said,
    ),
  );

/** With a step that does nothing before the first, there is a moment before and after each step. */
function momentsAround(part: Part): readonly StepSnapshot[] {
  const steps = part.steps.map((step) => ({ ...step, challenge: null }));
  return takeStepSnapshots({ ...part, steps: [{ ...(steps[0] as Step), does: null }, ...steps] });
}

test.for([...builtInLessons('en')])('the pictures of %s agree with its words', ([, { parts }]) => {
  const found = parts.flatMap((part) => {
    const moments = momentsAround(part);
    return part.steps.flatMap((step, i) => {
      const [before, after] = moments.slice(i) as [StepSnapshot, StepSnapshot];
      const right = step.question?.answers.find(({ isRight }) => isRight)?.text;
      const outcome = [saidAt(after, en, false).headline, step.outcome, right, ...step.because];
      // The text of a task is read after its event.
      const wrong = [
        ...untrue([step.headline, ...step.text], step.challenge ? after : before),
        ...untrue(outcome, after),
      ];
      return wrong.map((said) => `${step.name}: ${said}`);
    });
  });
  expect(found).toEqual([]);
});
