// Names, addresses and passwords are planted in a transcript, which then leaves the product in every way.
// The passwords are random, and are planted in a pasted deployment, a written one, a plain world and the lab.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { describe, expect, test, vi } from 'vitest';
import type { Instant } from '../../../engine/record.ts';
import { markdownItHashslot } from '../../codeBlock/markdownIt.ts';
import { composeOf } from '../../../export/compose/index.ts';
import { figureOf } from '../../picture/index.ts';
import { english } from '../../../i18n/index.ts';
import { hashslot, tempFolder } from '../../../node/cli/testdata/program.ts';
import { printLink } from '../../../runs/share/codec.ts';
import { unpack } from '../../../runs/share/unpack.ts';
import { printFile } from '../../../runs/share/file.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { isMistake, runTranscript } from '../../../runs/transcript/index.ts';
import { panicMessageOf } from '../../../worker/bugReport.ts';
import type { Bug } from '../../../worker/bugReport.ts';
import { createJobs } from '../../../worker/jobs.ts';
import { createMainThreadEngine } from '../../../worker/page/mainThreadEngine.ts';
import { codeBlock, codeForms, editorLinkOf, embedCodeOf, toPublish } from '../maker/embedCode.ts';
import { createDesign } from '../maker/options.ts';
import type { FigureInput, Options } from '../maker/options.ts';
import {
  printLedgerCsv,
  printRunNotes,
  queryDeployment,
  sharedRunTranscript,
} from '../../../web/panels/share/runAsText.ts';
import { replayAnonymized } from '../../../web/store/connection/replay.ts';
import { compileTranscript } from './compile.ts';

const TRANSCRIPT = `# shop-prod, as of Monday
sentinel rate=0 down-after-milliseconds=200 requirepass=Sekr3t1 masterauth=Sekr3t1
server shop-prod-0 10.7.1.1:6379 epoch=1 host=rack-prod-a zone=seoul
server shop-prod-1 10.7.1.2:6379 master=shop-prod-0 epoch=1 host=rack-prod-b zone=busan
server s1 10.7.1.3:26379
node shop-prod-0 AUTH Sekr3t1
node shop-prod-0 HELLO 2 AUTH default Sekr3t1
node shop-prod-0 CONFIG SET masterauth Sekr3t2
node shop-prod-0 ACL SETUSER deploy on >Sekr3t3 +@all
node s1 SENTINEL SET mymaster auth-pass Sekr3t4
node s1 SENTINEL CONFIG SET sentinel-pass Sekr3t5
node shop-prod-1 MIGRATE 10.7.9.9 6379 cart 0 50 AUTH Sekr3t6
$ redis-cli -h 10.7.1.1 -a Sekr3t7 ping
$ echo "AUTH Sekr3t8" | redis-cli -u redis://deploy:Sekr3t9@10.7.1.2:6379
$ echo "sentinel auth-pass mymaster Sekr3tA"
run for=1s
kill shop-prod-0
run for=100ms
mark shop-prod-0-down "shop-prod-0 at 10.7.1.1 is gone."
run for=2s
`;
const OPTIONS = {
  until: 'shop-prod-0-down',
  only: 'shop-prod-0 shop-prod-1',
  actions: 'restart shop-prod-0',
};
const PASSWORDS = /Sekr3t\w/g;
const PLANTED = /Sekr3t\w|prod\b|seoul|busan|deploy\b|10\.7\.\d/g;
const SITE = 'https://your.site/';

/** Returns a text with the content of each link in it. */
async function decoded(text: string): Promise<string> {
  const links = await Promise.all(
    (text.match(/\b[df]1:\w+\.[\w-]+/g) ?? []).map((link) => unpack(link, ['d1', 'f1'])),
  );
  return [text, ...links.map((link) => ('text' in link ? link.text : expect.unreachable(link.why)))].join(
    '\n',
  );
}

const cwd = tempFolder();
const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');

/** Runs a command, and returns what it prints and what it writes into the file `out`. */
async function call(line: string, out?: string): Promise<string> {
  const result = await hashslot(line.split(' '), { cwd });
  expect(result.code, result.err).not.toBe(2);
  return result.out + (out ? read(out) : '');
}

