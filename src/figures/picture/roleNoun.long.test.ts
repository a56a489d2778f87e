// With `terms=primary`, no figure shows or speaks "master" in our own words, in any view or language.
import { describe, expect, test } from 'vitest';
import { loadCatalogue } from '../../i18n/index.ts';
import { withProgramsOf } from '../../i18n/programs.ts';
import { saysMaster } from '../../i18n/testdata/saysMaster.ts';
import { figureOf, viewNames } from './index.ts';
import type { AnswerCache, Figure } from './index.ts';
import { ran } from './testdata/paused.ts';

const catalogues = [await loadCatalogue('en', 'primary'), await loadCatalogue('ko', 'primary')];

/** A figure is drawn at the instant of each line. */
const transcripts: Readonly<Record<string, readonly string[]>> = {
  'a failover on Valkey': [
    'cluster masters=3 replicas=1 seed=7 version=valkey-9.1 cluster-node-timeout=5000',
    'client c1 SET name Ada',
    'run for=1s',
    'kill n2',
    'run for=3s',
    'run for=3s',
    'run for=4s',
    'restart n2',
    'run for=3s',
  ],
  'a cluster without a majority': [
    'cluster masters=3 replicas=1 seed=7 cluster-node-timeout=5000',
    'kill n1',
    'kill n2',
    'run for=1s',
    'run for=10s',
  ],
  'a Sentinel failover': [
    'sentinel replicas=2 sentinels=3 seed=7 down-after-milliseconds=5000',
    'client c1 SET name Ada',
    'run for=1s',
    'kill n1',
    'run for=5500ms',
    'run for=5s',
    'restart n1',
    'run for=2s',
  ],
  'a promotion by hand': [
    'replication replicas=2 seed=7',
    'client c1 SET name Ada',
    'run for=1s',
    'node n2 REPLICAOF NO ONE',
    'run for=2s',
    'kill n1',
    'run for=2s',
  ],
};

/** Returns what a figure shows, its accessible names, its alternative text and its Mermaid text. */
function textsIn({ svg, alt, mermaid = '' }: Figure): string[] {
  const inSvg = svg.replace(/<style.*?<\/style>/gs, '').matchAll(/>([^<]+)<|aria-label="([^"]*)"/g);
  return [...[...inSvg].map(([, shown, spoken]) => shown ?? spoken ?? ''), alt, ...mermaid.split('\n')];
}

describe.each(Object.entries(transcripts))('%s', (_, lines) => {
  const { triple, instants } = ran(lines);
  const run = { ...triple, at: triple.end };
  const answers: AnswerCache = new Map();

  test.each(catalogues)('says primary in $language', (catalogue) => {
    const words = withProgramsOf(run.config.version, catalogue);
    const texts = [...new Set(instants)].flatMap((at) =>
      viewNames.flatMap((view) =>
        [null, 'name'].flatMap((follow) => textsIn(figureOf(run, { words, view, at, follow, answers }))),
      ),
    );
    expect([...new Set(texts.filter(saysMaster))]).toEqual([]);
    expect(texts.some((text) => /primary|프라이머리/.test(text))).toBe(true);
  });
});
