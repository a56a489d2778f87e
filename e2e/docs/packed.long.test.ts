// The Markdown files and the messages of the packed package send a reader only to what the package has.
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { tempFolder } from '../../src/node/cli/testdata/program.ts';
import { parseQuery } from '../../src/runs/urls/query.ts';
import { brokenMentions, deadLinks } from './links.ts';

const inside = tempFolder();
const folder = join(inside, 'package');
const paths: string[] = [];
const project = { paths, scripts: [], read: (path: string) => readFileSync(join(folder, path), 'utf8') };
const pages = () => paths.filter((path) => /^(?!dist\/).*\.md$/.test(path));

beforeAll(() => {
  const file = execFileSync(process.execPath, ['scripts/pack.mjs', '--no-build', inside], {
    encoding: 'utf8',
  });
  execFileSync('tar', ['-xzf', file.trim(), '-C', inside]);
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    paths.push(path.replaceAll('\\', '/'));
}, 180_000);

test('no link, picture or anchor is dead', () => {
  expect(pages()).toEqual(
    expect.arrayContaining(['README.md', 'CHANGELOG.md', 'docs/README.md', 'src/engine/SPEC.md']),
  );
  expect(pages().flatMap((page) => deadLinks(page, project))).toEqual([]);
});

test('hashslot open serves each address that a page says to add', () => {
  const text = pages().map(project.read).join('\n');
  const added = [...text.matchAll(/\([^()`]*`npx hashslot open`[^()`]*`([^`]+)`/g)].map(
    ([, path = '']) => path,
  );
  for (const start of ['?design', '?lesson=', '?scenario=', 'editor/'])
    expect(added.filter((path) => path.startsWith(start))).not.toEqual([]);
  const wrong = added.filter((path) => {
    const { pathname, search } = new URL(path, 'http://localhost/');
    const file = posix.join('dist/package/site', pathname.replace(/\/$/, '/index.html'));
    return !paths.includes(file) || (pathname === '/' && parseQuery(search).problems.length > 0);
  });
  expect(wrong).toEqual([]);
});

test('the help and the messages name only pages that the package has', () => {
  const programs = paths.filter((path) => path.endsWith('.mjs'));
  expect(programs).toContain('dist/package/cli.mjs');
  expect(programs.flatMap((path) => brokenMentions(path, project))).toEqual([]);
});
