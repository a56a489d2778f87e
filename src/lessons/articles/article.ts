// Renders a lesson as a static HTML page: its text, questions and commands, with pictures that a click
// replaces with live figures. Pure. Everything can be read without JavaScript.
import type { ArticleTexts, Language } from '../../i18n/index.ts';
import { blocksHtml, lineHtml } from '../format/markupHtml.ts';
import { versionsOf } from '../versions.ts';
import { storedStep } from '../places.ts';
import type { Block, Challenge, DoBlock, Lesson, Question, Step } from '../lesson.ts';
import { answerOrder } from '../play/shuffle.ts';
import type { QuestionPlace } from '../play/shuffle.ts';
import { plainText } from '../format/markdown.ts';
import type { Links } from '../format/markup.ts';
import { lessonFolder, renderLessonDocument, pathTo } from '../../site/template/pageTemplate.ts';
import type { SiteConfig } from '../../site/template/pageTemplate.ts';
import { narrowSize, wideSize } from './stepPicture.ts';
import type { StepPicture, Still } from './stepPicture.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { StageViewName } from '../../runs/urls/query.ts';

/** The picture at the end of a step, with what the live figure needs to play that step. */
export interface StepFigure extends StepPicture {
  /** The step's number in the whole lesson, from 1. The picture's files are named after it. */
  readonly step: number;
  /** The step's run, encoded as in the hash of a share link. */
  readonly run: string;
  /**
   * The time at which the live figure pauses, as the text of its `until` attribute. Null if the step takes no
   * time.
   */
  readonly until: string | null;
  readonly follows?: string | null;
  readonly view: StageViewName;
  readonly hasMesh?: boolean;
}

/** The number after which the files of the opening picture are named. */
export const OPENING_STEP = 0;

export interface SolutionStep {
  readonly text: string;
  /** The lines that the reader has to type. */
  readonly lines: readonly string[];
}

interface LessonLink {
  readonly name: string;
  readonly title: string;
}

/** All that is needed to render one lesson's page in one language. */
export interface Article {
  readonly language: Language;
  readonly texts: ArticleTexts;
  readonly name: string;
  readonly lesson: Lesson;
  /** The page's <title>. The default is the lesson's title. */
  readonly pageTitle?: string | undefined;
  /** The lesson's starting world. */
  readonly opening: Still;
  /** The figures of the steps that change something. */
  readonly figures: readonly StepFigure[];
  /** The solution of each step's challenge, as moves in the playground. */
  readonly solutions: readonly (readonly SolutionStep[])[];
  /** The lesson's position in the list of lessons, from 1. */
  readonly place: number;
  /** The number of lessons in that list. */
  readonly count: number;
  /** The previous lesson in the list, or null for the first. */
  readonly before: LessonLink | null;
  /** The next lesson in the list, or null for the last. */
  readonly next: LessonLink | null;
}

const linkContextOf = ({ language, name, lesson: { definitions } }: Article): Links => ({
  definitions,
  root: pathTo(lessonFolder(language, name), ''),
});

const codeBlockHtml = ({ lines }: Pick<Block, 'lines'>): string =>
  `<pre><code>${escapeHtml(lines.join('\n').trim())}</code></pre>`;
const detailsHtml = (summary: string, content: string): string =>
  `<details><summary>${summary}</summary>${content}</details>`;

/**
 * Returns the HTML-escaped URL that opens a lesson in the playground, optionally at a step. It is relative to
 * the lesson's page.
 */
export function lessonUrl({ language, name }: Pick<Article, 'language' | 'name'>, step?: number): string {
  const query = new URLSearchParams({
    lesson: name,
    ...(step !== undefined && { step: String(storedStep(versionsOf(name), step)) }),
    ...(language !== 'en' && { lang: language }),
  });
  return escapeHtml(`${pathTo(lessonFolder(language, name), '')}?${query.toString()}`);
}

export function articlePage(article: Article, site: SiteConfig): string {
  const { language, name, lesson, place, count } = article;
  const words = article.texts;
  const links = linkContextOf(article);
  let step = 0;
  const parts = lesson.parts.map(({ title, steps }) => {
    const heading = title === null ? '' : `<h2>${lineHtml(title, links)}</h2>\n`;
    return `<section>\n${heading}${steps.map((each) => stepHtml(each, (step += 1), article)).join('\n')}\n</section>`;
  });
  const main = [
    `<p class="quiet">${words.place(place, count)} · ${words.minutes(lesson.minutes)}</p>`,
    `<h1>${lineHtml(lesson.title, links)}</h1>`,
    `<div class="opening">${pictureHtml(OPENING_STEP, article.opening)}</div>`,
    blocksHtml([lesson.summary], links).replaceAll(/^<p>/gm, '<p class="lead">'),
    `<p class="actions"><a class="button large primary" href="${lessonUrl(article)}">${words.start}</a></p>`,
    ...parts,
    neighboursHtml(article, words),
  ];
  const description = plainText(lesson.summary, links);
  return renderLessonDocument(
    {
      language,
      name,
      title: article.pageTitle ?? plainText(lesson.title),
      description,
      main: main.join('\n'),
    },
    site,
  );
}

