// The table of contents: every lesson with its title, length and summary. Pure.
import type { Article } from './article';
import { blocksHtml } from './article';
import { plainText } from '../../lessons/markdown';
import { folderOf, framed, pathTo } from './frame';
import type { Site } from './frame';
import type { Catalogue } from '../../i18n';
import { escapeHtml } from '../../runs/share/escapeHtml';

type Entry = Pick<Article, 'name' | 'lesson'>;

export function contentsPage(
  { language, articles: texts }: Catalogue,
  entries: readonly Entry[],
  site: Site,
): string {
  const root = pathTo(folderOf(language, null), '');
  const items = entries.map(
    ({ name, lesson: { title, minutes, summary, definitions } }) =>
      `<li><h2><a href="${name}/">${escapeHtml(plainText(title))}</a></h2><p class="quiet">${texts.minutes(minutes)}</p>${blocksHtml([summary], { definitions, root })}</li>`,
  );
  const main = `<h1>${texts.lessons}</h1>\n<p class="lead">${texts.about}</p>\n<ol class="contents">\n${items.join('\n')}\n</ol>`;
  return framed({ language, texts, name: null, title: texts.lessons, description: texts.about, main }, site);
}
