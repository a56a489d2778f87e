// No task asks for a command or a setting that no step before it has shown, and each offers its commands as chips.
// A hint, a chip and the text of the task itself show nothing.
import { describe, expect, test } from 'vitest';
import { languageCodes } from '../../runs/languages.ts';
import { builtInLessons } from '../builtIn.ts';
import type { Part, Step } from '../lesson.ts';
import { typedIn } from '../play/solution.ts';

/** A command with its subcommand, and the setting that it changes. */
function termsOf([name = '', second = '', third = '']: readonly string[]): readonly string[] {
  if (name === 'redis-cli') return [`--cluster ${third}`];
  if (name === 'CONFIG') return [`${name} ${second}`, third];
  return [['CLUSTER', 'SENTINEL', 'REPLICAOF'].includes(name) ? `${name} ${second}` : name];
}

const commandsOf = (part: Part, step: Step): readonly (readonly string[])[] =>
  (step.challenge?.puzzle ? [] : typedIn(part, step)).flatMap((action) => {
    if (action.type === 'command') return [termsOf(action.argv)];
    if (action.type === 'operate') return [termsOf(['redis-cli', '--cluster', ...action.argv])];
    return action.type === 'type' ? [termsOf(action.line.split(' '))] : [];
  });

/** The code in what every student reads, and the lines that the step types in its terminal. */
const shownBy = ({ text, question, because, does }: Step): readonly string[] => [
  ...([...text, question?.text ?? '', ...because].join(' ').match(/(?<=`)[^`\s][^`]*(?=`)/g) ?? []),
  ...(does?.lines.filter((line) => line.startsWith('$ ')) ?? []),
];

const has = (codes: readonly string[], term: string): boolean =>
  codes.some((code) => ` ${code} `.includes(` ${term} `));

describe.for(languageCodes)('in %s', (language) => {
  const steps = [...builtInLessons(language)].flatMap(([name, { parts }]) =>
    parts.flatMap((part) => part.steps.map((step) => ({ name, step, commands: commandsOf(part, step) }))),
  );

  test('an earlier step shows what a task needs', () => {
    const missing = steps.flatMap(({ name, commands }, i) => {
      const shown = steps.slice(0, i).flatMap(({ step }) => (step.challenge ? [] : shownBy(step)));
      return commands.flat().flatMap((term) => (has(shown, term) ? [] : `${name}: ${term}`));
    });
    expect([...new Set(missing)]).toEqual([]);
  });

  test('a task offers its commands as chips', () => {
    const missing = steps.flatMap(({ name, step, commands }) =>
      commands.flatMap(([command = '']) => (has(step.chips ?? [], command) ? [] : `${name}: ${command}`)),
    );
    expect([...new Set(missing)]).toEqual([]);
  });
});
