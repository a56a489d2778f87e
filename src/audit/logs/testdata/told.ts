// Reads logs at once, for tests.
import { logTexts, remarksOn, scan, separate, storyOf, textOf, titleOf } from '..';
import type { Scanned, Story } from '..';

export function scanned(name: string, text: string): Scanned {
  const steps = scan({ name, text });
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/** Each text with the name of its file. */
export const storyIn = (texts: Iterable<readonly [string, string]>): Story =>
  storyOf(separate([...texts].map(([name, text]) => scanned(name, text))).logs);

export const pasted = (text: string): Story => storyIn([['', text]]);

export const titlesOf = ({ outcomes }: Story): string[] => outcomes.map((one) => titleOf(one, logTexts.en));

/** All but the events. */
export const saidOf = (story: Story): string =>
  [
    ...story.outcomes.map((one) => `${titleOf(one, logTexts.en)}. ${textOf(one, logTexts.en)}`),
    ...remarksOn(story, logTexts.en),
  ].join('\n');
