// The architecture as a test: who may import whom, forbidden names, sizes, dead files, rules without a test.
// Source: scripts/importTable.ts; ARCHITECTURE.md explains it. Each check is shown to fail first.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isOptionalEngineFile, productEntries, pureFolders, table } from '../scripts/importTable.ts';
import * as tidy from '../scripts/tidy.ts';
import type { Source } from '../scripts/tidy.ts';

const root = dirname(import.meta.dirname);

function filesIn(folder: string, ending: RegExp): string[] {
  if (!existsSync(join(root, folder))) return [];
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return names
    .map((name) => posix.join(folder, name.replaceAll('\\', '/')))
    .filter((path) => ending.test(path));
}

const read = (path: string): Source => ({ path, text: readFileSync(join(root, path), 'utf8') });
const sources = filesIn('src', /\.tsx?$/).map(read);
const pure = sources.filter(({ path }) => pureFolders.test(path) && !tidy.isTest(path));
const journeys = filesIn('e2e', /\.ts$/).map(read);
const stylesAndScripts = [...filesIn('src', /\.css$/), ...filesIn('scripts', /\.(mjs|ts)$/)].map(read);
const projectPaths = ['src', 'e2e', 'scripts', 'docs', 'public'].flatMap((folder) => filesIn(folder, /./));
const pages = ['index.html', 'embed.html', 'src/figures/page/editor/index.html'].flatMap((page) =>
  [...read(page).text.matchAll(/<script\b[^>]*\bsrc="\/([^"]+)"/g)].map(([, path = '']) => path),
);

