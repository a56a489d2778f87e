// Puts the headlines of the gallery's examples into the writer's terminology.
// Boundary: only lines that exactly match an example are changed, so a writer's own text stays.
import { roleNouns as english } from '../../../i18n/en/roleNoun.ts';
import { roleNouns as korean } from '../../../i18n/ko/roleNoun.ts';
import type { Terminology } from '../../../i18n/terminology.ts';
import { languageCodes } from '../../../runs/languages.ts';
import { exampleNames, readExample } from '../../gallery/examples.ts';

const nounsOf = (terms: Terminology): string[] => [
  english[terms].masters,
  english[terms].Masters,
  english[terms].master,
  english[terms].Master,
  korean[terms].master,
];

function withPrimary(markLine: string): string {
  const primaries = nounsOf('primary');
  return markLine.replace(/".*"/, (headline) =>
    nounsOf('master').reduce(
      (text, noun, index) => text.replaceAll(noun, primaries[index] ?? noun),
      headline,
    ),
  );
}

const exampleMarkLines = (): string[] =>
  exampleNames
    .flatMap((name) =>
      languageCodes.flatMap((language) => readExample(name, language).transcript.split('\n')),
    )
    .filter((line) => line.startsWith('mark '));

/**
 * Returns a function that rewrites one line of a transcript for the option `terms`. It changes the `mark`
 * lines of the examples, in either direction, and returns any other line as it is.
 */
export function exampleLineRewriter(terms: string | null | undefined): (line: string) => string {
  const replacements = new Map(
    exampleMarkLines().map((line) =>
      terms === 'primary' ? [line, withPrimary(line)] : [withPrimary(line), line],
    ),
  );
  return (line) => replacements.get(line) ?? line;
}
