// The package as people get it: installed both ways, it opens the page, runs a transcript, serves a client and steps the engine.
// Source: README.md and docs/, whose examples run here word for word. Boundary: two installs serve all tests.
import { spawn } from 'node:child_process';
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
import { serve as serveFiles } from '../../scripts/serve.mjs';
import * as bridge from '../node/bridge';
import type * as declared from '../node/bridge/served';
import { freePorts } from '../node/bridge/testdata/testing';
import { installFile, installFromGit, run } from './testdata/install';

const inside = mkdtempSync(join(tmpdir(), 'hashslot-package-'));
const projects = { 'the file of npm run package': '', 'a git address': '' };
const ways = Object.keys(projects) as (keyof typeof projects)[];
let browser: Browser | null = null;

beforeAll(async () => {
  const [fromFile, fromGit, executablePath] = await Promise.all([
    installFile(inside),
    installFromGit(inside),
    findOrInstallChromium(),
  ]);
  projects['the file of npm run package'] = fromFile;
  projects['a git address'] = fromGit;
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  if (executablePath) browser = await chromium.launch({ executablePath, args });
}, 300_000);

afterAll(async () => {
  await browser?.close();
  rmSync(inside, { recursive: true, force: true });
}, 60_000);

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

describe.each(ways)('installed from %s', { timeout: 60_000 }, (way) => {
  test('opens the page', async () => {
    const program = spawn(process.execPath, [hashslot(projects[way]), 'open']);
    try {
      const [said] = (await once(program.stdout, 'data')) as [Buffer];
      await look(/http:\S+/.exec(said.toString())?.[0] ?? '');
    } finally {
      program.kill();
    }
    expect(await once(program, 'close')).toEqual([0, null]);
  });

  test('runs a transcript', async () => {
    const file = join(root, 'src/engine/testdata/failover.txt');
    const { stdout } = await run('npx', ['--no', 'hashslot', 'run', file], {
      cwd: projects[way],
      shell: process.platform === 'win32',
    });
    expect(stdout).toBe(readFileSync(file, 'utf8'));
  });

  test("serves the README's client", async () => {
    const program = example('README.md', "from 'hashslot/bridge'").replaceAll('7000', `${await freePorts()}`);
    expect((await evaluate(projects[way], program)).split('\n').at(-1)).toBe('Grace');
  });

  test('steps the engine, also from CommonJS', async () => {
    const program = example('docs/engine.md', "from 'hashslot/engine'");
    const said = await evaluate(projects[way], program);
    expect(said).toMatch(/^n4 is a master after 4\.\d+ s, run [0-9a-f]{16}$/);
    const common = program.replace(/import (.*) from (.*);/, 'const $1 = await import($2);');
    expect(await evaluate(projects[way], `(async () => {${common}})()`, 'commonjs')).toBe(said);
  });
});

/** Every file with its content. */
const contents = (folder: string): readonly (readonly [string, string])[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .toSorted()
    .map((path) => [path.slice(folder.length), readFileSync(path, 'latin1')]);

test('both are the same package: small, and without dependencies', () => {
  const [one = [], other] = ways.map((way) => contents(join(projects[way], 'node_modules/hashslot')));
  expect(other?.map(([path]) => path)).toEqual(one.map(([path]) => path));
  const differ = one.filter(([, content], i) => content !== other?.[i]?.[1]).map(([path]) => path);
  expect(differ).toEqual(['/package.json']); // install.ts leaves tools out
  expect(one.reduce((sum, [, content]) => sum + content.length, 0)).toBeLessThan(3_000_000);
  const { dependencies, private: isPrivate } = JSON.parse(
    one.find(([path]) => path === '/package.json')?.[1] ?? '',
  ) as Readonly<Record<string, unknown>>;
  expect([dependencies, isPrivate]).toEqual([undefined, undefined]);
  expect(readdirSync(join(projects['a git address'], 'node_modules')).toSorted()).toEqual([
    '.bin',
    '.package-lock.json',
    'hashslot',
    'ioredis',
  ]);
});

test('without its built files it says how to mend that', async () => {
  const from = join(projects['a git address'], 'node_modules/hashslot');
  const folder = join(inside, 'not-built');
  cpSync(from, folder, { recursive: true, filter: (path) => path !== join(from, 'dist') });
  const program = join(folder, 'src/api/hashslot.mjs');
  await expect(run(process.execPath, [program, 'open'])).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('npm install --ignore-scripts=false'),
  });
});

test('a bundler puts the element and the engine into a page', { timeout: 60_000 }, async () => {
  const project = projects['the file of npm run package'];
  const page = join(project, 'page');
  cpSync(join(project, 'node_modules/hashslot/dist/package/site'), join(page, 'public/hashslot'), {
    recursive: true,
  });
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
    await look(`${url}hashslot/?worker=off`); // as if the first worker did not start
  } finally {
    close();
  }
});

/** What programs have done since the first release, what they do with the engine and the element, and some mistakes. */
const typed = `import { serve } from 'hashslot/bridge';
import type { Action, Note, Served, ServeOptions } from 'hashslot/bridge';
import { create } from 'hashslot/engine';
import type { Simulation, Survey, World } from 'hashslot/engine';
import 'hashslot/player';
const options: ServeOptions = { masters: 3, port: 7000, appendonly: 'yes' };
const cluster: Served = await serve(options);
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
const world: World = { masters: 3, latency: 200, formed: true, parameters: { appendonly: 'yes' } };
const run: Simulation = create(world, 7);
for (const action of actions) run.act(action);
const seen: Survey = run.survey();
const role: 'master' | 'replica' | undefined = seen.nodes[0]?.role;
// @ts-expect-error: there is no such setting
create({ master: 3 });
// @ts-expect-error: a role is no number
const wrong: number = seen.nodes[0]?.role;
const player = document.createElement('hashslot-player');
player.act('kill n1').then(() => [role, wrong, player.currentTime]);
player.addEventListener('note', ({ detail }) => detail.type === 'promoted' && detail.at.toFixed(1));
player.addEventListener('error', ({ detail }) => console.warn(detail.trim()));
player.addEventListener('keydown', ({ key }) => key.trim());
player.addEventListener('pause', () => player.play());
`;

test('any TypeScript reads its types', async () => {
  const cwd = projects['the file of npm run package'];
  writeFileSync(join(cwd, 'program.mts'), typed);
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  const options = '--ignoreConfig --strict --noEmit --target es2022 --module nodenext program.mts'.split(' ');
  const checked = await run(process.execPath, [tsc, ...options], { cwd }).catch((error: unknown) => error);
  expect(checked).toMatchObject({ stdout: '' });
});

test('what is declared to programs is what is there', () => {
  const { serve, WrongWorld }: typeof declared = bridge;
  expect([serve.name, new WrongWorld('masters') instanceof Error]).toEqual(['serve', true]);
});
