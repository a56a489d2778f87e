// Test helpers that read logs synchronously and format their stories.
import { readFileSync } from 'node:fs';
import { logTexts, remarksOn, scan, separate, storyOf, textOf, titleOf } from '..';
import type { Scanned, Story } from '..';

type Texts = Iterable<readonly [name: string, text: string]>;

function scanAll(texts: Texts, now = Date.UTC(2027, 0, 15)): Scanned[] {
  const steps = scan(
    [...texts].map(([name, text]) => ({ name, text })),
    now,
  );
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

export const scanned = (name: string, text: string): Scanned => scanAll([[name, text]])[0] as Scanned;

export const storyIn = (texts: Texts, now?: number): Story => storyOf(separate(scanAll(texts, now)).logs);

export const pasted = (text: string): Story => storyIn([['', text]]);

export const sampleLog = (name: string): string => readFileSync(`src/audit/logs/testdata/${name}`, 'utf8');

/** Returns every run of consecutive lines. */
export function excerptsOf(log: string): string[] {
  const lines = log.trimEnd().split('\n');
  return lines.flatMap((_, start) =>
    lines.slice(start).map((__, more) => lines.slice(start, start + more + 1).join('\n')),
  );
}

export const titlesOf = ({ outcomes }: Story): string[] => outcomes.map((one) => titleOf(one, logTexts.en));

/** All but the events. */
export const saidOf = (story: Story): string =>
  [
    ...story.outcomes.map((one) => `${titleOf(one, logTexts.en)}. ${textOf(one, logTexts.en)}`),
    ...remarksOn(story, logTexts.en),
  ].join('\n');
