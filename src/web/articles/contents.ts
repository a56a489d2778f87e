// The table of contents: the groups, and every lesson with its title, length and summary. Pure.
import type { Article } from './article';
import { blocksHtml } from '../../lessons/format/markupHtml';
import { plainText } from '../../lessons/format/markdown';
import { grouped, lessonGroups } from '../../lessons/order';
import { folderOf, framed, pathTo } from './frame';
import type { Site } from './frame';
import { playgroundPath } from '../../runs/share/sitePaths';
import type { Catalogue } from '../../i18n';
import { escapeHtml } from '../../runs/share/escapeHtml';

type Entry = Pick<Article, 'name' | 'lesson'>;

/** The tour and the puzzles are for pressing, not for reading. */
export const isWritten = (name: string): boolean =>
  !lessonGroups.some(
    ({ group, names }) => ['start', 'puzzles'].includes(group) && names.some((one) => one === name),
  );

export function contentsPage(
  { language, articles: texts, learn }: Catalogue,
  entries: readonly Entry[],
  site: Site,
): string {
  const root = pathTo(folderOf(language, null), '');
  const item = ({ name, lesson: { title, minutes, summary, definitions } }: Entry): string => {
    const href = isWritten(name) ? `${name}/` : escapeHtml(root + playgroundPath(language, { lesson: name }));
    return `<li><h3><a href="${href}">${escapeHtml(plainText(title))}</a></h3><p class="quiet">${texts.minutes(minutes)}</p>${blocksHtml([summary], { definitions, root })}</li>`;
  };
  const groups = grouped(entries).map(
    (each) =>
      `<h2>${learn.groups[each.group]}</h2>\n<ol class="contents">\n${each.entries.map(item).join('\n')}\n</ol>`,
  );
  const main = `<h1>${texts.lessons}</h1>\n<p class="lead">${texts.about}</p>\n${groups.join('\n')}`;
  return framed({ language, texts, name: null, title: texts.lessons, description: texts.about, main }, site);
}
