// The areas of the tests. A test's area says in which job of a merge it runs. Boundary: suites.mjs makes the steps.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './install.mjs';

/**
 * @typedef {object} Area
 * @property {string} name
 * @property {RegExp} tests
 * @property {string[]} steps its other checks
 * @property {string[]} dependsOn the folders of importTable.ts that its tests outside src use, with all that those may import
 * @property {boolean} needsBuild
 */

/** @type {readonly Area[]} */
export const areas = [
  {
    name: 'engine',
    tests: /^(?:src\/(?:engine|runs|worker|node\/cli\/swarm)|e2e\/redis)\//,
    steps: ['recordings', 'newer-recordings', 'oracle'],
    dependsOn: ['worker'],
    needsBuild: false,
  },
  {
    name: 'story',
    tests: /^(?:src\/(?:lessons|i18n|story|offers|scene|export|web\/(?:articles|gallery))|e2e\/judges)\//,
    steps: [],
    dependsOn: ['export', 'audit/logs'],
    needsBuild: false,
  },
  {
    name: 'tools',
    tests:
      /^(?:src\/(?:audit|node(?!\/cli\/swarm)|api|web\/(?:manual|site)|tidy)|e2e\/(?:docs|bench)|scripts)\b/,
    steps: ['types', 'lint', 'format', 'bridge'],
    dependsOn: ['api', 'web/manual'],
    needsBuild: true,
  },
  {
    name: 'page',
    tests: /^(?:src\/web(?!\/(?:articles|gallery|manual|site))|e2e\/(?:browser|crossBrowser|screens))\//,
    steps: ['build', 'browser', 'screens'],
    dependsOn: ['web/editor'],
    needsBuild: true,
  },
];

/** @param {string} name of a step, or the path of a test file */
export const areaOf = (name) => areas.find(({ tests, steps }) => tests.test(name) || steps.includes(name));

/** Every file with tests, from the root. */
export const testFiles = () =>
  ['src', 'scripts', 'e2e']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.(?:test|spec)\.ts$/.test(path));

/** @param {string} file whether Vitest runs it before a merge */
export const isUnitFile = (file) => /(?<!\.nightly)\.test\.ts$/.test(file);