function stepHtml(
  { headline, text, question, does, because, challenge }: Step,
  step: number,
  article: Article,
): string {
  const words = article.texts;
  const links = linkContextOf(article);
  const figure = article.figures.find((each) => each.step === step);
  const right = question?.answers.find(({ isRight }) => isRight)?.text ?? '';
  const why = blocksHtml(because, links);
  const picture = figure ? figureHtml(figure, article) : '';
  // What a step does leads to its answer, so its picture and its explanation are folded away with that.
  const outcome = does ? `${doBlockHtml(does, words, links)}\n${picture}\n${why}` : '';
  return [
    '<div class="step">',
    challenge ? `<p class="question">${words.goal}${headline ? `: ${escapeHtml(headline)}` : ''}</p>` : '',
    blocksHtml(text, links),
    question ? questionHtml(question, { id: article.name, step, seed: null }, links) : '',
    question ? detailsHtml(words.answer, `<p>${lineHtml(right, links)}</p>${outcome || why}`) : outcome,
    challenge ? challengeHtml(challenge, step, article) : '',
    '</div>',
  ]
    .filter((line) => line !== '')
    .join('\n');
}

function questionHtml({ text, answers }: Question, place: QuestionPlace, links: Links): string {
  const items = answerOrder(answers.length, place)
    .map((i) => `<li>${lineHtml(answers[i]?.text ?? '', links)}</li>`)
    .join('');
  return `<p class="question">${lineHtml(text, links)}</p>\n<ul>${items}</ul>`;
}

/**
 * Renders what a step does: its label and its commands. Other lines only direct the simulation, and the label
 * describes them.
 */
function doBlockHtml({ label, lines }: DoBlock, words: ArticleTexts, links: Links): string {
  const commands = lines.filter((line) => /^\s*(?:at \S+ )?(?:client|node|operator|terminal|\$) /.test(line));
  const code = commands.length > 0 ? codeBlockHtml({ lines: commands }) : '';
  return `<div class="done"><p>${lineHtml(label ?? words.goOn, links)}</p>${code}</div>`;
}

function challengeHtml({ hints }: Challenge, step: number, article: Article): string {
  const words = article.texts;
  const links = linkContextOf(article);
  const address = lessonUrl(article, step);
  const moves = (article.solutions[step - 1] ?? []).map(
    (move) => `<li>${escapeHtml(move.text)}${move.lines.length > 0 ? codeBlockHtml(move) : ''}</li>`,
  );
  return [
    ...hints.map((hint, i) => detailsHtml(words.hint(i + 1), blocksHtml([hint], links))),
    detailsHtml(words.solution, `<ol>${moves.join('')}</ol>`),
    `<p class="actions"><a class="button large" href="${address}">${words.tryIt}</a></p>`,
  ].join('\n');
}

/** Renders a step's still picture, with a file for each width and theme. */
function pictureHtml(step: number, { seen }: Pick<Still, 'seen'>): string {
  const [wide, narrow] = [wideSize, narrowSize].map(
    ({ width, height }) => `width="${width}" height="${height}"`,
  );
  return `<picture>
<source media="screen and (max-width: 559px) and (prefers-color-scheme: dark)" srcset="${step}-narrow.svg#dark" ${narrow} />
<source media="screen and (max-width: 559px)" srcset="${step}-narrow.svg" ${narrow} />
<source media="screen and (prefers-color-scheme: dark)" srcset="${step}.svg#dark" />
<img src="${step}.svg" ${wide} alt="${escapeHtml(seen)}" />
</picture>`;
}

/**
 * Renders a <hashslot-player> around a step's caption and picture. The layout matches the live figure's, so
 * nothing shifts when that loads.
 */
function figureHtml(
  { step, run, until, follows, view, hasMesh, headline, line, seen }: StepFigure,
  article: Article,
): string {
  const { language } = article;
  const end = until === null ? '' : ` until="${until}"`;
  const key = follows ? ` follow="${escapeHtml(follows)}"` : '';
  const mesh = hasMesh ? ' mesh="yes"' : '';
  return `<hashslot-player run="${run}"${end}${key} view="${view}"${mesh} lang="${language}" loading="click" title="${escapeHtml(headline)}"><figure>
<figcaption><b>${escapeHtml(headline)}</b> ${escapeHtml(line)}</figcaption>
${pictureHtml(step, { seen })}
<a href="${lessonUrl(article, step)}">${article.texts.step}</a>
</figure></hashslot-player>`;
}

function neighboursHtml({ language, before, next }: Article, words: ArticleTexts): string {
  const link = (to: LessonLink | null, rel: string, word: string): string =>
    to
      ? `<a rel="${rel}" href="../${to.name}/"><span class="quiet">${word}</span> ${escapeHtml(plainText(to.title))}</a>`
      : '';
  const links = `${link(before, 'prev', words.before)}${link(next, 'next', words.next)}`;
  return links && `<nav class="neighbours" lang="${language}">${links}</nav>`;
}
