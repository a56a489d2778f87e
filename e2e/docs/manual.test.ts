// The manual's contents page is complete, and its transcripts and snippets are right.
// Boundary: examples.long.test.ts runs the other transcripts, the figures, the commands and the programs.
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { argumentsOf } from '../../src/node/cli/command.ts';
import type { Command } from '../../src/node/cli/command.ts';
import { commands } from '../../src/node/cli/commands.ts';
import { parseQuery } from '../../src/runs/urls/query.ts';
import { isWrongAction, readAction } from '../../src/runs/transcript/index.ts';
import {
  commandLinesIn,
  examples,
  examplesOf,
  manualPages,
  read,
  runExample,
  showsResults,
  transcripts,
} from './manual.ts';

const { version } = manifest;

test('the contents list every page once', () => {
  const listed = read('docs/contents.md').match(/(?<=^- \[.+\]\().+\.md(?=\): )/gm) ?? [];
  expect(['contents.md', ...listed].map((page) => `docs/${page}`).toSorted()).toEqual(manualPages);
});

test('every example has a language that a test reads', () => {
  const known = ['hashslot', 'text', 'sh', 'yaml', 'js', 'json', 'html', 'markdown'];
  expect(examples.filter(({ language }) => !known.includes(language))).toEqual([]);
});

test.each(transcripts.filter(showsResults))('the transcript at $place prints its results', ({ text }) => {
  expect(runExample(text).text.trimEnd()).toBe(text);
});

test('every command line names a command and its options', () => {
  const known: Readonly<Record<string, Command>> = commands;
  const lines = examplesOf('sh', 'yaml').flatMap(commandLinesIn);
  expect(lines.length).toBeGreaterThan(20);
  for (const { argv } of lines.filter((line) => !/(?:-h|--help)$/.test(line.argv.join()))) {
    const [name = '', ...words] = argv;
    expect(() => argumentsOf(known[name] as Command, words), argv.join(' ')).not.toThrow();
  }
});

test('every action for curl, and every query of the page, is valid', () => {
  const text = manualPages.map(read).join('\n');
  const actions = text.match(/(?<= -d ').*?(?=')/g) ?? [];
  const queries = text.match(/(?<=`|\.html)\?\w+=[^`"\s)]+/g) ?? [];
  expect(Math.min(actions.length, queries.length)).toBeGreaterThan(0);
  expect(actions.map((json) => readAction(JSON.parse(json))).filter(isWrongAction)).toEqual([]);
  expect(queries.flatMap((query) => parseQuery(query).problems)).toEqual([]);
});

test('the manual is true before and after a release, so publishing need not change it', () => {
  const pages = ['README.md', ...manualPages];
  const dated = /hashslot-\d\S*\.tgz|not in a registry|unpublished|not (?:yet )?published/i;
  expect(pages.filter((page) => dated.test(read(page)))).toEqual([]);
});

test('the changelog has an entry for this version', () => {
  expect(read('CHANGELOG.md').match(/(?<=^## )\d.*/m)?.[0]).toBe(version);
});
