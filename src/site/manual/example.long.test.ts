// The articles at example/ agree with their pages and with each other, and that on lost writes says what its figures do.
import { describe, expect, test } from 'vitest';
import { languageCodes } from '../../runs/languages.ts';
import { exampleArticles, writeExample } from './example.ts';
import { FIGURE, all, figuresOf, read, reply, run } from './testdata/figures.ts';

const { english, transcriptOf, upTo } = figuresOf(exampleArticles[1]);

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

describe.each(exampleArticles)('$name', (article) => {
  const markdowns = languageCodes.map((language) => read(article.source(language)) ?? '');
  const figures = figuresOf(article);

  test.each(languageCodes)('in %s has the numbers of its page, so it is also right on GitHub', (language) => {
    const source = article.source(language);
    const folder = article.folder(language);
    const files = writeExample((path) => (path === source ? read(path) : ''), { address: null, icon: '' });
    const page = files.get(`${folder}index.html`) ?? '';
    const written = all(read(source) ?? '', /(?<=\[)[\d.,]+(?=\]\(#\w+ "total:)/g);
    expect(written.length).toBeGreaterThan(2);
    expect(all(page, /(?<= total="[\w ]+">)[^<]+/g)).toEqual(written);
    const [last = ''] = all(page.split('</main>')[0] ?? '', /(?<=<a href=")[^"]+/g).slice(-1);
    const other = exampleArticles.find((each) => each !== article);
    expect(new URL(last, `file:///${folder}`).pathname).toBe(`/${other?.folder(language)}`);
  });

  test.each(all(figures.english, /(?<=```hashslot id=)\w+/g))('the figure %s gets no warning', (id) => {
    expect(run(figures.transcriptOf(id)).hints).toEqual([]);
  });

  test('both languages have the same figures and links', () => {
    const [first, ...others] = markdowns.map((markdown) => [
      all(markdown, FIGURE).map((block) => block.replaceAll(/^(mark \S+) ".*"$/gm, '$1')),
      all(markdown, /\(#\w+ ".*?"\)/g),
    ]);
    for (const other of others) expect(other).toEqual(first);
  });
});

describe('the article on lost writes is right that', () => {
  test('its opening figure loses c, and nothing else', () => {
    expect([keysOf(transcriptOf('opening'), 'n2'), run(transcriptOf('opening')).writesLost]).toEqual([
      'ab',
      1,
    ]);
  });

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
