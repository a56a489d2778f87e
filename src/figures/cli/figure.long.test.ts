// `hashslot figure`: what it reads, writes and prints.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { readLink } from '../../runs/share/readLink.ts';
import { printFile } from '../../runs/share/file.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { spellings } from '../../runs/transcript/testdata/spellings.ts';
import { argumentsOf } from '../../node/cli/command.ts';
import { commands } from '../../node/cli/commands.ts';
import { figure } from './figure.ts';
import { tempFolder } from '../../node/cli/testdata/program.ts';

const folder = tempFolder();
const TRANSCRIPT =
  '# A kill\ncluster cluster-node-timeout=500 seed=7\n\nrun until=1s\nkill n1\nrun until=4s\n';
const SITE = ['--site', 'https://your.site/hashslot'];

function fileWith(content: string | Uint8Array): string {
  const file = join(folder, 'input.txt');
  writeFileSync(file, content);
  return file;
}

afterEach(() => void vi.restoreAllMocks());

async function draw(file: string, ...options: string[]) {
  const printed = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    vi.spyOn(process[stream], 'write').mockImplementation((text) =>
      Boolean((printed[stream] += String(text))),
    );
  const out = join(folder, 'a (1).svg');
  await figure(argumentsOf(commands.figure, [file, '--out', out, ...options]));
  return { ...printed, svg: readFileSync(out, 'utf8') };
}

test('the sequence diagram is an SVG with its rows in words, or Mermaid text', async () => {
  const file = fileWith(TRANSCRIPT);
  const { svg, stdout } = await draw(file, '--view', 'sequence', ...SITE);
  expect(svg).toMatch(/<desc>.*n4 to n2: vote for me\?.*<\/desc>.*>becomes master</);
  expect(stdout).toMatch(/view=sequence[^]*view="sequence"/);
  const out = join(folder, 'a.mmd');
  await figure(argumentsOf(commands.figure, [file, '--out', out]));
  expect(readFileSync(out, 'utf8')).toMatch(/^sequenceDiagram\n[^]*->>p\d: vote for me\?/);
  await expect(draw(file, '--view', 'sequence', '--animate')).rejects.toThrow('--animate draws the ring');
});

