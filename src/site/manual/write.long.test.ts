// The real manual and glossary: every link, picture and search result leads to a file of the site, and the search finds what is meant.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { repository } from '../../../scripts/articles.mjs';
import { root } from '../../../scripts/install.mjs';
import { loadCatalogue } from '../../i18n/index.ts';
import { builtInLessons } from '../../lessons/builtIn.ts';
import { plainText } from '../../lessons/format/markdown.ts';
import { lessonNames } from '../../runs/scenarios/lessonOrder.ts';
import { languageCodes } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import {
  MANUAL_INDEX,
  SITE_SCRIPT,
  SITE_STYLES,
  searchIndex,
  sectionsIn,
} from '../../runs/urls/sitePaths.ts';
import { topics } from '../../runs/scenarios/topics.ts';
import type { TopicName } from '../../runs/scenarios/topics.ts';
import { hasStaticPage } from '../../lessons/articles/contents.ts';
import { lessonFolder } from '../template/pageTemplate.ts';
import { createSearch } from '../search/search.ts';
import type { Passage } from '../search/search.ts';
import { exampleArticles } from './example.ts';
import { tasks } from '../../search/searchPhrases.ts';
import { movedPages } from './movedPages.ts';
import { writeManual } from './write.ts';
import { writeGlossaryAndIndex } from './writeGlossaryAndIndex.ts';

const site = { address: null, icon: '' };
const { copies, ...manual } = writeManual(repository(), site);
const files = new Map([...manual.files, ...(await writeGlossaryAndIndex(repository().read, site))]);

const foldersIn = (language: Language): string[] => [
  sectionsIn(language).figures,
  ...[null, ...lessonNames.filter(hasStaticPage)].map((name) => lessonFolder(language, name)),
  ...exampleArticles.map(({ folder }) => folder(language)),
];
/** The build makes them from other sources. */
const built = [
  ...['', 'editor/', ...languageCodes.flatMap(foldersIn)].map((folder) => `${folder}index.html`),
  'embed.html',
  'embed.htm',
  'hashslot.js',
  'docs/manual.js',
  'docs/manual.css',
  SITE_SCRIPT,
  SITE_STYLES,
];
const SITE = 'https://site.invalid/sub/';

