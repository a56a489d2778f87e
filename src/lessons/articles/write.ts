// Generates the static pages of all lessons, as a map from path to content. The build calls it in Node.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import type { Thumbnails } from '../../figures/thumbnails/index.ts';
import { loadCatalogue } from '../../i18n/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { articleTextsOf } from '../../i18n/lazy/articles.ts';
import type { Lesson } from '../lesson.ts';
import { builtInLessons } from '../builtIn.ts';
import { plainText } from '../format/markdown.ts';
import type { Move } from '../play/solution.ts';
import { solutionMoveText } from '../page/task/moveText.ts';
import { languageCodes } from '../../runs/languages.ts';
import { printLink } from '../../runs/share/codec.ts';
import { RULES } from '../../runs/share/rules.ts';
import { topics } from '../../runs/scenarios/topics.ts';
import { printTime } from '../../runs/transcript/index.ts';
import { OPENING_STEP, articlePage } from './article.ts';
import type { Article, StepFigure, SolutionStep } from './article.ts';
import { contentsPage, hasStaticPage, thumbnailPath } from './contents.ts';
import { lessonFolder } from '../../site/template/pageTemplate.ts';
import type { SiteConfig } from '../../site/template/pageTemplate.ts';
import style from './learn.css?raw';
import { takeOpeningSnapshot, takeStepSnapshots } from './stepSnapshots.ts';
import type { StepSnapshot } from './stepSnapshots.ts';
import { allPaths } from '../../site/template/pathFilter.ts';
import { paintStep, paintStill } from './stepPicture.ts';
import { sharedStyles } from '../../site/template/sharedStyles.ts';
import { pageTitles } from './titles.ts';

/** Returns the pictures that the table of contents shows for the topics. */
export const writeTopicPictures = ({ pictures }: Thumbnails): ReadonlyMap<string, string> =>
  new Map(topics.map(({ name }) => [thumbnailPath(name), pictures[name]]));

export async function writeArticles(
  site: SiteConfig,
  isWanted = allPaths,
): Promise<ReadonlyMap<string, string>> {
  const files = new Map([['learn/learn.css', sharedStyles + style]]);
  const moments = new Map<string, readonly StepSnapshot[]>();
  for (const language of languageCodes) {
    const words = await loadCatalogue(language);
    const all = [...builtInLessons(language)].map(([name, lesson]) => ({ name, lesson }));
    const entries = all.filter(({ name }) => hasStaticPage(name));
    files.set(`${lessonFolder(language, null)}index.html`, contentsPage(words, all, site));
    for (const [i, { name, lesson }] of entries.entries()) {
      if (!isWanted(lessonFolder(language, name))) continue;
      // The snapshots are cached, since the run is the same in every language.
      const taken = moments.get(name) ?? [
        ...lesson.parts.slice(0, 1).map(takeOpeningSnapshot),
        ...lesson.parts.flatMap(takeStepSnapshots),
      ];
      moments.set(name, taken);
      const [opening, ...snapshots] = taken;
      if (!opening) throw new Error(`${name} has no world`);
      const figures = await createStepFigures(lesson, snapshots, words);
      const solutions = snapshots.map((moment) =>
        moment.moves.map((move) => solutionStep(move, moment, words)),
      );
      const neighbour = (place: number) => {
        const other = entries[place];
        return other ? { name: other.name, title: other.lesson.title } : null;
      };
      const place = { place: i + 1, count: entries.length, before: neighbour(i - 1), next: neighbour(i + 1) };
      addArticle(
        files,
        {
          language,
          texts: articleTextsOf(words),
          name,
          lesson,
          pageTitle: pageTitles[name]?.[language],
          opening: paintStill(opening, words, plainText(lesson.title)),
          figures,
          solutions,
          ...place,
        },
        site,
      );
    }
  }
  return files;
}

const solutionStep = (move: Move, { nodes }: StepSnapshot, words: Catalogue): SolutionStep => ({
  text: solutionMoveText(words, move, nodes),
  lines: move.type === 'type' ? move.lines : [],
});

function addArticle(files: Map<string, string>, article: Article, site: SiteConfig): void {
  const folder = lessonFolder(article.language, article.name);
  files.set(`${folder}index.html`, articlePage(article, site));
  for (const { step, wide, narrow } of [{ ...article.opening, step: OPENING_STEP }, ...article.figures]) {
    files.set(`${folder}${step}.svg`, wide);
    files.set(`${folder}${step}-narrow.svg`, narrow);
  }
}

/** How long before its step a figure begins, so that the reader sees the first action happen. */
const LEAD_IN_US = 500_000;

/**
 * Returns a figure for each step that does something. A case gets none, since a figure would give its
 * solution away.
 */
async function createStepFigures(
  { parts }: Lesson,
  moments: readonly StepSnapshot[],
  words: Catalogue,
): Promise<readonly StepFigure[]> {
  const illustratedSteps = parts
    .flatMap(({ steps }) => steps)
    .flatMap(({ does }, i) => (does && !moments[i]?.hidesStory ? [i] : []));
  return Promise.all(
    illustratedSteps.map(async (i) => {
      const moment = moments[i];
      if (!moment) throw new Error(`step ${i + 1} was not lived through`);
      return {
        step: i + 1,
        follows: moment.follows,
        view: moment.view,
        hasMesh: moment.hasMesh,
        ...paintStep(moment, words),
        ...(await playerAttributesOf(moment)),
      };
    }),
  );
}

/** Returns the `run` and `until` attributes with which a live figure plays one step. */
async function playerAttributesOf({
  triple,
  from,
}: StepSnapshot): Promise<Pick<StepFigure, 'run' | 'until'>> {
  const { config, seed, timeline, end } = triple;
  const at = Math.max(0, from - LEAD_IN_US);
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const run = await printLink({ rules: RULES, config, seed, timeline, at, hash: null, view });
  if (run === null) throw new Error('a lesson is too large for a link');
  return { run, until: end > from ? printTime(end) : null };
}
