// The package as people get it: the last build, packed and installed. installs.nightly.test.ts has the other ways to install it.
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { root } from '../../scripts/install.mjs';
import { parameterNames } from '../engine/server/config/parameters.ts';
import { unsimulatedNamesOf } from '../engine/server/config/unsimulated.ts';
import { versions } from '../engine/versions/index.ts';
import { serveFiles } from '../node/cli/fileServer.ts';
import { MANUAL_META } from '../runs/urls/siteFiles.ts';
import { install, run, shell } from './testdata/install.ts';
import { contents, evaluate, hashslot, look, testMainJobs } from './testdata/installed.ts';

const inside = mkdtempSync(join(tmpdir(), 'hashslot-package-'));
const project = join(inside, 'project');

beforeAll(async () => {
  const { stdout } = await shell(root, `npm run --silent package -- --no-build "${inside}"`);
  await install(project, `--strict-allow-scripts "${stdout.trim()}"`);
}, 180_000);
afterAll(() => rmSync(inside, { recursive: true, force: true }), 180_000);

testMainJobs(() => project);

test('it is small, and has no dependencies or scripts', () => {
  const files = new Map(contents(join(project, 'node_modules/hashslot')));
  expect([...files.values()].reduce((sum, content) => sum + content.length, 0)).toBeLessThan(25_000_000);
  const manifest = JSON.parse(files.get('package.json') ?? '') as Readonly<Record<string, unknown>>;
  expect(['dependencies', 'private', 'scripts'].filter((name) => name in manifest)).toEqual([]);
});

test('the programs and the site each have a NOTICE of their own libraries', () => {
  const files = contents(join(project, 'node_modules/hashslot/dist/package'));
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

test('its site has no manual, and does not link to one', () => {
  const site = join(project, 'node_modules/hashslot/dist/package/site');
  expect(readdirSync(site)).not.toContain('docs');
  expect(readFileSync(join(site, 'index.html'), 'utf8')).not.toContain(MANUAL_META);
});

test('the built program starts its threads', async () => {
  const args = ['swarm', '--seeds', '2'];
  await expect(run(process.execPath, [hashslot(project), ...args])).resolves.toBeDefined();
});

test('import and require give the same names', async () => {
  const program = `import('hashslot/bridge').then((imported) =>
    console.log([imported, require('hashslot/bridge')].map((each) => Object.keys(each).sort()).join(' ')))`;
  const names = 'WrongWorld,serve,startBridge,worldOf';
  expect(await evaluate(project, program, 'commonjs')).toBe(`${names} ${names}`);
});

test('the Markdown plugins load with import and require, and hashslot site copies what they name', async () => {
  const cwd = project;
  const program = `for (const name of ['hashslot/remark', 'hashslot/markdown-it'])
    import(name).then((imported) => console.log(typeof imported.default, typeof require(name)))`;
  expect(await evaluate(cwd, program, 'commonjs')).toBe('function function\nfunction function');
  await run(process.execPath, [hashslot(cwd), 'site', 'static/hashslot'], { cwd });
  expect(readdirSync(join(cwd, 'static/hashslot'))).toEqual(
    expect.arrayContaining(['embed.html', 'hashslot.js']),
  );
});

test('without its built files it says how to fix that', async () => {
  const from = join(project, 'node_modules/hashslot');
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

test('a bundler puts the element and the engine into a page', async () => {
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
  const cwd = project;
  writeFileSync(join(cwd, file), typed);
  const released = readFileSync(join(root, 'src/api/testdata/released.ts'), 'utf8');
  writeFileSync(join(cwd, `released-${file}`), released.replaceAll("'../bridge.ts'", "'hashslot/bridge'"));
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  const options = '--ignoreConfig --strict --noEmit --target es2022 --module node16'.split(' ');
  const checked = await run(process.execPath, [tsc, ...options, file, `released-${file}`], { cwd }).catch(
    (error: unknown) => error,
  );
  expect(checked).toMatchObject({ stdout: '' });
});
