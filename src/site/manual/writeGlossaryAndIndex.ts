// Generates the glossary's page, and the search index of everything but the manual.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import { slug } from 'github-slugger';
import { loadCatalogue, termIds } from '../../i18n/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { builtInLessons } from '../../lessons/builtIn.ts';
import { plainText } from '../../lessons/format/markdown.ts';
import { tableIn } from '../../lessons/format/table.ts';
import { languageCodes } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { scenarioNames } from '../../runs/scenarios/index.ts';
import { topics } from '../../runs/scenarios/topics.ts';
import type { TopicName } from '../../runs/scenarios/topics.ts';
import type { SiteConfig } from '../template/pageTemplate.ts';
import { pageTitles } from '../../lessons/articles/titles.ts';
import { sharedStyles } from '../template/sharedStyles.ts';
import { exampleNames } from '../../figures/gallery/examples.ts';
import { playgroundPath, searchIndex, sectionsIn } from '../../runs/urls/sitePaths.ts';
import type { Passage } from '../search/search.ts';
import { figureTarget, lessonTarget, scenarioTarget } from './linkTargets.ts';
import type { LinkTarget } from './linkTargets.ts';
import { exampleArticles } from './example.ts';
import { deployments } from '../../i18n/index.ts';
import { demoOfTerm, glossaryPage } from '../glossary/glossary.ts';
import style from '../glossary/glossary.css?raw';
import { symptomsOf } from '../../search/searchPhrases.ts';
import { errorsOf, synonyms } from '../../search/synonyms.ts';
import { glossaryOf } from '../../i18n/glossary/glossaries.ts';
import { learnTextsOf } from '../../i18n/lazy/learn.ts';

type ReadFile = (path: string) => string | null;

/** A search phrase that leads to the tour, which shows both deployments and says when each is needed. */
const COMPARISON_PHRASE = { en: 'Sentinel or Cluster', ko: '센티널과 클러스터' };

const isPuzzleOrCase = (lesson: string): boolean => /^(?:puzzle|case)-/.test(lesson);

const passageOf = (
  { href, kind, title, summary }: LinkTarget,
  language: Language,
  heading = '',
): Passage => ({
  href,
  kind,
  language,
  page: title,
  heading,
  name: heading || title,
  text: summary,
});

/**
 * Returns the search passages of all lessons. The explanations of puzzles, challenges and cases are left out,
 * since they give the solution away.
 */
const lessonPassages = (words: Catalogue): Passage[] =>
  [...builtInLessons(words.language)].flatMap(([name, { parts, isTour }]) => {
    const entry = lessonTarget(name, words);
    const partPassages = parts.map(({ title, steps }) => {
      const paragraphs = steps
        .flatMap(({ text, because, challenge, level }) =>
          challenge || level || isPuzzleOrCase(name) ? text : [...text, ...because],
        )
        .flatMap((each) => each.split('\n\n'));
      const summary = paragraphs.flatMap((each) => (tableIn(each) ? [] : plainText(each))).join(' ');
      const step = isTour ? steps[0]?.name : null;
      const href = step ? playgroundPath(words.language, { lesson: name, step }) : entry.href;
      return passageOf({ ...entry, href, summary }, words.language, plainText(title ?? ''));
    });
    const questions = topics.flatMap((topic) =>
      topic.lessons[0] === name ? words.topics.questions[topic.name] : [],
    );
    const pageTitle = pageTitles[name]?.[words.language] ?? [];
    const termSynonyms = termIds.flatMap((id) =>
      demoOfTerm(id, words).href === entry.href ? (synonyms[words.language][id] ?? []) : [],
    );
    const group = name.startsWith('puzzle-') ? [learnTextsOf(words).groups.puzzles] : [];
    const compared = isTour ? [COMPARISON_PHRASE[words.language]] : [];
    return [
      {
        ...passageOf(entry, words.language),
        synonyms: [questions, pageTitle, compared, termSynonyms, group].flat(),
      },
      ...partPassages,
    ];
  });

function articlePassages(markdown: string, folder: string, language: Language): Passage[] {
  const sections = markdown
    .replaceAll(/^```[^]*?^```|\]\(.*?"\)|\]\(\S*?\)|[[`*|]|^-{3}.*/gm, '')
    .split(/^#+ /m)
    .slice(1);
  const [title = ''] = sections[0]?.match(/.*/) ?? [];
  return sections.map((section, index) => {
    const [heading = '', ...lines] = section.split(/\r?\n/);
    const summary = lines.join(' ').replaceAll(/\s+/g, ' ').trim();
    const href = index === 0 ? folder : `${folder}#${slug(heading)}`;
    return passageOf({ kind: 'article', href, title, summary }, language, index === 0 ? '' : heading);
  });
}

/**
 * Returns the topic of each lesson and scenario, by its URL. Puzzles and cases have none, since they pose a
 * question and do not answer it.
 */
const topicsByHref = (words: Catalogue): ReadonlyMap<string, TopicName> =>
  new Map(
    topics.flatMap(({ name, lessons, scenario, variants }) =>
      [
        ...lessons.filter((lesson) => !isPuzzleOrCase(lesson)).map((lesson) => lessonTarget(lesson, words)),
        ...[scenario, ...variants].map((each) => scenarioTarget(each, words)),
      ].map(({ href }) => [href, name] as const),
    ),
  );

function allPassages(words: Catalogue, read: ReadFile): Passage[] {
  const { language } = words;
  const terms = termIds.map((id): Passage => {
    const entry = glossaryOf({ language, terms: 'master' })[id];
    const summary = [entry.meaning, ...deployments.flatMap((name) => entry[name] ?? [])].join(' ');
    const href = `${sectionsIn(language).glossary}#${id}`;
    const others = new Set([synonyms[language][id], synonyms.en[id]].flatMap((list) => list ?? []));
    return {
      ...passageOf({ kind: 'glossary', href, title: entry.word, summary }, language),
      synonyms: [...others],
      errors: errorsOf(id, entry.word),
      shownBy: demoOfTerm(id, words).href,
    };
  });
  const scenarios = scenarioNames.map((name) => ({
    ...passageOf(scenarioTarget(name, words), language),
    synonyms: symptomsOf(name, language),
  }));
  const topicOf = topicsByHref(words);
  const passages: Passage[] = [
    ...lessonPassages(words),
    ...exampleArticles.flatMap(({ source, folder }) =>
      articlePassages(read(source(language)) ?? '', folder(language), language),
    ),
    ...exampleNames.map((name) => passageOf(figureTarget(name, words), language)),
    ...scenarios,
    ...terms,
  ];
  return passages.map((passage) => ({ ...passage, topic: topicOf.get(passage.shownBy ?? passage.href) }));
}

/**
 * Returns the glossary and the search index in each language, as a map from path to content. `read` takes a
 * path in the repository.
 */
export async function writeGlossaryAndIndex(
  read: ReadFile,
  site: SiteConfig,
): Promise<ReadonlyMap<string, string>> {
  const files = new Map([['glossary/glossary.css', sharedStyles + style]]);
  for (const language of languageCodes) {
    const words = await loadCatalogue(language);
    files.set(`${sectionsIn(language).glossary}index.html`, glossaryPage(words, site));
    files.set(searchIndex(language), JSON.stringify(allPassages(words, read)));
  }
  return files;
}