/** Saves a transcript in each form, and returns its run and the ways out that can be asked to keep everything. */
async function waysOut(name: string, transcript: string, given: Options, links: readonly string[]) {
  const source = await compileTranscript(transcript, {}, async (script) => {
    const done = runTranscript(script);
    return isMistake(done) ? { mistake: done } : done;
  });
  if (isMistake(source)) throw new Error(source.message);
  const run = { ...source.run, ...(name === 'written' && { isAuthored: true as const }) }; // as the playground opens it
  writeFileSync(join(cwd, `${name}.txt`), transcript);
  writeFileSync(join(cwd, `${name}.json`), printFile(run));
  writeFileSync(join(cwd, `${name}.md`), codeBlock(transcript, given));
  const flag = (isAsked: boolean): string => (isAsked ? ' --names' : '');
  const chosen = (isAsked: boolean): Options => ({ ...given, ...(isAsked && { names: 'yes' }) });
  const figure = (words: string) => (isAsked: boolean) =>
    call(`figure ${words} --out a.svg --site ${SITE}${flag(isAsked)}`, 'a.svg');
  const withChoice: Readonly<Record<string, (isAsked: boolean) => string | Promise<string | null>>> = {
    'figure --site of a transcript': figure(
      `${name}.txt${given['only'] ? ' --only shop-prod-0 --at shop-prod-0-down' : ''}`,
    ),
    'figure --site of a run file': figure(
      `${name}.json${given['only'] ? ' --animate --headline shop-prod-1' : ''}`,
    ),
    'figure --site of a code block': figure(`${name}.md --view sequence`),
    'study --report': (isAsked) =>
      call(`study ${name}.txt --runs 1 --report a.md${flag(isAsked)}`).then(() => read('a.md')),
    'a Markdown plugin': (isAsked) => article(transcript, { id: 'f', ...chosen(isAsked) }, links),
    "the editor's own link": (isAsked) => draftLink(transcript, chosen(isAsked)),
    ...Object.fromEntries(
      codeForms.map((form) => [
        `the editor's ${form}`,
        (isAsked: boolean) => editorCode(form, { run, transcript }, chosen(isAsked)),
      ]),
    ),
  };
  return { run, withChoice };
}

function draftLink(transcript: string, options: Options): Promise<string | null> | string {
  const published = toPublish(transcript, options);
  return isMistake(published) ? '' : editorLinkOf(published, SITE);
}

function editorCode(form: (typeof codeForms)[number], input: FigureInput, options: Options) {
  const design = createDesign(input, options, { language: 'en', theme: 'light' });
  const figure = figureOf(input.run, { words: english, at: design.choices.until, marks: input.run.marks });
  return embedCodeOf(form, { design, at: design.choices.until, figure }, SITE);
}

function article(transcript: string, options: Options, links: readonly string[]): string {
  const text = links.map((link) => `[it](#f "${link}")`).join(' ');
  using _ = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const html = new MarkdownIt().use(markdownItHashslot).render(`${codeBlock(transcript, options)}\n${text}`);
  return html.replaceAll(/(?:%[\dA-F]{2})+/g, decodeURIComponent);
}

async function fromShare(named: SharedRun): Promise<string> {
  const shared = await replayAnonymized(named, createMainThreadEngine());
  const texts = [
    await printLink(shared.run),
    printFile(shared.run),
    sharedRunTranscript(shared.run),
    await printRunNotes(shared, 'json'),
    await printLedgerCsv(shared),
  ];
  return decoded(texts.join('\n'));
}

function reportOf(bug: Bug): string {
  let report = '';
  createJobs((message) => {
    if (message.type === 'panic') report = message.report;
  }).reportBug(bug);
  return report;
}

const LINKS = ['go: shop-prod-0-down', 'act: kill shop-prod-1', 'point: shop-prod-1'];
const { run, withChoice } = await waysOut('own', TRANSCRIPT, { ...OPTIONS, animate: 'yes' }, LINKS);

describe.each(Object.entries(withChoice))('%s', (_, leave) => {
  test('has aliases, and still the run', async () => {
    const text = await decoded((await leave(false)) ?? '');
    expect(text.match(PLANTED)).toBeNull();
    expect(text).toContain('kill n1');
    expect(text).toContain('n1 at 10.0.0.1 is gone.');
  });

  test('has the names when they are asked for', async () => {
    expect(await decoded((await leave(true)) ?? '')).toMatch(/Sekr3t1[^]*kill shop-prod-0/);
  });
});

test('Share and the address bar have none, and the password still decides the run', async () => {
  const text = await fromShare(run);
  expect(text.match(PLANTED)).toBeNull();
  expect(text).toContain('requirepass=hidden1');
});

test('compose.yaml has the real password, also without the names', async () => {
  const shared = await replayAnonymized(run, createMainThreadEngine(), { keepsPasswords: true });
  const { compose } = composeOf(await queryDeployment(shared));
  expect(compose).toContain('Sekr3t1');
  expect(compose).not.toContain('prod');
});

test('a draft with a mistake gets a link only if its names are asked for', async () => {
  const draft = `${TRANSCRIPT}run for=5\n`;
  expect(await draftLink(draft, {})).toBe('');
  expect(await decoded((await draftLink(draft, { names: 'yes' })) ?? '')).toContain(draft);
});

