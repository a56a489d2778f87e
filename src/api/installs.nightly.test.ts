// The package from a fresh clone, installed in each way, and read by the tools of other projects.
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { root } from '../../scripts/install.mjs';
import { copySources, install, installFromGit, installTools, run, shell } from './testdata/install.ts';
import { contents, evaluate, example, expectPage, testMainJobs } from './testdata/installed.ts';

const inside = mkdtempSync(join(tmpdir(), 'hashslot-package-'));
const checkout = join(inside, '새 clone');
const tools = join(inside, 'tools');
const projects = { 'a packed file': '', 'a git address': '', 'a folder': '' };
let packed = '';
const ways = Object.keys(projects) as (keyof typeof projects)[];

/** Runs `npm run package` in a fresh clone without node_modules, and installs the file and the folder. */
async function installFromCheckout(): Promise<void> {
  await copySources(checkout);
  packed = (await shell(checkout, 'npm run --silent package')).stdout.trim();
  projects['a packed file'] = await install(join(inside, 'from-file'), `--ignore-scripts "${packed}"`);
  projects['a folder'] = await install(join(inside, 'from-folder'), `--ignore-scripts "${checkout}"`);
  await installTools(tools);
}

beforeAll(async () => {
  [projects['a git address']] = await Promise.all([installFromGit(inside), installFromCheckout()]);
}, 600_000);

// On a busy disk, removing the installs can take as long as making them.
afterAll(() => {
  rmSync(inside, { recursive: true, force: true });
}, 600_000);

test('a checkout serves the page, and npm start leaves its package alone', async () => {
  const start = (...args: string[]) => spawn(process.execPath, args, { cwd: checkout });
  await expectPage(start('src/node/cli/main.ts', 'open', '--port', '0'));
  await expectPage(start('scripts/start.mjs'));
  expect(await evaluate(checkout, "console.log(require('hashslot/engine').create().now)", 'commonjs')).toBe(
    '0',
  );
});

describe.each(ways)('installed from %s', (way) => testMainJobs(() => projects[way]));

test('the file and git give the same package, but only git needs scripts', () => {
  const [one = [], fromGit] = ways
    .slice(0, 2)
    .map((way) => contents(join(projects[way], 'node_modules/hashslot')));
  const withoutScripts = (manifest: string): string =>
    `${JSON.stringify({ ...JSON.parse(manifest), scripts: undefined }, null, 2)}\n`;
  const other = fromGit?.map(([path, text]) => [path, path === 'package.json' ? withoutScripts(text) : text]);
  expect(other?.map(([path]) => path)).toEqual(one.map(([path]) => path));
  expect(one.filter(([, content], i) => content !== other?.[i]?.[1]).map(([path]) => path)).toEqual([]);
  expect(readdirSync(join(projects['a git address'], 'node_modules')).toSorted()).toEqual([
    '.bin',
    '.package-lock.json',
    'hashslot',
    'ioredis',
  ]);
});

test('packing and installing leave the pages of a checkout as they are', () => {
  expect(contents(join(checkout, 'docs'))).toEqual(contents(join(root, 'docs')));
});

test.each(['a packed file', 'a folder'] as const)('Jest without settings loads %s', async (way) => {
  const cwd = projects[way];
  const program = example('docs/clients.md', "require('hashslot/bridge')");
  const steps = `test('the released hash', () => {
    const run = require('hashslot/engine').create({ masters: 3, replicas: 1, 'cluster-node-timeout': 2000 }, 7);
    run.runUntil(1e6);
    run.act({ type: 'kill', id: 'n1' });
    run.restore(run.checkpoint());
    run.runUntil(8e6);
    expect(run.hash()).toBe('7726c07a794d3b04');
  });`;
  writeFileSync(join(cwd, 'redis.test.js'), `${program}\n${steps}`);
  const { stdout } = await run(process.execPath, [join(tools, 'node_modules/jest/bin/jest.js'), '--json'], {
    cwd,
  });
  expect(JSON.parse(stdout)).toMatchObject({ success: true, numPassedTests: 2 });
});

test.each(['publint --strict', 'attw'])('%s finds no problem', async (tool) => {
  const { code = 0, stdout } = await shell(tools, `npx --no -- ${tool} "${packed}"`).catch((error) => error);
  expect(code === 0 ? null : stdout).toBeNull();
});
