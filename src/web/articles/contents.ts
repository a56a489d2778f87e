// The table of contents: every lesson with its title, length and summary. Pure.
import type { Article } from './article';
import { inline } from './article';
import { framed } from './frame';
import type { Site } from './frame';
import type { Catalogue } from '../../i18n';

type Entry = Pick<Article, 'name' | 'lesson'>;

export function contentsPage(
  { language, articles: texts }: Catalogue,
  entries: readonly Entry[],
  site: Site,
): string {
  const items = entries.map(
    ({ name, lesson: { title, minutes, summary } }) =>
      `<li><h2><a href="${name}/">${inline(title)}</a></h2><p class="quiet">${texts.minutes(minutes)}</p><p>${inline(summary)}</p></li>`,
  );
  const main = `<h1>${texts.lessons}</h1>\n<p class="lead">${texts.about}</p>\n<ol class="contents">\n${items.join('\n')}\n</ol>`;
  return framed({ language, texts, name: null, title: texts.lessons, description: texts.about, main }, site);
}
