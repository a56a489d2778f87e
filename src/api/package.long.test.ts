// The package as people get it: installed in each way, it opens the page, runs a transcript, serves a client and steps the engine.
// Source: README.md and docs/, whose examples run here word for word. Boundary: three installs serve all tests.
import { spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import type { Browser } from '@playwright/test';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findOrInstallChromium } from '../../scripts/chromium.mjs';
import { root } from '../../scripts/install.mjs';
import { parameterNames } from '../engine/server/config/parameters';
import { unsimulatedNamesOf } from '../engine/server/config/unsimulated';
import { versions } from '../engine/versions';
import { serveFiles } from '../node/cli/fileServer';
import { copySources, install, installFromGit, installTools, run, shell } from './testdata/install';

const inside = mkdtempSync(join(tmpdir(), 'hashslot-package-'));
const checkout = join(inside, '새 clone');
const tools = join(inside, 'tools');
const projects = { 'a packed file': '', 'a git address': '', 'a folder': '' };
let packed = '';
const ways = Object.keys(projects) as (keyof typeof projects)[];
let browser: Browser | null = null;

/** `npm run package` is `npm pack`, here in a fresh clone without node_modules. */
async function installFromCheckout(): Promise<void> {
  await copySources(checkout);
  packed = (await shell(checkout, 'npm run --silent package')).stdout.trim();
  projects['a packed file'] = await install(join(inside, 'from-file'), `--ignore-scripts "${packed}"`);
  projects['a folder'] = await install(join(inside, 'from-folder'), `--ignore-scripts "${checkout}"`);
  await installTools(tools);
}

beforeAll(async () => {
  [projects['a git address']] = await Promise.all([installFromGit(inside), installFromCheckout()]);
  const executablePath = await findOrInstallChromium();
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  if (executablePath) browser = await chromium.launch({ executablePath, args });
}, 600_000);

// On a busy disk, removing the installs can take as long as making them.
afterAll(async () => {
  await browser?.close();
  rmSync(inside, { recursive: true, force: true });
}, 600_000);