describe('the house', () => {
  test('folders import what the table allows, and the engine nothing outside itself', () => {
    expect(tidy.forbiddenImports(sources, table)).toEqual([]);
  });
  test("the engine's core imports no optional part, except the one file that the site's worker empties", () => {
    const entries = ['index', 'pasting', 'printing'].map((name) => `src/engine/${name}.ts`); // they only export
    const withoutEntries = sources.filter(({ path }) => !entries.includes(path));
    expect(tidy.importsOfOptionalCode(withoutEntries, 'src/engine/', isOptionalEngineFile)).toEqual([
      'src/engine/create.ts imports src/engine/parts/all.ts',
    ]);
  });
  test("a product's entry loads none of the products, except two loaders of texts", () => {
    const products = productEntries.map((entry) => `src/${entry.split('/')[0]}/`);
    const loaded = productEntries.flatMap((entry) => tidy.loadedWith(`src/${entry}.ts`, sources));
    expect(loaded.filter((path) => products.some((folder) => path.startsWith(folder)))).toEqual([
      'src/lessons/lazyLessons.ts',
      'src/audit/page/translations.ts',
    ]);
  });
  test('no file imports itself by way of others', () => {
    expect(tidy.cycles(sources)).toEqual([]);
  });
  test('no panel imports itself by way of others', () => {
    expect(tidy.folderCycles(sources, 'src/web/panels/', 1)).toEqual([]);
  });
  test.each(['src/story/', 'src/offers/', 'src/scene/'])(
    'no folder in %s imports itself by way of others',
    (parent) => {
      expect(tidy.folderCycles(sources, parent)).toEqual([]);
    },
  );
  test('engine and timeline use no clock, randomness, timer, DOM or async', () => {
    expect(pure.flatMap(tidy.impurities)).toEqual([]);
  });
  test('only the table of traits knows how versions differ', () => {
    const comparing = /(?:[!=]== |case |startsWith\()'(?:(?:redis|valkey)-\d|valkey'|Valkey')/;
    const others = sources.filter(({ path }) => !path.startsWith('src/engine/versions/'));
    expect(others.filter(({ text }) => comparing.test(text)).map(({ path }) => path)).toEqual([]);
  });
  test('engine and timeline keep no state between runs', () => {
    expect(pure.flatMap(tidy.mutableState)).toEqual([]);
  });
  test('folders have meaningful names, files stay short, and the page uses no postMessage of its own', () => {
    expect(tidy.misplaced([...sources, ...journeys, ...stylesAndScripts], table)).toEqual([]);
  });
  test('no two names differ only in case', () => {
    expect(tidy.caseCollisions(projectPaths)).toEqual([]);
  });
  test('a file that a comment names exists', () => {
    const configs = ['playwright.config.ts', 'vite.config.ts', 'vitest.config.ts'].map(read);
    const paths = [...readdirSync(root), ...projectPaths];
    expect(tidy.staleFileNames([...sources, ...journeys, ...stylesAndScripts, ...configs], paths)).toEqual(
      [],
    );
  });
  test('the root has no other files than these', () => {
    const made = ['dist', 'node_modules', 'test-results', 'coverage'];
    const visible = readdirSync(root).filter((name) => !name.startsWith('.') && !made.includes(name));
    expect(visible.toSorted()).toEqual([
      'ARCHITECTURE.md',
      'CHANGELOG.md',
      'CONTRIBUTING.md',
      'LICENSE',
      'NOTICE',
      'README.md',
      'docs',
      'e2e',
      'embed.html',
      'index.html',
      'package-lock.json',
      'package.json',
      'playwright.config.ts',
      'public',
      'scripts',
      'src',
      'tsconfig.json',
      'vite.config.ts',
      'vitest.config.ts',
    ]);
  });
  test('every file is reached from a page, a program or a test', () => {
    const programs = [
      'src/site/firstScreen/write.ts',
      'src/site/manual/browser/main.ts',
      'src/site/manual/writers.ts',
      'src/site/browser/main.ts',
      'src/figures/page/player/main.ts',
      'src/web/offline/serviceWorker.ts',
      'src/node/cli/main.ts',
      'src/node/cli/bench/main.ts',
      'src/node/cli/bench/bridgeLoad.ts',
      ...['engine', 'bridge', 'remark', 'markdownIt'].map((name) => `src/api/${name}.ts`),
    ];
    const tests = [...sources, ...journeys]
      .map(({ path }) => path)
      .filter((path) => tidy.isTest(path) || path.startsWith('e2e/'));
    expect(tidy.deadFiles([...sources, ...journeys], [...pages, ...programs, ...tests])).toEqual([]);
  });
  test('every rule of SPEC.md is quoted by a test or a transcript that runs before a merge, and every quoted rule is there', () => {
    const spec = filesIn('src/engine', /^src\/engine\/SPEC\.md$/).map((path) => read(path).text);
    const tests = sources.filter(({ path }) => tidy.isTest(path) && path !== 'src/tidy.long.test.ts');
    const texts = [...tests, ...journeys, ...filesIn('src', /\/testdata\/.*\.\w+$/).map(read)];
    const quoting = texts.filter(({ path }) => !path.includes('.nightly.')).map(({ text }) => text);
    expect(spec.flatMap((text) => tidy.ruleGaps(text, quoting))).toEqual([]);
  });
});

// ── Each check can fail ────────────────────────────────────────────────────────────────────────────────────────

const source = (path: string, text: string): Source => ({ path, text });

describe('the checks', () => {
  test.each([
    [
      'an arrow the wrong way',
      'src/engine/kernel/a.ts',
      "import { b } from '../cluster/b';",
      'may not import engine/cluster',
    ],
    [
      'a package in the engine',
      'src/engine/kernel/a.ts',
      "import { create } from 'zustand';",
      'may not import the package',
    ],
    [
      'node in a page',
      'src/web/store/a.ts',
      "import { join } from 'node:path';",
      'may not import the package node:path',
    ],
    [
      'a script in a page',
      'src/web/store/a.ts',
      "import { serve } from '../../../scripts/serve.mjs';",
      'may not import the package ../../../scripts/serve.mjs',
    ],
    [
      'react in the view',
      'src/web/view/a.ts',
      "export { memo } from 'react';",
      'may not import the package react',
    ],
    [
      'a value where types may pass',
      'src/engine/survey/view.ts',
      "import { s } from '../checkers/s';",
      'may not import engine/checkers',
    ],
    [
      'the engine entered past its public files',
      'src/web/store/a.ts',
      "import { b } from '../../engine/cluster/b';",
      'may not import engine/cluster',
    ],
    [
      'a lazy import',
      'src/web/store/a.ts',
      "const p = import('../panels/p');",
      'store may not import web/panels',
    ],
    [
      'the page in a program',
      'src/node/cli/a.ts',
      "import '../../web/panels/p';",
      'node/cli may not import web/panels',
    ],
    ['an unplanned folder', 'src/misc/a.ts', '', 'not in the table'],
    ['a file that is not there', 'src/web/store/a.ts', "import './gone';", 'is not there'],
  ])('see %s', (_, path, text, finding) => {
    const others = ['src/engine/cluster/b.ts', 'src/engine/checkers/s.ts', 'src/web/panels/p.ts'].map(
      (other) => source(other, ''),
    );
    expect(tidy.forbiddenImports([source(path, text), ...others], table).join()).toContain(finding);
  });

  test.each([
    ['web/panels', 'audit/page'],
    ['web/app', 'lessons/page'],
    ['web/panels', 'figures'],
    ['offers/menus', 'scene/diagram'],
    ['story/sentence', 'offers/actions'],
    ['offers/actions', 'offers/available'],
    ['story/commands', 'story/situations'],
    ['scene/diagram', 'story/situations'],
    ['scene/ring', 'story/situations'],
    ['scene/shards', 'offers/menus'],
    ['scene/diagram', 'scene/signs'],
    ['scene/draw', 'scene/ring'],
    ['scene/flow', 'scene/ring'],
  ])('see %s import a type from %s', (from, to) => {
    const importer = source(`src/${from}/a.ts`, `import type { B } from '../../${to}/b';`);
    expect(tidy.forbiddenImports([importer, source(`src/${to}/b.ts`, '')], table)).toEqual([
      `src/${from}/a.ts: ${from} may not import types of ${to} (src/${to}/b.ts)`,
    ]);
  });

  test("let a view import the headline's subject", () => {
    const view = source('src/scene/ring/a.ts', "import { wholeWorld } from '../../story/subjects/subject';");
    expect(tidy.forbiddenImports([view, source('src/story/subjects/subject.ts', '')], table)).toEqual([]);
  });

  test('let types pass where only types may', () => {
    const type = source('src/engine/survey/view.ts', "import type { S } from '../checkers/s';");
    expect(tidy.forbiddenImports([type, source('src/engine/checkers/s.ts', '')], table)).toEqual([]);
  });

  test('see two folders that import each other', () => {
    const oneWay = [source('p/a/one.ts', "import '../b/one';"), source('p/b/one.ts', '')];
    expect(tidy.folderCycles(oneWay, 'p/')).toEqual([]);
    expect(tidy.folderCycles([...oneWay, source('p/b/two.ts', "import '../a/one';")], 'p/')).toEqual([
      'a -> b -> a',
    ]);
  });

  test('see a cycle through three folders', () => {
    const files = [
      source('p/a/one.ts', "import '../b/one';"),
      source('p/b/one.ts', "import '../c/one';"),
      source('p/c/one.ts', "import '../a/two';"),
      source('p/a/two.ts', ''),
    ];
    expect(tidy.folderCycles(files, 'p/')).toEqual(['a -> b -> c -> a']);
  });

  test('see a folder and its subfolder that import each other', () => {
    const files = [
      source('p/a/one.ts', "import './b/one';"),
      source('p/a/b/one.ts', "import '../two';"),
      source('p/a/two.ts', ''),
    ];
    expect(tidy.folderCycles(files, 'p/')).toEqual(['a -> a/b -> a']);
    expect(tidy.folderCycles(files, 'p/', 1)).toEqual([]);
  });

  test('see a cycle, even one of types', () => {
    const ring = [
      source('src/web/store/a.ts', "import type { B } from './b';"),
      source('src/web/store/b.ts', "export * from './a';"),
    ];
    expect(tidy.cycles(ring)).toEqual(['src/web/store/a.ts -> src/web/store/b.ts -> src/web/store/a.ts']);
  });

  test.each([
    ['const t = Date.now();', 'Date'],
    ['const r = Math.random();', 'Math.random'],
    ["const r = Math['ran' + 'dom']();", 'Math[…]'],
    ['setTimeout(f, 1);', 'setTimeout'],
    ['const c = structuredClone(a);', 'structuredClone'],
    ['const f = async () => 1;', 'async'],
    ['globalThis.Date;', 'globalThis'],
  ])('see the impurity in %s', (text, name) => {
    expect(tidy.impurities(source('src/engine/a.ts', text))).toEqual([`src/engine/a.ts: ${name}`]);
  });

  test('leave other uses of such names alone', () => {
    expect(
      tidy.impurities(
        source('src/engine/a.ts', 'const a = { window: 1 }; a.window; Math.floor(1); /* Date */'),
      ),
    ).toEqual([]);
  });

  test.each([
    'let n = 0;',
    'export const seen = new Map<string, number>();',
    'const all: string[] = [];',
    'const table = { a: 1 };',
    'const table: Record<string, number> = {};',
    'const cells = new Uint8Array(4) as Uint8Array;',
    'class A { static n = 0 }',
  ])('see the state in %s', (text) => {
    expect(tidy.mutableState(source('src/engine/a.ts', text))).toHaveLength(1);
  });

  test.each([
    'const n = 1;',
    "const kinds = ['a', 'b'] as const;",
    'const kinds: readonly string[] = [];',
    'const table: ReadonlyMap<string, number> = new Map();',
    'const table: ArrayLike<number> = new Uint16Array(256);',
    'const defaults: Config = { masters: 3 };',
    'export function f() { let n = 0; return n; }',
  ])('accept the constant %s', (text) => {
    expect(tidy.mutableState(source('src/engine/a.ts', text))).toEqual([]);
  });

  test('see bad folders, long files and postMessage in the wrong place', () => {
    expect(tidy.misplaced([source('src/web/store/utils/a.ts', '')], table)).toHaveLength(1);
    expect(
      tidy.misplaced([source('src/web/store/a.ts', '\n'.repeat(tidy.longestFile + 1))], table),
    ).toHaveLength(1);
    expect(
      tidy.misplaced([source('src/web/store/a.ts', 'window.parent.postMessage(1)')], table),
    ).toHaveLength(1);
    expect(tidy.misplaced([source('src/worker/a.ts', 'postMessage(1)')], table)).toEqual([]);
  });

  test('see names that differ only in case, of modules and of folders', () => {
    expect(tidy.caseCollisions(['a/Story.tsx', 'a/story.ts'])).toEqual(['a/Story and a/story']);
    expect(tidy.caseCollisions(['a/Why.tsx', 'a/why/index.ts'])).toEqual(['a/Why and a/why']);
    expect(tidy.caseCollisions(['a/Story.tsx', 'a/story.css', 'b/story.ts'])).toEqual([]);
  });

  test('see dead files, and follow workers and lazy imports to live ones', () => {
    const main = source(
      'src/web/app/main.tsx',
      "import W from '../../worker/entry?worker'; import('../../i18n/ko');",
    );
    const found = tidy.deadFiles(
      [main, source('src/worker/entry.ts', ''), source('src/i18n/ko.ts', ''), source('src/old.ts', '')],
      ['src/web/app/main.tsx'],
    );
    expect(found).toEqual(['src/old.ts']);
  });

  const paths = ['src/web/store/state.ts', 'src/story/cuts.ts', 'src/scene/cuts.ts', 'docs/cli.md'];

  test.each([
    ['src/web/a.ts', '// See gone.ts.', 'gone.ts does not exist'],
    ['src/web/a.tsx', 'const a = 1; /** `panels/state.ts` has it. */', 'panels/state.ts does not exist'],
    ['src/web/a.ts', '// See ore/state.ts', 'ore/state.ts does not exist'],
    ['src/web/a.ts', '// See ../state.ts', '../state.ts does not exist'],
    ['src/web/a.css', '/* As in gone.css */', 'gone.css does not exist'],
    ['src/web/a.ts', '// See cuts.ts', 'cuts.ts needs its folder'],
  ])('see the stale name in %s: %s', (path, text, finding) => {
    expect(tidy.staleFileNames([source(path, text)], paths)).toEqual([`${path}: ${finding}`]);
  });

  test.each([
    '// See state.ts, store/state.ts, ../web/store/state.ts and docs/cli.md.',
    '// See cuts.ts and story/cuts.ts.',
    '// Source: cluster.c, server.h and redis.conf.',
    '// See https://example.org/page.html, and all *.long.test.ts.',
    "const name = 'gone.ts';",
  ])('accept the names in %s', (text) => {
    expect(tidy.staleFileNames([source('src/scene/a.ts', text)], paths)).toEqual([]);
  });

  test('see rules without a test and tests without a rule', () => {
    const spec = '## Failure\n- **F4** A minority never marks FAIL.\nF5. Another; see also F9.\n';
    expect(tidy.ruleGaps(spec, ["test('[F4] quiet', () => x[F5] + '[F5');", '# [F7] a transcript'])).toEqual([
      'F5 is stated and no test quotes it',
      'F7 is quoted and stated nowhere',
    ]);
  });
});
