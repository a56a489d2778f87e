// Renders the index page of learn/: the catalogue of topics, and below it all lessons in order. Pure.
import { SIZE } from '../../figures/thumbnails/crop.ts';
import { contentsOf } from '../../i18n/formatting/topicContents.ts';
import { blocksHtml } from '../format/markupHtml.ts';
import { articlePath, topics, type Topic } from '../../runs/scenarios/topics.ts';
import { siteTexts } from '../../site/template/texts.ts';
import type { Article } from './article.ts';
import { plainText } from '../format/markdown.ts';
import { SHOP, grouped, lessonGroups } from '../../runs/scenarios/lessonOrder.ts';
import { lessonFolder, renderLessonDocument, pathTo } from '../../site/template/pageTemplate.ts';
import type { SiteConfig } from '../../site/template/pageTemplate.ts';
import { playgroundPath } from '../../runs/urls/sitePaths.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { learnTextsOf } from '../../i18n/lazy/learn.ts';
import { articleTextsOf } from '../../i18n/lazy/articles.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';

type LessonEntry = Pick<Article, 'name' | 'lesson'>;

/**
 * Whether a lesson has a static page. The tour, the puzzles and the levels have none, since they only work
 * interactively.
 */
export const hasStaticPage = (name: string): boolean =>
  name !== SHOP &&
  !lessonGroups.some(
    ({ group, names }) => ['start', 'puzzles'].includes(group) && names.some((one) => one === name),
  );

export const thumbnailPath = (topic: string): string => `learn/topics/${topic}.svg`;

export function contentsPage(words: Catalogue, entries: readonly LessonEntry[], site: SiteConfig): string {
  const { language, scenarios } = words;
  const texts = articleTextsOf(words);
  const learn = learnTextsOf(words);
  const root = pathTo(lessonFolder(language, null), '');
  const playgroundHref = (query: Record<string, string>): string =>
    escapeHtml(root + playgroundPath(language, query));
  const item = ({ name, lesson: { title, minutes } }: LessonEntry, extraHtml = ''): string =>
    `<li><a href="${hasStaticPage(name) ? `${name}/` : playgroundHref({ lesson: name })}">${escapeHtml(plainText(title))}</a> <span class="quiet">${texts.minutes(minutes)}</span>${extraHtml}</li>`;
  const itemWithSummary = (entry: LessonEntry): string =>
    item(entry, blocksHtml([entry.lesson.summary], { definitions: entry.lesson.definitions, root }));
  function card(topic: Topic): string {
    const { name, lessons, article, scenario, variants } = topic;
    const file = root + thumbnailPath(name);
    const picture = `<picture><source media="screen and (prefers-color-scheme: dark)" srcset="${file}#dark" /><img src="${file}" width="${SIZE.width}" height="${SIZE.height}" alt="" /></picture>`;
    const items = [
      ...entries.filter((entry) => lessons.includes(entry.name)).map((entry) => item(entry)),
      ...variants.map(
        (one) => `<li><a href="${playgroundHref({ scenario: one })}">${scenarios[one].title}</a></li>`,
      ),
      article === undefined
        ? ''
        : `<li><a href="${root + articlePath(article, language)}">${words.topics.article}</a></li>`,
    ];
    return `<li><a href="${playgroundHref({ scenario })}">${picture}${words.topics.questions[name]}</a><details><summary>${contentsOf(topic, words.topics)}</summary><ul>${items.join('')}</ul></details></li>`;
  }
  const main = [
    `<h1>${words.topics.title}</h1>`,
    `<p class="actions"><a class="button large primary" href="${playgroundHref({ lesson: 'tour' })}">${words.topics.tour}</a> <a class="button large" href="${playgroundHref({ scenario: 'grow' })}">${scenarios.grow.title}</a></p>`,
    `<ul class="topics">\n${topics.map(card).join('\n')}\n</ul>`,
    `<h2>${words.topics.course}</h2>`,
    ...grouped(entries).map(
      (each) =>
        `<h3>${learn.groups[each.group]}</h3>\n<ol class="contents">\n${each.entries.map(itemWithSummary).join('\n')}\n</ol>`,
    ),
  ].join('\n');
  return renderLessonDocument(
    { language, name: null, title: siteTexts[language].titles.learn, description: texts.about, main },
    site,
  );
}
