// Describes a lesson, a figure or a scenario as a link target with a title and a summary, for the glossary
// and the search. Pure.
import type { Catalogue, PresetName } from '../../i18n/index.ts';
import { builtInLessons } from '../../lessons/builtIn.ts';
import { plainText } from '../../lessons/format/markdown.ts';
import { hasStaticPage } from '../../lessons/articles/contents.ts';
import { lessonFolder } from '../template/pageTemplate.ts';
import { editorPath } from '../../figures/gallery/paths.ts';
import { readExample } from '../../figures/gallery/examples.ts';
import type { ExampleName } from '../../figures/gallery/examples.ts';
import { playgroundPath } from '../../runs/urls/sitePaths.ts';
import type { Passage } from '../search/search.ts';

export interface LinkTarget extends Pick<Passage, 'href' | 'kind'> {
  readonly title: string;
  readonly summary: string;
}

export function lessonTarget(name: string, { language }: Catalogue): LinkTarget {
  const lesson = builtInLessons(language).get(name);
  if (!lesson) throw new Error(`there is no lesson ${name}`);
  const href = hasStaticPage(name)
    ? lessonFolder(language, name)
    : playgroundPath(language, { lesson: name });
  return { kind: 'lesson', href, title: plainText(lesson.title), summary: plainText(lesson.summary) };
}

export function figureTarget(name: ExampleName, { language }: Catalogue): LinkTarget {
  const { title, summary } = readExample(name, language);
  return { kind: 'figure', href: editorPath(name, language), title, summary };
}

export const scenarioTarget = (name: PresetName, { language, scenarios }: Catalogue): LinkTarget => ({
  kind: 'scenario',
  href: playgroundPath(language, { scenario: name }),
  title: scenarios[name].title,
  summary: scenarios[name].summary,
});