test('a transcript, its link and its saved run give the same bytes', async () => {
  const { svg, stdout, stderr } = await draw(fileWith(TRANSCRIPT), ...SITE);
  expect(svg).toMatch(/<title>n4 is the new master<\/title><desc>00:04.000 .* without service/);
  expect(stderr).toBe('');
  const [link = '', markdown, element] = stdout.split('\n\n');
  expect(link).toMatch(/^https:\/\/your.site\/hashslot\/\?lang=en&view=ring#d1:/);
  expect(markdown).toMatch(/^\[!\[n4 is the new master\. .*\]\(\.\/a%20%281%29\.svg\)\]\(https:/);
  expect(element).toContain(
    'transcript="cluster cluster-node-timeout=500 seed=7\nrun until=1s\nkill n1\nrun until=4s"',
  );
  const run = (await readLink(link.slice(link.indexOf('#') + 1))) as SharedRun;
  const same = { svg, stdout: '', stderr: '' };
  expect(await draw(link)).toEqual(same);
  expect(await draw(fileWith(`${link.replace('d1:', 'd1%3A')}\n`))).toEqual(same);
  expect(await draw(fileWith(printFile(run)))).toEqual(same);
  expect(await draw(fileWith(spellings['UTF-16, as Windows PowerShell writes it'](TRANSCRIPT)))).toEqual(
    same,
  );
  expect((await draw(link, ...SITE)).stdout).toMatch(/<hashslot-player [^>]*run="d1:/);
  const changed = await draw(fileWith(printFile({ ...run, seed: 8 })));
  expect(changed.stderr).toContain('does not match its saved hash');
  await expect(draw(link.slice(0, -9))).rejects.toThrow('the link: Its end is missing');
});

test('moment, language and theme are chosen, and a local site is pointed out', async () => {
  const options = ['--at', '1.2s', '--lang', 'ko', '--theme', 'dark', '--site', 'http://localhost:4173/'];
  const { svg, stderr } = await draw(fileWith(TRANSCRIPT), ...options);
  expect(svg).toMatch(/<title>n1이 .*00:01.200.*<rect [^>]*fill="#0f1318"/);
  expect(stderr).toContain('only works on this computer');
});

test('a bare picture shows a mark with its headline, at the width of a phone', async () => {
  const file = fileWith(TRANSCRIPT.replace('kill n1', 'kill n1\nmark dead "Gone & silent"'));
  const { svg, stdout } = await draw(
    file,
    '--at',
    'dead',
    '--view',
    'flow',
    '--only',
    'n1,n4',
    '--bare',
    ...SITE,
  );
  expect(svg).toMatch(/^<svg [^>]*width="350" height="256".*<desc>00:01.000 Gone &amp; silent/);
  expect(svg.match(/>n\d</g)).toEqual(['>n1<', '>n4<']);
  expect(stdout).toMatch(/ only="n1 n4" bare="yes" [^]* height="256"/);
  const ring = await draw(file, '--only', 'n1', '--headline', 'Mine');
  expect(ring.svg).toMatch(/<title>Mine<\/title>.* opacity="0.25"/);
});

test('a bare picture of Shards names the keys of the chosen servers, and its code names the view', async () => {
  const file = fileWith('cluster masters=3 replicas=0\nclient c1 SET cart book\nrun for=3s');
  const { svg, stdout } = await draw(file, '--view', 'shards', '--only', 'n1,n3', '--bare', ...SITE);
  expect(new Set(svg.match(/(?<=>)(?:n\d|cart)(?=<)/g))).toEqual(new Set(['n1', 'n3', 'cart']));
  expect(stdout).toMatch(/view=shards#[^]* view="shards" [^]* height="426"/);
});

test('a link and a saved run keep the marks, the end and the names of their transcript', async () => {
  const file = fileWith(
    `replication\nserver A\nrun for=1s\nmark calm "All is well"\nrun for=1s\nkill A\nmark dead "A is gone"`,
  );
  const { svg, stdout } = await draw(file, ...SITE);
  const [link = ''] = stdout.split('\n');
  const run = (await readLink(link.slice(link.indexOf('#') + 1))) as SharedRun;
  expect([svg, run.isAuthored]).toEqual([expect.stringContaining('A is gone'), true]);
  expect((await draw(link, '--at', 'calm')).svg).toContain('All is well');
  expect((await draw(fileWith(printFile({ ...run, at: 0, hash: null })))).svg).toBe(svg);
});

test('a run that went wrong is drawn, with each warning once', async () => {
  const { stderr } = await draw(fileWith('cluster\nclient c1 SETT a 1\nrun until=promoted within=1s'));
  expect(stderr.match(/line .*/g)).toEqual([
    "line 2: the command failed: ERR unknown command 'SETT'",
    'line 3: no promoted within 1s',
  ]);
});

test('a link is drawn in the view that it opens, and an address without a run is refused', async () => {
  const file = fileWith('cluster masters=3 replicas=0\nclient c1 SET cart book');
  const { svg, stdout } = await draw(file, '--view', 'shards', ...SITE);
  const [link = ''] = stdout.split('\n');
  expect((await draw(link)).svg).toBe(svg);
  await expect(draw('https://your.site/?scenario=reshard')).rejects.toThrow('copy the link under Share');
});

test.each([
  ['cluster\nmark a', ['--at', 'b'], 'or a mark (a), not b'],
  ['cluster', ['--only', 'n9'], '--only: there is no n9'],
  ['cluster', ['--only', 'c1,n1'], '--only: takes servers and sentinels, not clients such as c1'],
  [
    'cluster\nclient web GET a',
    ['--only', 'web'],
    '--only: takes servers and sentinels, not clients such as web',
  ],
  ['cluster', ['--width', '10'], '--width takes 320 to 1600'],
  ['cluster\nkil n1', [], 'line 2, column 1'],
  ['cluster\nkill n9', [], 'line 2, column'],
  ['cluster', ['--at', 'soon'], '--at takes a time'],
  ['cluster', ['--from', '1s'], '--from needs --animate'],
  ['cluster', ['--animate', '--at', '1s', '--from', '2s'], '--from takes a time from 0s to 1s'],
  ['cluster', ['--theme', 'blue'], '--theme takes light or dark or auto'],
  ['cluster', ['--site', 'your.site'], '--site takes an address'],
])('%j with %j is refused', async (text, options, message) => {
  await expect(draw(fileWith(text), ...options)).rejects.toThrow(message);
});

test('--terms changes our words and the printed element, and comes before the terms of a code block', async () => {
  const valkey = TRANSCRIPT.replace('seed=7', 'version=valkey-9.1');
  const { svg, stdout } = await draw(fileWith(valkey), '--terms', 'primary', ...SITE);
  expect(svg).toContain('>primary<');
  expect(svg + stdout).not.toMatch(/master/i);
  expect(stdout).toMatch(/<hashslot-player [^>]*terms="primary"/);
  const block = fileWith(`\`\`\`hashslot terms=primary\n${valkey}\`\`\`\n`);
  expect((await draw(block)).svg).toBe(svg);
  expect((await draw(block, '--terms', 'master')).svg).not.toMatch(/primary/i);
  await expect(draw(block, '--terms', 'leader')).rejects.toThrow(
    '--terms takes master or primary, not leader',
  );
});
