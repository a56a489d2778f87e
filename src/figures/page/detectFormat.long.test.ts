// What people bring, in every form in which they save it: it is the same run, or its mistake has a place.
import { describe, expect, test } from 'vitest';
import { blanks, spellings } from '../../runs/transcript/testdata/spellings.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import { quoteText, splitText } from '../../runs/transcript/words.ts';
import { isOpenableText, detectFormat } from './detectFormat.ts';
import { printLessonLink, printLink } from '../../runs/share/codec.ts';
import { readLessonLink } from '../../runs/share/unpack.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { printFile } from '../../runs/share/file.ts';
import { idleAction } from '../../runs/share/idle.ts';
import { limits } from '../../runs/share/refusal.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { goldenRuns } from '../../runs/share/testdata/golden.ts';

const STORY = [
  '# a story',
  'cluster masters=3 replicas=1 seed=7',
  'run until=2s',
  'kill n1',
  'run for=8s',
  '',
].join('\n');
const run = goldenRuns(3)['failover'] as SharedRun;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** What a script says, without how it was written. */
async function meaning(written: Uint8Array): Promise<unknown> {
  const detected = await detectFormat(written);
  if (!('script' in detected)) return detected;
  const { world, lines } = detected.script;
  return { world, does: lines.flatMap(({ statement }) => statement ?? []) };
}

describe('a transcript', () => {
  test.each(Object.entries({ ...spellings, ...blanks }))('is the same with %s', async (_, write) => {
    expect(await meaning(write(STORY))).toEqual(await meaning(bytes(STORY)));
    expect(await meaning(write(STORY))).toHaveProperty('does.length', 4);
  });

  test('has a place for its mistake, and the line that stands there', async () => {
    expect(await detectFormat(bytes(STORY.replace('kill n1', 'kil n1')))).toMatchObject({
      why: 'wrongLine',
      line: 4,
      column: 1,
      text: 'kil n1',
    });
  });
});

/** JSON knows no other ends of lines. */
const { 'ends of lines of a word processor': _, ...inJson } = spellings;

describe('a saved run', () => {
  test.each(Object.entries(inJson))('is the same with %s', async (_, write) => {
    expect(await detectFormat(write(printFile(run)))).toMatchObject({ run: { timeline: run.timeline } });
  });

  test('has a place for its mistake', async () => {
    const edited = printFile(run).replace('"seed": 7,', '"seed": 7,,');
    expect(await detectFormat(bytes(edited))).toMatchObject({ why: 'wrongJson' });
  });
});

test('an action of a saved run that names no process is found', () => {
  const [action] = run.timeline;
  if (!action) throw new Error('it has actions');
  const odd = { ...action, action: { type: 'kill', id: 'n99' } as const };
  expect(idleAction(run)).toBeNull();
  expect(idleAction({ ...run, timeline: [action, odd] })).toMatchObject({ number: 2, missing: 'n99' });
});

test('a link in a text is opened', async () => {
  const link = await printLink(run);
  const text = `Look at this: https://example.org/hashslot/#${link}\n`;
  expect(await detectFormat(bytes(text))).toMatchObject({ run: { seed: run.seed } });
});

test('only what is meant for the page is opened when it is pasted beside all fields', () => {
  expect(isOpenableText(STORY)).toBe(true);
  expect(isOpenableText(printFile(run))).toBe(true);
  expect(isOpenableText('Look, a shopping list')).toBe(false);
});

describe('a lesson', () => {
  const lesson = '# Mine (2 minutes)\n\n```world\ncluster masters=3 replicas=1 seed=7\n```\n\nLook.\n';

  test.each([
    ['as it is', lesson],
    ['with other ends of lines', lesson.replaceAll('\n', '\r\n')],
    ['without its length, so that the message can name it', lesson.replace(' (2 minutes)', '')],
  ])('is found %s', async (_, text) => {
    expect(isOpenableText(text)).toBe(true);
    expect(await detectFormat(bytes(text))).toEqual({ lesson: text });
  });

  test('is not a transcript that begins with a remark', async () => {
    expect(await detectFormat(bytes(STORY.replace('a story', 'a story (2 minutes)')))).toHaveProperty(
      'script',
    );
  });

  test('comes whole out of a link, and a damaged link is refused', async () => {
    const link = (await printLessonLink(lesson)) ?? '';
    expect(link).toMatch(/^l1:/);
    expect(await detectFormat(bytes(`https://example.org/#${link}`))).toEqual({ lesson });
    expect(await readLessonLink(link.replace(':', '%3A'))).toEqual({ text: lesson });
    expect(await readLessonLink(link.slice(0, -5))).toMatchObject({ why: 'cutShort' });
    expect(await readLink(link)).toEqual({ why: 'unknownCodec', codec: 'l1' });
  });

  test('is too large for a link where a run would be', async () => {
    expect(await printLessonLink('x'.repeat(limits.bytes + 1))).toBeNull();
  });
});

test('what the servers of a cluster print is a report, also as JSON', async () => {
  const id = 'a'.repeat(40);
  const report = `${id} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n`;
  const settings = JSON.stringify({ 'cluster-node-timeout': '15000', appendonly: 'no' });
  for (const text of [report, settings]) {
    expect(isOpenableText(text)).toBe(true);
    expect(await detectFormat(bytes(text))).toEqual({ report: text });
  }
});

test.each(['\n', '\r\n'])('a lesson may begin with front matter', async (end) => {
  const lines = ['---', 'title: Mine', '---', '# Mine (5 minutes)', '```world', 'cluster', '```'];
  expect(await detectFormat(bytes(lines.join(end)))).toHaveProperty('lesson');
});

test.each([
  ['sentinel.conf', '# Sentinel\nsentinel monitor shop 10.0.0.1 6379 2'],
  ['redis.conf', '# Redis (7.2)\ncluster-enabled yes'],
  ['INFO below a title', '# cache-0 (10.0.0.1:6379)\nrole:master'],
  ['a bug report', '# It is down\n\n```\nrole:master\nconnected_slaves:0\n```'],
  ['pods', 'cache-0 1/1 Running 0 4d 10.0.0.1 worker-a <none> <none>'],
  ['a log', '1:M 25 Dec 2025 18:00:00.123 # Cluster state changed: fail'],
])('%s is the output of servers', async (_, text) => {
  expect([isOpenableText(text), await detectFormat(bytes(text))]).toEqual([true, { report: text }]);
});

test('a printed transcript may be larger than other files', async () => {
  const lines = `standalone seed=7\nat 1s socket 1 open n1\nat 2s socket 1 say SET k ${'x'.repeat(limits.fileBytes)}\n`;
  const detected = (head: string) => detectFormat(new TextEncoder().encode(head + lines));
  for (const head of ['# Hashslot, rules 4: hash 0123456789abcdef at 3s\n', '# hash 0123456789abcdef\n'])
    expect(Object.keys(await detected(head))).toEqual(['script']);
  expect(await detected('')).toEqual({ why: 'tooLarge', limit: limits.fileBytes });
});

test.each([
  ['JSON', '{"a":1}'.repeat(1_500_000)],
  ['Korean', toBytes('가'.repeat(1_000_000))],
])('a value of megabytes is printed and read again: %s', async (_, value) => {
  const word = quoteText(value);
  expect(splitText(word)?.[0] === value).toBe(true);
  const text = `# hash 0123456789abcdef\nstandalone seed=7\nat 1s socket 1 open n1\nat 2s socket 1 say SET k ${word}\n`;
  expect(Object.keys(await detectFormat(new TextEncoder().encode(text)))).toEqual(['script']);
});
