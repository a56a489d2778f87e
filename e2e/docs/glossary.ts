// The glossary as Markdown, for readers on GitHub and in the package. The site has its own page of these entries.
import { deployments, termIds } from '../../src/i18n/index.ts';
import type { Catalogue } from '../../src/i18n/index.ts';
import { glossaryOf } from '../../src/i18n/glossary/glossaries.ts';
import { paragraphs } from './markdown.ts';

/** An anchor is the term's id in kebab case, in every language. GitHub does not keep capitals in anchors. */
export function glossary({ language, slotless }: Catalogue): string {
  const entries = glossaryOf({ language, terms: 'master' });
  const sorted = termIds.toSorted((a, b) => entries[a].word.localeCompare(entries[b].word, language));
  return paragraphs(
    ...sorted.map((id) => {
      const entry = entries[id];
      const anchor = id.replaceAll(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`);
      const notes = deployments.flatMap((name) =>
        entry[name] ? `- **${slotless.labels.deployments[name].name}:** ${entry[name]}` : [],
      );
      return paragraphs(`<a id="${anchor}"></a>**${entry.word}**: ${entry.meaning}`, notes.join('\n'));
    }),
  );
}