function isDead(from: string, address: string): boolean {
  if (/^(?:https?|data):/.test(address)) return false;
  const { pathname, hash } = new URL(address, SITE + from);
  const path = decodeURI(pathname)
    .replace(/^\/sub\//, '')
    .replace(/(^|\/)$/, '$1index.html');
  const html = files.get(path);
  if (html !== undefined) return hash !== '' && !html.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  return !copies.has(path) && !built.includes(path) && !existsSync(join(root, 'public', path));
}

test.for([...files.keys()].filter((path) => path.endsWith('.html')))('%s has no dead link', (path) => {
  const addresses = files.get(path)?.match(/(?<= (?:href|src|srcset)=")[^"]*/g) ?? [];
  expect(addresses.length).toBeGreaterThan(4);
  expect(addresses.filter((address) => isDead(path, address))).toEqual([]);
});

test('no row of the moved pages hides a page or a section that exists', () => {
  const exists = (address: string): boolean =>
    address.includes('#')
      ? !isDead('', `docs/${address.replace('.md#', '.html#')}`)
      : repository().read(`docs/${address}`) !== null;
  expect(Object.keys(movedPages).filter(exists)).toEqual([]);
});

const passagesIn = (language: Language): Passage[] =>
  [searchIndex(language), MANUAL_INDEX].flatMap((path) => JSON.parse(files.get(path) ?? '') as Passage[]);

test.for(languageCodes)('each passage of the search in %s can be opened', (language) => {
  expect(new Set(passagesIn(language).map(({ kind }) => kind)).size).toBe(6);
  expect(passagesIn(language).filter(({ href }) => isDead('', href))).toEqual([]);
});

describe('the search', () => {
  const search = { en: createSearch(passagesIn('en'), 'en'), ko: createSearch(passagesIn('ko'), 'ko') };

  test.for([
    ['en', 'hash slot', 'glossary/#slot'],
    ['en', 'What is Redis?', 'glossary/#redis'],
    ['en', 'what does scale out mean', 'learn/growing/'],
    ['en', 'need more? add a server', '?lesson=tour&step=fourth'],
    ['en', 'teach', 'docs/class.html#in-a-class'],
    ['en', 'lost writes', 'learn/lost/'],
    ['en', 'homework', 'docs/class.html#in-a-class'],
    ['en', 'licence', 'docs/limits.html#licence'],
    ['en', 'license', 'docs/limits.html#licence'],
    ['en', 'privacy', 'docs/limits.html#privacy'],
    ['en', 'PFAIL', 'glossary/#pfail'],
    ['en', 'why redis needs a cluster', 'example/cluster/'],
    ['en', 'tour', '?lesson=tour'],
    ['en', 'transparent background', 'docs/editor.html#make-a-figure'],
    ['en', 'name a client', 'docs/transcripts.html#set-up-the-world'],
    ['en', 'cluster-node-timeout', 'docs/reference/settings.html#row:cluster-node-timeout'],
    ['ko', '해시 슬롯', 'glossary/ko/#slot'],
    ['ko', '해시 슬롯이 뭐예요', 'glossary/ko/#slot'],
    ['ko', '레디스가 뭐야', 'glossary/ko/#redis'],
    ['ko', '클러스터가 왜 필요한가요', 'example/ko/cluster/'],
    ['ko', 'MOVED', 'glossary/ko/#moved'],
  ] as const)('in %s, "%s" leads to %s', ([language, query, href]) => {
    expect(search[language](query)[0]?.href).toBe(href);
  });

  test.for([
    ['en', 'what happens when the master goes down', 'learn/failover/'],
    ['en', "CROSSSLOT Keys in request don't hash to the same slot", 'learn/slots/'],
    ['en', 'CLUSTERDOWN The cluster is down', '#clusterdown'],
    ['en', "READONLY You can't write against a read only replica", 'learn/replica/'],
    ['en', '(error) MOVED 3999 10.0.0.7:6381', '#moved'],
    ['en', 'sentinel vs cluster', 'lesson=tour'],
    ['en', 'difference between MOVED and ASK', '#ask'],
    ['en', 'rdb vs aof', 'learn/alone/'],
    ['en', 'add a node to the cluster', 'learn/growing/'],
    ['en', 'split-brain', '#splitBrain'],
    ['en', 'why 16384 slots', '#slot'],
    ['en', 'master slave replication', '#replication'],
    ['en', 'consistent hashing', 'learn/'],
    ['en', 'export gif', '#make-a-figure'],
    ['en', 'export png', '#make-a-figure'],
    ['en', 'primary instead of master', '#say-primary'],
    ['en', 'dark mode', '#row:theme'],
    ['en', 'one shard uses way more cpu than the others', 'scenario=hot-key'],
    ['en', 'remove a node without downtime', 'load.html#remedies'],
    ['en', 'cache stampede', '#metastable'],
    ['ko', '멱등성', '#idempotent'],
    ['ko', '메모리가 부족해요', 'scenario=too-big'],
    ['ko', '슬레이브 승격', '#promotion'],
    ['ko', '센티널 클러스터 차이', 'lesson=tour'],
    ['ko', '해시슬롯', '#slot'],
    ['ko', '페일오버', '#failover'],
    ['ko', '복제 지연', '#lag'],
    ['ko', '스케일아웃이란', '#scaleOut'],
  ] as const)('in %s, the first three for "%s" include %s', ([language, query, href]) => {
    expect(
      search[language](query)
        .slice(0, 3)
        .map((hit) => hit.href)
        .join(' '),
    ).toContain(href);
  });

  /** Whether one of the first three results is a lesson of the topic. */
  function leadsToLesson(language: Language, query: string, topic: TopicName): boolean {
    const lessons = topics.find(({ name }) => name === topic)?.lessons ?? [];
    return search[language](query)
      .slice(0, 3)
      .some(({ href }) => lessons.some((lesson) => href === lessonFolder(language, lesson)));
  }

  test.for(languageCodes)('each question of the catalogue in %s leads to its lesson', async (language) => {
    const { questions } = (await loadCatalogue(language)).topics;
    const missed = topics.filter(({ name }) => !leadsToLesson(language, questions[name], name));
    expect(missed).toEqual([]);
  });

  test.for([
    ['en', 'why did I lose writes', 'loss'],
    ['en', 'how long does failover take', 'failover'],
    ['en', 'can I lose data during a failover?', 'loss'],
    ['en', 'will my application get errors during failover', 'app'],
    ['en', 'how does redis decide where a key is stored', 'slots'],
    ['en', 'how do I add more nodes to my cluster', 'growth'],
    ['ko', '캐시가 죽으면', 'cache'],
    ['ko', '복제본을 두는 이유가 뭔가요', 'replication'],
    ['ko', '클러스터 운영할 때 주의할 점은', 'operations'],
  ] as const)('in %s, "%s" leads to a lesson on %s', ([language, query, topic]) => {
    expect(leadsToLesson(language, query, topic)).toBe(true);
  });

  const page = repository().read('docs/application.md') ?? '';
  const libraryTable = /^\| library [^]*?\n\n/m.exec(page)?.[0] ?? '';
  const options = new Set(libraryTable.match(/(?<=`)[\w.]*(?:[a-z][A-Z]|_)[\w.]*(?=`)/g));
  const libraries = ['Lettuce', 'Jedis', 'ioredis', 'node-redis', 'redis-py', 'go-redis'];

  test.for(languageCodes)('finds each client library and each of its options in %s', (language) => {
    const isFound = (query: string): boolean =>
      search[language](query)
        .slice(0, 3)
        .some(({ href }) => href.startsWith('docs/application.html#'));
    expect(options.size).toBeGreaterThan(25);
    const queries = [...libraries, ...options, 'lettuce timeout', 'jedis retry', 'socketTimeout'];
    expect(queries.filter((query) => !isFound(query))).toEqual([]);
  });

  test('has its phrases only for tasks that the manual has', () => {
    const addresses = new Set(passagesIn('en').map(({ href }) => href));
    expect(Object.keys(tasks).filter((address) => !addresses.has(`docs/${address}`))).toEqual([]);
  });

  test('has no solution of a puzzle or a case', () => {
    const all = passagesIn('en')
      .map(({ text }) => text)
      .join(' ');
    const secrets = [...builtInLessons('en')]
      .filter(([name]) => /^(?:puzzle|case)-/.test(name))
      .flatMap(([, { parts }]) => parts.flatMap(({ steps }) => steps.flatMap(({ because }) => because)));
    expect(secrets.length).toBeGreaterThan(10);
    expect(secrets.filter((text) => all.includes(plainText(text).slice(0, 80)))).toEqual([]);
  });

  test.for(['hazelcast', 'kubernetes hamster', 'pizza'])('has nothing far-fetched for %s', (query) => {
    expect(search.en(query)).toEqual([]);
  });

  test('a lesson is found by what happens in it', () => {
    expect(
      search
        .en('master dies')
        .slice(0, 4)
        .map(({ href }) => href),
    ).toContain('learn/failover/');
  });

  test('a title that begins with the word comes before rows of the reference', () => {
    const found = search.en('shard').map(({ href }) => href);
    expect(
      found.slice(
        0,
        found.findIndex((href) => href.includes('/reference/')),
      ),
    ).toContain('learn/slots/');
  });

  test('a phrase is not answered with its words here and there', () => {
    const texts = search.en('hash slot').map(({ title, excerpt }) => [...title, ...excerpt].join(''));
    expect(texts.filter((text) => /hash tables/i.test(text))).toEqual([]);
  });
});
