// The article at example/ says what its figures do. Each claim is checked in the figure's own transcript.
import { describe, expect, test } from 'vitest';
import { repository } from '../../../scripts/articles.mjs';
import { create } from '../../engine';
import type { Simulation } from '../../engine';
import { parseFigureScript } from '../../runs/share/figureScript';
import { languageCodes } from '../../runs/share/languages';
import { totalsOf } from '../../runs/share/totals';
import { describeMistake, isMistake, runTranscript } from '../../runs/transcript';
import { exampleArticles, writeExample } from './example';

const { read } = repository();
const [english = '', korean = ''] = languageCodes.map(
  (language) => read(exampleArticles[1].source(language)) ?? '',
);
const all = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? [];
const FIGURE = /^```hashslot[^]*?^```/gm;

const transcriptOf = (id: string): string =>
  all(english, FIGURE)
    .find((block) => block.includes(` id=${id} `))
    ?.split('\n')
    .slice(1, -1)
    .join('\n') ?? '';

const upTo = (id: string, mark: string): string => transcriptOf(id).split(`\nmark ${mark}`)[0] ?? '';

function run(transcript: string, settings: Readonly<Record<string, string>> = {}) {
  const script = parseFigureScript(transcript, {}, Object.entries(settings));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const made: Simulation[] = [];
  const done = runTranscript(script, {
    create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
  });
  const [simulation] = made;
  if (isMistake(done) || !simulation) throw new Error(JSON.stringify(done));
  // A test may add an action after the last mark.
  expect(done.hints.filter(({ why }) => why !== 'mark')).toEqual([]);
  const survey = simulation.survey();
  const masters = survey.nodes.flatMap(({ name, role, process }) =>
    role === 'master' && process === 'up' ? name : [],
  );
  return { ...totalsOf(simulation, survey), masters, text: done.text, hints: done.hints };
}

/** What a server says at the end of a transcript. */
const reply = (transcript: string, line: string): string =>
  run(`${transcript}\n${line} show=reply`).text.split(' reply\n').at(-1)?.trim() ?? '';

const keysOf = (transcript: string, server: string): string =>
  all(reply(transcript, `node ${server} KEYS ?`), /(?<=")\w(?=")/g)
    .toSorted()
    .join('');

/** One run for each position of a figure's slider. */
function slide(id: string, more = '') {
  const [name = '', ...values] = new RegExp(`#${id} "set: (.*?)"`).exec(english)?.[1]?.split(' ') ?? [];
  expect(values.length).toBeGreaterThan(2);
  return values.map((value) => run(transcriptOf(id) + more, { [name]: value }));
}

const isRising = (numbers: readonly number[]): boolean => numbers.every((n, i) => n > (numbers[i - 1] ?? -1));

test('the numbers in the Markdown are those of the built pages, so it is also right on GitHub', () => {
  const files = writeExample(read, { address: null, icon: '' });
  for (const [markdown, path] of [
    [english, 'example/index.html'],
    [korean, 'example/ko/index.html'],
  ] as const) {
    const written = all(markdown, /(?<=\[)[\d.,]+(?=\]\(#\w+ "total:)/g);
    expect(written).toHaveLength(9);
    expect(all(files.get(path) ?? '', /(?<= total="\w+">)[^<]+/g)).toEqual(written);
  }
});

test.each(all(english, /(?<=```hashslot id=)\w+/g))('the figure %s gets no warning', (id) => {
  expect(run(transcriptOf(id)).hints).toEqual([]);
});

test('both languages have the same figures and links', () => {
  const directing = (markdown: string) => [
    all(markdown, FIGURE).map((block) => block.replaceAll(/^(mark \S+) ".*"$/gm, '$1')),
    all(markdown, /\(#\w+ ".*?"\)/g),
  ];
  expect(directing(korean)).toEqual(directing(english));
});

describe('the article is right that', () => {
  test('a killed server has only its snapshot', () => {
    expect(keysOf(upTo('memory', 'written'), 'n1')).toBe('abcdef');
    expect(keysOf(`${transcriptOf('memory')}\nrestart n1\nrun for=1s`, 'n1')).toBe('abc');
  });

  test('an append-only file survives a kill, and a power cut only with `always`', () => {
    const lost = slide('disk').map(({ writesLost }) => writesLost);
    expect([lost[0], isRising(lost)]).toEqual([0, true]);
    expect(run(transcriptOf('disk').replace('unplug', 'kill')).writesLost).toBe(0);
  });

  test('the replica lacks three writes, and catches up when the link is back', () => {
    const cut = transcriptOf('copy');
    expect([keysOf(cut, 'n1'), keysOf(cut, 'n2'), run(cut).writesLost]).toEqual(['abcdef', 'abc', 0]);
    expect(keysOf(`${cut}\nheal\nrun for=10s`, 'n2')).toBe('abcdef');
  });

  test('the new master carries on from c, also with `appendfsync always`', () => {
    expect(keysOf(transcriptOf('failover'), 'n2')).toBe('abcg');
    const synced = run(transcriptOf('failover'), { appendonly: 'yes', appendfsync: 'always' });
    expect(synced.masters).toEqual(['n2']);
    expect(synced.writesLost + synced.writesAtRisk).toBe(3);
  });

  test('a split makes two masters, and its end costs the writes of one', () => {
    expect(run(upTo('split', 'apart'))).toMatchObject({ masters: ['n1'], errors: {} });
    expect(run(upTo('split', 'two-masters'))).toMatchObject({ masters: ['n1', 'n2'], writesLost: 0 });
    const end = run(transcriptOf('split'));
    expect([end.masters, end.writesLost > 0, end.writesAtRisk]).toEqual([['n2'], true, 0]);
  });

  test('n6 takes over from the master of foo', () => {
    expect(run(`${transcriptOf('cluster')}\nkill master-of:foo\nrun for=8s`).masters).toEqual([
      'n1',
      'n2',
      'n6',
    ]);
  });

  test('a shorter node timeout loses less, and the writes at risk are lost when n1 returns', () => {
    const atRisk = slide('minority').map(({ writesAtRisk }) => writesAtRisk);
    expect(isRising(atRisk)).toBe(true);
    expect(slide('minority', '\nheal\nrun for=12s').map(({ writesLost }) => writesLost)).toEqual(atRisk);
  });

  test('min-replicas-to-write limits the loss, never to zero, and stops n2 as well', () => {
    const runs = slide('fence');
    expect(isRising([0, ...runs.map(({ writesAtRisk }) => writesAtRisk)])).toBe(true);
    expect(runs.flatMap(({ errors }) => Object.keys(errors))).toEqual(runs.map(() => 'NOREPLICAS'));
    expect(reply(transcriptOf('fence'), 'node n2 SET a 1')).toContain('NOREPLICAS');
  });

  test('WAIT counts replicas, undoes nothing, and does not steer the failover', () => {
    const shown = run(transcriptOf('wait').replaceAll(/^client c1 WAIT.*/gm, '$& show=reply')).text;
    expect(all(shown, /\(integer\) \d/g)).toEqual(['(integer) 1', '(integer) 1']);
    expect(['n1', 'n2', 'n3'].map((name) => keysOf(upTo('wait', 'short'), name))).toEqual([
      'abcd',
      'abcd',
      'abc',
    ]);
    expect(run(upTo('wait', 'passed-over')).masters).toEqual(['n1', 'n3']);
    expect(['n1', 'n2', 'n3'].map((name) => keysOf(transcriptOf('wait'), name))).toEqual([
      'abc',
      'abc',
      'abc',
    ]);
  });
});
