// "Why Redis needs a cluster" says what its figures do. Each claim is checked in the figure's own transcript, with its own links.
import { describe, expect, test } from 'vitest';
import { exampleArticles } from './example.ts';
import { FIGURE, all, figuresOf, read, reply, run } from './testdata/figures.ts';

const [article] = exampleArticles;
const { english, transcriptOf, upTo } = figuresOf(article);

/** A reader clicks the first so many `act` links of a figure, and watches for a while after each. */
const clicked = (id: string, count: number): string =>
  [
    transcriptOf(id),
    ...all(english, new RegExp(`(?<=#${id} "act: ).*?(?=")`, 'g'))
      .slice(0, count)
      .map((line) => `${line}\nrun for=4s`),
  ].join('\n');

const errorsOf = ({ errors }: ReturnType<typeof run>): number =>
  Object.values(errors).reduce((sum, count) => sum + count, 0);

/** The end of a transcript, and how many requests fail in the second after it. */
function outcome(transcript: string) {
  const end = run(transcript);
  return {
    ...end,
    seconds: end.responseTime / 1e6,
    failing: errorsOf(run(`${transcript}\nrun for=1s`)) - errorsOf(end),
    overloaded: end.nodes.flatMap(({ name, load }) => (load.share > 0.97 && load.waiting > 10 ? name : [])),
    keys: end.nodes.map(({ keys }) => keys),
  };
}

const calm = { overloaded: [], failing: 0 };

describe('the article on clusters is right that', () => {
  test('every server is a Redis 8.8 that answers 100 requests a second', () => {
    for (const figure of all(english, FIGURE))
      expect(figure).toContain('version=redis-8.8 command-time=10ms');
    const dragged = (rate: number) => outcome(`${transcriptOf('busy')}\nworkload rate=${rate}\nrun for=5s`);
    expect([dragged(95).overloaded, dragged(110).overloaded]).toEqual([[], ['n1']]);
  });

  test('in its opening figure, one server cannot keep up, and three masters can', () => {
    expect(outcome(upTo('opening', 'busy')).overloaded).toEqual(['n1']);
    expect(outcome(upTo('opening', 'shared'))).toMatchObject({ ...calm, masters: ['n1', 'n2', 'n3'] });
  });

  test('at 150 a second, an answer takes half a second instead of a hundredth, and a third fail', () => {
    const before = outcome(clicked('busy', 0));
    const after = outcome(clicked('busy', 1));
    expect(before).toMatchObject(calm);
    expect(after).toMatchObject({ masters: ['n1'], overloaded: ['n1'] });
    expect([before.seconds.toFixed(2), after.seconds.toFixed(1)]).toEqual(['0.01', '0.5']);
    expect(after.failing / 150).toBeCloseTo(1 / 3, 1);
  });

  test('a faster server drains the queue, until the traffic grows again', () => {
    expect(outcome(clicked('busy', 2))).toMatchObject(calm);
    expect(outcome(clicked('busy', 3)).overloaded).toEqual(['n1']);
  });

  test('a full cache evicts keys, the default refuses writes, and more memory ends both', () => {
    expect(outcome(upTo('full', 'fits'))).toMatchObject({ keys: [90], keysEvicted: 0 });
    const full = run(upTo('full', 'full'));
    expect([full.highestMemoryShare > 0.98, full.keysEvicted > 0, full.errors]).toEqual([true, true, {}]);
    const refusing = run(upTo('full', 'full').replace(' maxmemory-policy=allkeys-lru', ''));
    expect([refusing.keysEvicted, Object.keys(refusing.errors)]).toEqual([0, ['OOM']]);
    const larger = run(transcriptOf('full'));
    const later = run(`${transcriptOf('full')}\nrun for=30s`);
    expect(later.keysEvicted).toBe(larger.keysEvicted);
    expect(later.nodes[0]?.keys).toBeGreaterThan(350);
  });

  test('a replica takes reads, but no writes, and has the same keys', () => {
    expect(outcome(clicked('copies', 0)).overloaded).toEqual(['n1']);
    expect(outcome(clicked('copies', 1))).toMatchObject(calm);
    expect(outcome(clicked('copies', 2)).overloaded).toEqual(['n1']);
    const [master, replica] = run(`${clicked('copies', 2)}\nworkload rate=0\nrun for=2s`).nodes;
    expect(replica?.keys).toBe(master?.keys);
  });

  test('a replica may answer with an old value', () => {
    const written = `${transcriptOf('copies')}\nlink n1 n2 latency=300ms\nnode n1 SET fresh 1`;
    expect(reply(written, 'node n2 GET fresh')).toContain('(nil)');
  });

  test.each([
    ['user:1', 10_778, 'n2', 7001],
    ['user:3', 2648, 'n1', 7000],
  ])('%s is in slot %i on %s, and another master says so', (key, slot, owner, port) => {
    for (const text of [english, read(article.source('ko'))])
      expect(text).toMatch(new RegExp(`\`${key}\`[^.]* ${slot}[^.]*\\[${owner}\\]`));
    expect(reply(transcriptOf('slots'), `node n3 GET ${key}`)).toContain(`MOVED ${slot} 127.0.0.1:${port}`);
  });

  test('many keys spread evenly, and MGET needs one slot', () => {
    for (const { keys } of run(transcriptOf('slots')).nodes) expect(keys / 1000).toBeCloseTo(1 / 3, 1);
    expect(reply(transcriptOf('slots'), 'node n2 MGET user:1 user:2')).toContain('CROSSSLOT');
  });

  test('a fourth master takes a quarter of the keys from all three, without a pause, and then they keep up', () => {
    const three = outcome(upTo('grow', 'three'));
    const four = outcome(transcriptOf('grow'));
    expect(three.overloaded).toEqual(['n1', 'n2', 'n3']);
    expect(four).toMatchObject({ ...calm, longestPause: 0, writesLost: 0 });
    for (const [i, keys] of three.keys.entries()) expect((four.keys[i] ?? 0) / keys).toBeCloseTo(3 / 4, 1);
    expect((four.keys[3] ?? 0) / 1000).toBeCloseTo(1 / 4, 1);
  });

  test('a hot key overloads n2 alone, also with a fourth master', () => {
    expect(outcome(upTo('hot', 'even'))).toMatchObject(calm);
    const hot = outcome(upTo('hot', 'hot'));
    const still = outcome(transcriptOf('hot'));
    expect([hot.overloaded, still.overloaded, still.masters.length]).toEqual([['n2'], ['n2'], 4]);
    expect(hot.nodes.filter(({ load }) => load.share < 0.5)).toHaveLength(2);
  });

  test('replicas help with a hot key that is read, and ten counters spread over the masters', () => {
    const reading = run(upTo('hot', 'hot'), { replicas: '1', reads: '100%', 'read-from': 'any' });
    expect([reading.errors, reading.highestLoad < 0.97]).toEqual([{}, true]);
    const counters = Array.from({ length: 10 }, (_, i) => `client c1 INCR likes:${i}`);
    const { nodes } = run([transcriptOf('slots'), ...counters].join('\n'), { preload: '0' });
    expect(nodes.map(({ keys }) => keys > 0)).toEqual([true, true, true]);
  });
});