describe('a bug report has none', () => {
  const whole = { ...run, end: run.at as Instant };
  const error = 'Error: shop-prod-0 broke';
  const bugs: readonly Bug[] = [
    { error, run: whole, message: { type: 'act', run: 1, action: { type: 'kill', id: 'shop-prod-1' } } },
    { error, run: null, message: { type: 'open', run: 1, ...run, beside: undefined, from: 0 } },
  ];

  test.each(bugs)('after $message.type, and still has the run', (bug) => {
    expect(reportOf(bug).match(PLANTED)).toBeNull();
    expect(reportOf(bug)).toMatch(/n1 broke[^]*kill n1/);
  });

  test.each(bugs)('after $message.type, if the code that hides them cannot be loaded', (bug) => {
    const panic = panicMessageOf({ ...bug, error: 'Error' }, JSON.stringify);
    expect(JSON.stringify(panic).match(PLANTED)).toBeNull();
  });
});

const secrets = await fc.sample(fc.noBias(fc.stringMatching(/^[g-z]{7}$|^[A-Z][a-z\d]{4}_[\w.-]{6}$/)), {
  numRuns: 3,
});
const [first = '', second = '', third = ''] = secrets;
const worlds = {
  written: `replication requirepass=${first} masterauth=${first} rate=0
server billing-0 192.0.2.1:6379
server billing-1 192.0.2.2:6379 master=billing-0
# The old password was ${second}.
node billing-0 AUTH ${second}
node billing-1 CONFIG SET masterauth ${third}
run for=1s
`,
  plain: `sentinel rate=0
node s1 SENTINEL SET mymaster auth-pass ${first}
client c1 AUTH ${second}
node n1 CONFIG SET requirepass ${third}
run for=1s
`,
  lab: `lab
$ redis-server --requirepass ${first} --daemonize yes
$ echo "masterauth ${second}" > a.conf; cat a.conf
$ P=${third}; redis-cli -a $P ping
run for=1s
`,
};
const leftIn = (text: string): readonly string[] => secrets.filter((secret) => text.includes(secret));

describe.each(Object.entries(worlds))('in a %s world', async (name, transcript) => {
  const ways = await waysOut(name, transcript, {}, []);

  test.each(Object.entries(ways.withChoice))('%s has passwords only on request', async (_, leave) => {
    const text = await decoded((await leave(false)) ?? '');
    expect(leftIn(text)).toEqual([]);
    expect(text).toMatch(/hidden1[^]*hidden2[^]*hidden3/);
    expect(text.includes('billing-0')).toBe(name === 'written');
    expect(leftIn(await decoded((await leave(true)) ?? ''))).toEqual(secrets);
  });

  test('Share and a bug report have none', async () => {
    const whole = { ...ways.run, end: ways.run.at as Instant };
    const report = reportOf({ error: 'Error', run: whole, message: { type: 'pause', run: 1 } });
    expect(leftIn(report + (await fromShare(ways.run)))).toEqual([]);
    expect(report).toContain('hidden3');
  });

  test('the command line says what it has replaced, and keeps what is printed for its user', async () => {
    const made = await hashslot(['figure', `${name}.txt`, '--out', 'a.svg', '--site', SITE], { cwd });
    expect(made.err).toContain('the passwords are replaced; --names keeps them');
    expect(leftIn(await call(`run ${name}.txt`))).toEqual(secrets);
  });
});

test('a link in an article loses a password that its block does not have', () => {
  expect(article('standalone', { id: 'f' }, [`act: node n1 AUTH ${first}`])).toContain(
    'node n1 AUTH hidden1',
  );
});

describe('what names the servers to their owner has no password', () => {
  writeFileSync(
    join(cwd, 'pasted.txt'),
    `${readFileSync(new URL('../../../audit/cli/testdata/nodes.txt', import.meta.url), 'utf8')}
requirepass Sekr3t1\nmasterauth Sekr3t2\nuser deploy on >Sekr3t3 +@all\nsentinel auth-pass mymaster Sekr3t4\n`,
  );

  test.each([
    ['figure own.txt --out b.svg', 'b.svg'],
    ['figure own.txt --out b.svg --view flow --animate', 'b.svg'],
    ['figure own.txt --out b.svg --view sequence --from 0s', 'b.svg'],
    ['figure own.txt --out b.mmd --from 0s', 'b.mmd'],
    ['study own.txt --runs 1', undefined],
    ['audit pasted.txt --runs 1 --json', undefined],
    ['audit pasted.txt --runs 1', undefined],
  ])('%s', async (line, out) => {
    const text = await call(line, out);
    expect(text).not.toBe('');
    expect(text.match(PASSWORDS)).toBeNull();
  });
});
