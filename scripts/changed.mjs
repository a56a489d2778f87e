// `npm run test:changed`: the types, and the lint and quick tests of what has changed.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from './install.mjs';
import { build, format, lint, playwright, types, vitest } from './runners.mjs';
import { recordings, testFiles } from './suites.mjs';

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

/** @type {readonly (readonly [RegExp, string])[]} files whose tests are in another folder */
const testedElsewhere = [
  [/^src\/engine\//, 'src/runs/transcript/transcripts.test.ts'],
  [/^(?:docs\/|[A-Z.a-z]+\.md$)/, 'e2e/docs/'],
  [/^src\/.*\.tsx?$/, 'src/tidy.test.ts'],
];

/**
 * A changed test runs itself, whatever its size. Any other file has the quick tests of its folder, or of the nearest one above.
 * @param {string} file
 * @param {readonly string[]} all
 */
export function testsFor(file, all) {
  if (all.includes(file)) return [file];
  const quick = all.filter((test) => !/\.(?:long|nightly)\.test\.ts$|\.spec\.ts$/.test(test));
  let folder = posix.dirname(file);
  while (folder !== '.' && !quick.some((test) => posix.dirname(test) === folder))
    folder = posix.dirname(folder);
  const others = testedElsewhere.filter(([pattern]) => pattern.test(file)).map(([, path]) => path);
  return quick.filter(
    (test) => posix.dirname(test) === folder || others.some((path) => test.startsWith(path)),
  );
}

/** @returns {import('./suites.mjs').Suite} */
export function changed() {
  const [files, all] = [changedFiles(), testFiles()];
  const code = files.filter((file) => /\.(?:tsx?|m?js)$/.test(file) && existsSync(join(root, file)));
  const tests = [...new Set(files.flatMap((file) => testsFor(file, all)))];
  const journeys = tests.filter((file) => file.endsWith('.spec.ts'));
  const units = tests.filter((file) => !journeys.includes(file));
  const hasReplies = files.some((file) => /^(?:src\/engine\/server|e2e\/redis\/recordings)\//.test(file));
  return [
    { types, ...(code.length > 0 && { lint: lint(...code) }), format },
    {
      ...(units.length > 0 && { unit: vitest(...units) }),
      ...(hasReplies && { recordings: recordings('redis-7.0') }),
    },
    ...(journeys.length > 0 ? [{ build: build() }, { browser: playwright(...journeys) }] : []),
  ];
}
