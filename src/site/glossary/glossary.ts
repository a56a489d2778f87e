// Renders the glossary's page. Each term links to a lesson, a figure or a scenario that demonstrates it.
// Pure.
import { deployments, termIds } from '../../i18n/index.ts';
import type { Catalogue, PresetName, TermId } from '../../i18n/index.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { Language } from '../../runs/languages.ts';
import { headTagsFor } from '../template/pageTemplate.ts';
import type { SiteConfig } from '../template/pageTemplate.ts';
import type { ExampleName } from '../../figures/gallery/examples.ts';
import { pathTo, sectionsIn } from '../../runs/urls/sitePaths.ts';
import { STATIC_PAGE_CSP, siteHeadTags, siteHeader } from '../template/header.ts';
import { siteTexts } from '../template/texts.ts';
import { figureTarget, lessonTarget, scenarioTarget } from '../manual/linkTargets.ts';
import type { LinkTarget } from '../manual/linkTargets.ts';
import { synonyms } from '../../search/synonyms.ts';
import { glossaryOf } from '../../i18n/glossary/glossaries.ts';

type DemoReference =
  | readonly ['lesson', string]
  | readonly ['figure', ExampleName]
  | readonly ['scenario', PresetName];

const demoByTerm: Readonly<Record<TermId, DemoReference>> = {
  redis: ['lesson', 'tour'],
  key: ['lesson', 'tour'],
  master: ['figure', 'replication'],
  replica: ['lesson', 'replica'],
  replication: ['figure', 'replication'],
  cluster: ['lesson', 'tour'],
  shard: ['lesson', 'slots'],
  slot: ['figure', 'hash-slots'],
  clusterBus: ['lesson', 'gossip'],
  gossip: ['lesson', 'gossip'],
  nodeTimeout: ['lesson', 'failover'],
  pfail: ['lesson', 'failover'],
  fail: ['lesson', 'failover'],
  quorum: ['lesson', 'majority'],
  failover: ['figure', 'failover'],
  election: ['lesson', 'failover'],
  rank: ['scenario', 'six-masters-two-replicas'],
  vote: ['figure', 'failover'],
  promotion: ['figure', 'failover'],
  epoch: ['lesson', 'gossip'],
  configEpoch: ['lesson', 'gossip'],
  update: ['lesson', 'gossip'],
  offset: ['lesson', 'catching-up'],
  lag: ['figure', 'replication'],
  replid: ['figure', 'resync'],
  fullResync: ['lesson', 'catching-up'],
  acknowledged: ['figure', 'lost-write'],
  moved: ['figure', 'moved'],
  atomicMigration: ['scenario', 'atomic-migration'],
  slotTable: ['lesson', 'moved'],
  clusterdown: ['lesson', 'night'],
  fullCoverage: ['scenario', 'smallest'],
  minority: ['lesson', 'partition'],
  nodesConf: ['scenario', 'lab'],
  standalone: ['lesson', 'alone'],
  replicaof: ['lesson', 'replica'],
  stale: ['scenario', 'stale-reads'],
  minReplicas: ['lesson', 'lost'],
  wait: ['lesson', 'lost'],
  rdb: ['lesson', 'alone'],
  aof: ['lesson', 'alone'],
  sentinel: ['figure', 'sentinel'],
  sdown: ['lesson', 'sentinels'],
  odown: ['lesson', 'sentinels'],
  sentinelQuorum: ['lesson', 'sentinels'],
  leader: ['lesson', 'sentinels'],
  tilt: ['scenario', 'sentinel'],
  splitBrain: ['figure', 'split-brain'],
  scaleUp: ['lesson', 'scaling'],
  scaleOut: ['lesson', 'growing'],
  maxmemory: ['lesson', 'scaling'],
  hotKey: ['figure', 'hot-key'],
  cacheAside: ['scenario', 'cache'],
  metastable: ['scenario', 'cache'],
  idempotent: ['scenario', 'orders'],
  zone: ['scenario', 'zones'],
  hashTag: ['scenario', 'hash-tags'],
  crossslot: ['lesson', 'slots'],
  resharding: ['lesson', 'growing'],
  ask: ['scenario', 'reshard'],
  tryagain: ['scenario', 'reshard'],
  readonly: ['lesson', 'replica'],
  backlog: ['lesson', 'catching-up'],
  partialResync: ['figure', 'resync'],
  manualFailover: ['lesson', 'upgrade'],
  replicaMigration: ['lesson', 'spare'],
};

function resolveDemo([kind, name]: DemoReference, words: Catalogue): LinkTarget {
  if (kind === 'figure') return figureTarget(name, words);
  return kind === 'lesson' ? lessonTarget(name, words) : scenarioTarget(name, words);
}

/** Returns the lesson, figure or scenario that demonstrates a term of the glossary. */
export const demoOfTerm = (id: TermId, words: Catalogue): LinkTarget => resolveDemo(demoByTerm[id], words);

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
