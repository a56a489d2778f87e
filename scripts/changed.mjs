// `npm run test:changed`: the types, the lint of what has changed, and the tests that it can reach.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { areaOf, isUnitFile, testFiles } from './areas.mjs';
import { root } from './install.mjs';
import { bundled } from './run-ts.mjs';
import { build, format, lint, playwright, types, vitest } from './runners.mjs';
import { quickJourneys, recordings } from './suites.mjs';

/** @param {string[]} args */
const git = (...args) =>
  execFileSync('git', [...args, '-z'], { cwd: root, encoding: 'utf8' })
    .split('\0')
    .filter(Boolean);

/** What is not committed yet, or else the last commit. */
function changedFiles() {
  const edited = [
    ...git('diff', '--name-only', 'HEAD'),
    ...git('ls-files', '--others', '--exclude-standard'),
  ];
  return edited.length > 0 ? edited : git('show', '--name-only', '--format=');
}

/** @typedef {import('./tidy.ts').Table} Table */

/** @type {(folder: string, table: Table) => Set<string>} the folder, and all that may import it, also through others */
function importersOf(folder, { folders }) {
  const reached = new Set([folder]);
  for (const imported of reached)
    for (const [name, allowed] of Object.entries(folders)) if (allowed.includes(imported)) reached.add(name);
  return reached;
}

/**
 * The tests that a changed file can reach. An unknown file reaches all.
 * @param {string} file
 * @param {readonly string[]} all
 * @param {Table} table
 */
export function testsFor(file, all, table) {
  if (/\.(?:test|spec)\.ts$/.test(file)) return all.filter((test) => test === file);
  if (/^(?:docs\/|\w+\.md$)/.test(file))
    return all.filter((test) => /^(?:e2e\/docs|src\/web\/manual)\//.test(test));
  const area = areaOf(file);
  if (area && file.startsWith('e2e/'))
    return all.filter((test) => test.startsWith('e2e/') && area.tests.test(test));
  /** @param {string} path */
  const isInTable = (path) => path.startsWith('src/') && table.folderOf(path) in table.folders;
  if (!isInTable(file)) return all;
  const reached = importersOf(table.folderOf(file), table);
  return all.filter((test) =>
    isInTable(test)
      ? reached.has(table.folderOf(test))
      : areaOf(test)?.dependsOn.some((folder) => reached.has(folder)),
  );
}

/**
 * Nearly every change reaches the page. So of the journeys, only the quick ones run, and those that have changed.
 * @returns {Promise<import('./suites.mjs').Suite>}
 */
export async function changed() {
  /** @type {typeof import('./importTable.ts')} */
  const { table } = await import(pathToFileURL(await bundled('scripts/importTable.ts')).href);
  const files = changedFiles();
  const all = testFiles();
  const code = files.filter((file) => /\.(?:tsx?|m?js)$/.test(file) && existsSync(join(root, file)));
  const tests = [...new Set(files.flatMap((file) => testsFor(file, all, table)))];
  const units = tests.filter(
    (file) => isUnitFile(file) || (file.endsWith('.test.ts') && files.includes(file)),
  );
  const journeys = tests.filter((file) => file.endsWith('.spec.ts'));
  const edited = journeys.filter((file) => files.includes(file));
  /** @type {(import('./suites.mjs').Suite[number] | false)[]} */
  const stages = [
    { types, ...(code.length > 0 && { lint: lint(...code) }), format },
    tests.some((file) => areaOf(file)?.needsBuild) && { build: build() },
    tests.some((file) => file.startsWith('e2e/redis/')) && { recordings: recordings('redis-7.0') },
    units.length > 0 && { unit: vitest(...units) },
    journeys.length > edited.length && { browser: quickJourneys },
    edited.length > 0 && { browser: playwright(...edited) },
  ];
  return stages.filter((stage) => stage !== false);
}
