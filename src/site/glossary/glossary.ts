// Renders the glossary's page. Each term links to a lesson, a figure or a scenario that demonstrates it.
// Pure.
import { deployments, termIds } from '../../i18n/index.ts';
import type { Catalogue, TermId } from '../../i18n/index.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { Language } from '../../runs/languages.ts';
import { headTagsFor } from '../template/pageTemplate.ts';
import type { SiteConfig } from '../template/pageTemplate.ts';
import { pathTo, sectionsIn } from '../../runs/urls/sitePaths.ts';
import { STATIC_PAGE_CSP, siteHeadTags, siteHeader } from '../template/header.ts';
import { siteTexts } from '../template/texts.ts';
import { figureTarget, lessonTarget, scenarioTarget } from '../manual/linkTargets.ts';
import type { LinkTarget } from '../manual/linkTargets.ts';
import { synonyms } from '../../search/synonyms.ts';
import { demoByTerm } from '../../search/termDemos.ts';
import { glossaryOf } from '../../i18n/glossary/glossaries.ts';

/** Returns the lesson, figure or scenario that demonstrates a term of the glossary. */
export function demoOfTerm(id: TermId, words: Catalogue): LinkTarget {
  const demo = demoByTerm[id];
  if (demo.length === 3) return figureTarget(demo[2], words);
  return demo[0] === 'lesson' ? lessonTarget(demo[1], words) : scenarioTarget(demo[1], words);
}

export function glossaryPage(words: Catalogue, site: SiteConfig): string {
  const { language, slotless } = words;
  const here = sectionsIn(language).glossary;
  const texts = siteTexts[language];
  const item = (id: TermId): string => {
    const entry = glossaryOf({ language, terms: 'master' })[id];
    const { href, kind, title } = demoOfTerm(id, words);
    const others = synonyms[language][id]?.join(', ');
    const also = others ? `<dd class="quiet">${texts.related}: ${escapeHtml(others)}</dd>` : '';
    const notes = deployments.flatMap((name) =>
      entry[name]
        ? `<dd class="quiet"><b>${slotless.labels.deployments[name].name}:</b> ${escapeHtml(entry[name])}</dd>`
        : [],
    );
    const link = `<dd><a href="${escapeHtml(pathTo(here, href))}">${texts.kinds[kind]} › ${escapeHtml(title)}</a></dd>`;
    return `<div id="${id}"><dt>${escapeHtml(entry.word)}</dt><dd>${escapeHtml(entry.meaning)}</dd>${notes.join('')}${also}${link}</div>`;
  };
  const sorted = termIds.toSorted((a, b) =>
    glossaryOf({ language, terms: 'master' })[a].word.localeCompare(
      glossaryOf({ language, terms: 'master' })[b].word,
      language,
    ),
  );
  const title = texts.sections.glossary;
  const description = texts.aboutGlossary;
  const translation = (other: Language): string => sectionsIn(other).glossary;
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${STATIC_PAGE_CSP}" />
    ${headTagsFor({ language, title: texts.titles.glossary, description, here, type: 'website', translation }, site).join('\n    ')}
    ${siteHeadTags(here)}
    <link rel="stylesheet" href="${pathTo(here, 'glossary/glossary.css')}" />
  </head>
  <body>
    ${siteHeader({ here, language, section: 'glossary' })}
    <main>
      <h1>${title}</h1>
      <p>${description}</p>
      <dl>
${sorted.map(item).join('\n')}
      </dl>
    </main>
  </body>
</html>
`;
}
