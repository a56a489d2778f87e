// Every link, anchor, npm script and path that the documentation names exists, and the manual needs no source file.
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { brokenMentions, brokenReferences } from './links.ts';

const { scripts } = manifest;

describe('the references of', () => {
  const within = (folder: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
      (name) => `${folder}/${name.replaceAll('\\', '/')}`,
    );
  const paths = [
    ...readdirSync('.'),
    ...['.ci', '.github', 'docs', 'e2e', 'public', 'scripts', 'src'].flatMap(within),
  ];
  const project = {
    paths,
    scripts: Object.keys(scripts),
    read: (path: string) => readFileSync(path, 'utf8'),
  };

  test.each(
    paths.filter((path) =>
      /^(?:docs\/.*|[A-Z]+|e2e\/.*README|src\/\w+\/README|src\/audit\/SPEC)\.md$/.test(path),
    ),
  )('%s are valid', (page) => {
    expect(brokenReferences(page, project)).toEqual([]);
  });

  test('a term are valid only if the glossary has its entry', () => {
    const text = '[a](glossary.md#hash-tag) [b](ko/glossary.md#hash-tag) [c](glossary.md#hamster)';
    const read = (path: string): string => (path === 'docs/a.md' ? text : project.read(path));
    expect(brokenReferences('docs/a.md', { ...project, read })).toEqual([
      'docs/a.md:1: docs/glossary.md has no heading #hamster',
    ]);
  });

  test('messages, the help and comments are valid', () => {
    const sources = paths.filter(
      (path) => /\.(?:tsx?|mjs)$/.test(path) && !/\.(?:test|spec)\.ts$|^e2e\/docs\//.test(path),
    );
    expect(sources.flatMap((path) => brokenMentions(path, project))).toEqual([]);
  });
});

describe('the check', () => {
  const check = (page: string, text: string): string[] =>
    brokenReferences(page, {
      scripts: ['test:long'],
      paths: [page, 'docs/b.md', 'src/en', 'src/en/a.ts', 'src/SPEC.md'],
      read: (path) =>
        path === page ? text : '# The `redis.conf` file\n## Keys\n## Keys\n```\n# comment\n```',
    });

  test.each([
    ['[b](B.md)', 'docs/B.md does not exist'],
    ['| ![b](b.png) |', 'docs/b.png does not exist'],
    ['<img alt="b" src="b.png">', 'docs/b.png does not exist'],
    ['[b]: c.md', 'docs/c.md does not exist'],
    ['[b](b.md#comment)', 'docs/b.md has no heading #comment'],
    ['[b](#keys)', 'docs/a.md has no heading #keys'],
    ['```\nnpm run --silent long\n```', 'there is no script long'],
    ['`src/{en,ko}/a.ts`', 'src/{en,ko}/a.ts does not exist'],
    ['`src/en/*.css`', 'src/en/*.css does not exist'],
    ['[a](../src/en/a.ts)', 'src/en/a.ts is a source file'],
    ['`cat src/en/a.ts`', 'src/en/a.ts is a source file'],
  ])('rejects %j', (text, problem) => {
    expect(check('docs/a.md', `# A\n\n${text}`)).toEqual([`docs/a.md:3: ${problem}`]);
  });

  test('finds the pages that a program names', () => {
    const program = "warn('See docs/b.md#keys, docs/b.md#gone and docs/reference/c.md.')";
    const read = (path: string): string => (path === 'a.ts' ? program : '# Keys');
    expect(brokenMentions('a.ts', { scripts: [], paths: ['docs/b.md'], read })).toEqual([
      'a.ts: docs/b.md has no heading #gone',
      'a.ts: docs/reference/c.md does not exist',
    ]);
  });

  test.each([
    ['docs/a.md', '[b](b.md#the-redisconf-file) [b](b.md#keys-1) [c](https://your.site/c.md) `[d](d.md)`'],
    ['docs/a.md', '[the rules](../src/SPEC.md) `npm run test:long`'],
    ['CONTRIBUTING.md', '[a](src/en/a.ts) `src/en/` `src/en/NAME.ts` `src/**/*.ts`'],
  ])('accepts in %s: %s', (page, text) => {
    expect(check(page, text)).toEqual([]);
  });
});
