// Describes a lesson, a figure or a scenario as a link target with a title and a summary, for the glossary
// and the search. Pure.
import type { Catalogue, PresetName } from '../../i18n';
import { builtInLessons } from '../../lessons/known';
import { plainText } from '../../lessons/format/markdown';
import { isWritten } from '../articles/contents';
import { folderOf } from '../articles/frame';
import { editorPath } from '../gallery/addresses';
import { exampleOf } from '../gallery/examples';
import type { ExampleName } from '../gallery/examples';
import { playgroundPath } from '../../runs/share/sitePaths';
import type { Passage } from '../site/search';

export interface Entry extends Pick<Passage, 'href' | 'kind'> {
  readonly title: string;
  readonly summary: string;
}

export function lessonEntry(name: string, { language }: Catalogue): Entry {
  const lesson = builtInLessons(language).get(name);
  if (!lesson) throw new Error(`there is no lesson ${name}`);
  const href = isWritten(name) ? folderOf(language, name) : playgroundPath(language, { lesson: name });
  return { kind: 'lesson', href, title: plainText(lesson.title), summary: plainText(lesson.summary) };
}

export function figureEntry(name: ExampleName, { language }: Catalogue): Entry {
  const { title, summary } = exampleOf(name, language);
  return { kind: 'figure', href: editorPath(name, language), title, summary };
}

export const scenarioEntry = (name: PresetName, { language, scenarios }: Catalogue): Entry => ({
  kind: 'scenario',
  href: playgroundPath(language, { scenario: name }),
  title: scenarios[name].title,
  summary: scenarios[name].summary,
});