/** The first example of a page that contains this text. */
function example(page: string, text: string): string {
  const found = [...readFileSync(join(root, page), 'utf8').matchAll(/```js\n([^`]*(?:`[^`]+`[^`]*)*)\n```/g)];
  const code = found.map(([, code = '']) => code).find((code) => code.includes(text));
  if (code === undefined) throw new Error(`${page} has no example with ${text}`);
  return code;
}

const evaluate = async (cwd: string, program: string, type = 'module'): Promise<string> =>
  (await run(process.execPath, [`--input-type=${type}`, '--eval', program], { cwd })).stdout.trim();

const hashslot = (cwd: string): string => join(cwd, 'node_modules/hashslot/src/api/hashslot.mjs');

/** Waits until that page shows a running cluster. Without a browser, it only has to be there. */
async function look(address: string, frame = ''): Promise<void> {
  expect((await fetch(address)).status).toBe(200);
  if (!browser) return;
  const page = await browser.newPage();
  const seen = frame === '' ? page : page.frameLocator(frame);
  await page.goto(address);
  await seen.locator('[data-node="n1"][data-role="master"]').first().waitFor();
  await page.close();
}

/** The program prints its address and no warning, serves the page, and ends when it is told to. */
async function expectPage(program: ChildProcessWithoutNullStreams): Promise<void> {
  const closed = once(program, 'close');
  try {
    const [said] = await Promise.race([once(program.stdout, 'data'), once(program.stderr, 'data')]);
    expect(String(said)).toMatch(/^Hashslot runs at http:\/\/(?:localhost|127\.0\.0\.1):\d+\/ /);
    await look(/http:\S+/.exec(String(said))?.[0] ?? '');
  } finally {
    program.kill();
  }
  const [code] = await closed;
  if (process.platform !== 'win32') expect(code).toBe(0); // there, kill() sends no signal that a program could handle
}

test('a checkout serves the page, and npm start leaves its package alone', { timeout: 180_000 }, async () => {
  const start = (...args: string[]) => spawn(process.execPath, args, { cwd: checkout });
  await expectPage(start('scripts/run-ts.mjs', 'src/node/cli/main.ts', 'open', '--port', '0'));
  await expectPage(start('scripts/start.mjs'));
  expect(await evaluate(checkout, "console.log(require('hashslot/engine').create().now)", 'commonjs')).toBe(
    '0',
  );
});

describe.each(ways)('installed from %s', { timeout: 60_000 }, (way) => {
  test('opens the page', () => expectPage(spawn(process.execPath, [hashslot(projects[way]), 'open'])));

  test('runs a transcript', async () => {
    const file = join(root, 'src/engine/testdata/failover.txt');
    const { stdout } = await shell(projects[way], `npx --no hashslot run "${file}"`);
    expect(stdout).toBe(readFileSync(file, 'utf8'));
  });

  test("serves the README's client", async () => {
    const program = example('README.md', "from 'hashslot/bridge'");
    expect((await evaluate(projects[way], program)).split('\n').at(-1)).toBe('Grace');
  });

  test('steps the engine, also from CommonJS', async () => {
    const program = example('docs/engine.md', "from 'hashslot/engine'");
    const said = await evaluate(projects[way], program);
    expect(said).toMatch(/^n4 is a master after 4\.\d+ s, run [0-9a-f]{16}$/);
    const common = program.replace(/import (.*) from (.*);/, 'const $1 = require($2);');
    expect(await evaluate(projects[way], common, 'commonjs')).toBe(said);
  });
});

/** Every file with its content. */
const contents = (folder: string): readonly (readonly [string, string])[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .toSorted()
    .map((path) => [path.slice(folder.length + 1), readFileSync(path, 'latin1')]);

test('the file and git give the same package: small, and without dependencies', () => {
  const [one = [], other] = ways
    .slice(0, 2)
    .map((way) => contents(join(projects[way], 'node_modules/hashslot')));
  expect(other?.map(([path]) => path)).toEqual(one.map(([path]) => path));
  expect(one.filter(([, content], i) => content !== other?.[i]?.[1]).map(([path]) => path)).toEqual([]);
  expect(one.reduce((sum, [, content]) => sum + content.length, 0)).toBeLessThan(18_000_000);
  const { dependencies, private: isPrivate } = JSON.parse(
    one.find(([path]) => path === 'package.json')?.[1] ?? '',
  ) as Readonly<Record<string, unknown>>;
  expect([dependencies, isPrivate]).toEqual([undefined, undefined]);
  expect(readdirSync(join(projects['a git address'], 'node_modules')).toSorted()).toEqual([
    '.bin',
    '.package-lock.json',
    'hashslot',
    'ioredis',
  ]);
});

test('the programs and the site each have a NOTICE of their own libraries', () => {
  const files = contents(join(checkout, 'dist/package'));
  const matches = (file: RegExp, pattern: RegExp) =>
    new Set(
      files
        .filter(([path]) => file.test(path))
        .flatMap(([, text]) => [...text.matchAll(pattern)].map(([, name]) => name)),
    );
  const heading = /^## (\S+) - \d/gm;
  const bundled = matches(/\.[cm]js$/, /^\/\/ (?:\S*\/)?node_modules\/((?:@[^/]+\/)?[^/]+)/gm);
  expect(bundled).toContain('sirv');
  const listed = [...matches(/^NOTICE$/, heading)];
  expect(listed).toEqual(expect.arrayContaining([...bundled])); // the bundler names most sources in a comment, not all
  expect(listed).not.toContain('react');
  expect(matches(/^site.NOTICE$/, heading)).toContain('react');
});

test('the built program starts its threads', async () => {
  const args = ['swarm', '--seeds', '2'];
  await expect(run(process.execPath, [hashslot(projects['a packed file']), ...args])).resolves.toBeDefined();
});

test('import and require give the same names', async () => {
  const program = `import('hashslot/bridge').then((imported) =>
    console.log([imported, require('hashslot/bridge')].map((each) => Object.keys(each).sort()).join(' ')))`;
  const names = 'WrongWorld,serve,startBridge,worldOf';
  expect(await evaluate(projects['a packed file'], program, 'commonjs')).toBe(`${names} ${names}`);
});

test('the Markdown plugins load with import and require, and hashslot site copies what they name', async () => {
  const cwd = projects['a packed file'];
  const program = `for (const name of ['hashslot/remark', 'hashslot/markdown-it'])
    import(name).then((imported) => console.log(typeof imported.default, typeof require(name)))`;
  expect(await evaluate(cwd, program, 'commonjs')).toBe('function function\nfunction function');
  await run(process.execPath, [hashslot(cwd), 'site', 'static/hashslot'], { cwd });
  expect(readdirSync(join(cwd, 'static/hashslot'))).toEqual(
    expect.arrayContaining(['embed.html', 'hashslot.js']),
  );
});

test.each(['a packed file', 'a folder'] as const)(
  'Jest without settings loads %s',
  { timeout: 120_000 },
  async (way) => {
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
  },
);

test.each(['publint --strict', 'attw'])('%s finds no problem', async (tool) => {
  const { code = 0, stdout } = await shell(tools, `npx --no -- ${tool} "${packed}"`).catch((error) => error);
  expect(code === 0 ? null : stdout).toBeNull();
});

test('without its built files it says how to fix that', async () => {
  const from = join(projects['a git address'], 'node_modules/hashslot');
  const folder = join(inside, 'not-built');
  cpSync(from, folder, { recursive: true, filter: (path) => path !== join(from, 'dist') });
  const program = join(folder, 'src/api/hashslot.mjs');
  await expect(run(process.execPath, [program, 'open'])).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining(
      'hashslot is not built. It was packed or installed without running its build script',
    ),
  });
});

test('a bundler puts the element and the engine into a page', { timeout: 60_000 }, async () => {
  const project = projects['a packed file'];
  const page = join(project, 'page');
  await run(process.execPath, [hashslot(project), 'site', join(page, 'public/hashslot')]);
  writeFileSync(
    join(page, 'index.html'),
    '<hashslot-player src="/hashslot/"></hashslot-player><script type="module" src="./main.js"></script>',
  );
  writeFileSync(
    join(page, 'main.js'),
    "import 'hashslot/player'; import { create } from 'hashslot/engine'; document.title = create().hash();",
  );
  await build({ root: page, configFile: false, logLevel: 'error' });
  const { url, close } = await serveFiles({ folder: join(page, 'dist') });
  try {
    await look(url, 'hashslot-player iframe');
    await look(`${url}hashslot/?worker=off`); // as if the worker did not start
  } finally {
    close();
  }
});

/** What programs have done since the first release, what they do with the engine and the element, and some mistakes. */
const typed = `import { serve } from 'hashslot/bridge';
import type { Action, Note, Served, ServeOptions } from 'hashslot/bridge';
import { create } from 'hashslot/engine';
import type { Simulation, Survey, World, WorldOptions } from 'hashslot/engine';
import 'hashslot/player';
import remarkHashslot from 'hashslot/remark';
remarkHashslot({ src: '/docs/hashslot/' });
const options: ServeOptions = { masters: 3, port: 7000, appendonly: 'yes' };
declare const cluster: Awaited<ReturnType<typeof serve>> & Served;
const verbs: readonly ('kill' | 'restart' | 'freeze' | 'thaw')[] = ['kill', 'restart'];
for (const type of verbs) cluster.act({ type, id: 'n1' });
const actions: Action[] = [
  { type: 'cut', from: ['n1'], to: ['clients'], oneWay: false },
  { type: 'heal' },
  { type: 'link', from: 'n1', to: 'n2', latency: 5000, loss: 0.1 },
  { type: 'command', id: 'n1', argv: ['PING'] },
  { type: 'operate', argv: ['check', 'n1'], answers: ['yes'] },
  { type: 'add' },
];
const stop: () => void = cluster.notes((note: Note) => void note.causes);
// @ts-expect-error: nothing explodes
actions.push({ type: 'explode', id: 'n1' });
// @ts-expect-error: a time is a number
actions.push({ type: 'disk', id: 'n1', stall: '3s' });
stop();
cluster.notes((note) => note.type === 'promoted' && note.epoch.toFixed() + String(note['other']));
cluster.until('promoted').then(({ slots }) => slots.trim());
// @ts-expect-error: there is no such note
cluster.until('promotd');
// @ts-expect-error: there is no such option
serve({ masterz: 3 });
const world: World = { masters: 3, latency: 200, formed: true, parameters: { appendonly: 'yes' } };
const run: Simulation = create(world, 7);
const spelled: WorldOptions = { latency: '5ms', 'node-timeout': 2000, seed: 7, appendonly: true };
[serve(options), serve(world), serve(spelled), create(spelled), create(options)];
create({ ${[...parameterNames, ...new Set(versions.flatMap(unsimulatedNamesOf))].map((name) => `'${name}': undefined`).join()} });
for (const action of actions) run.act(action);
const seen: Survey = run.survey();
const role: 'master' | 'replica' | undefined = seen.nodes[0]?.role;
// @ts-expect-error: there is no such setting
create({ master: 3 });
// @ts-expect-error: a role is no number
const wrong: number = seen.nodes[0]?.role;
const player = document.createElement('hashslot-player');
player.act('kill n1').then(() => [role, wrong, player.currentTime]);
player.command('GET foo', 'n1').then(({ text, isError }) => isError && text.trim());
player.addEventListener('note', ({ detail }) => detail.type === 'promoted' && detail.at.toFixed(1));
player.addEventListener('error', ({ detail }) => console.warn(detail.trim()));
player.addEventListener('keydown', ({ key }) => key.trim());
player.addEventListener('pause', () => player.play());
`;

test.each(['program.mts', 'program.cts'])('TypeScript reads its types in %s', async (file) => {
  const cwd = projects['a packed file'];
  writeFileSync(join(cwd, file), typed);
  const released = readFileSync(join(root, 'src/api/testdata/released.ts'), 'utf8');
  writeFileSync(join(cwd, `released-${file}`), released.replaceAll("'../bridge'", "'hashslot/bridge'"));
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  const options = '--ignoreConfig --strict --noEmit --target es2022 --module node16'.split(' ');
  const checked = await run(process.execPath, [tsc, ...options, file, `released-${file}`], { cwd }).catch(
    (error: unknown) => error,
  );
  expect(checked).toMatchObject({ stdout: '' });
});
