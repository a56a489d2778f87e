// Marks and `master-of:KEY` name what a transcript could also spell out, so they change no run.
import { describe, expect, test } from 'vitest';
import { parseQuery } from '../urls/query.ts';
import {
  describeMistake,
  headlineAt,
  isMistake,
  marksOf,
  parseTimed,
  parseTranscript,
  runTranscript,
} from './index.ts';

function run(...lines: string[]) {
  const script = parseTranscript(lines.join('\n'));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const done = runTranscript(script);
  if (isMistake(done)) throw new Error(describeMistake(done));
  return { ...done, marks: marksOf(script, done.instants) };
}

const CLUSTER = 'cluster masters=3 replicas=1 cluster-node-timeout=500 seed=7';

describe('a mark', () => {
  const lines = [
    CLUSTER,
    'run for=1s',
    'kill n1',
    'mark dead "\\"n1\\" show=all <b>"',
    'run for=2s',
    'mark 끝',
  ];
  const { marks, hash, text } = run(...lines);

  test('names the present instant, and leaves the run as it is', () => {
    expect(marks).toEqual([
      { name: 'dead', at: 1_000_000, headline: '"n1" show=all <b>' },
      { name: '끝', at: 3_000_000, headline: null },
    ]);
    expect(hash).toBe(run(...lines.filter((line) => !line.startsWith('mark'))).hash);
    expect(text).toBe(`${lines.join('\n')}\n`);
  });

  test('has its headline until the next one', () => {
    expect([0, 1e6, 2e6, 3e6].map((at) => headlineAt(marks, at) !== null)).toEqual([
      false,
      true,
      true,
      false,
    ]);
  });

  test('can be `t` and `until`', () => {
    expect(parseQuery('t=dead&until=끝', marks)).toMatchObject({ t: 1e6, until: 3e6, problems: [] });
    expect(parseQuery('t=ded', marks).problems[0]?.allowed).toContain('or a mark (dead, 끝)');
  });

  test('may have the name of a type of note, and then `until` means the mark', () => {
    const named = run(CLUSTER, 'kill n1', 'run for=1ms', 'mark promoted', 'run until=promoted');
    expect(named.triple.end).toBeGreaterThan(500_000);
    const query = parseQuery('from=promoted&t=promoted&until=promoted', named.marks);
    expect(query).toMatchObject({ from: 1000, t: 1000, until: 1000, problems: [] });
    expect(parseQuery('until=promoted', marks).until).toBe('promoted');
  });

  test.each([
    ['mark', 'column 5: expected a name'],
    ['mark 2s', 'column 6: 2s is a time'],
    ['mark outcome', 'column 6: outcome has a meaning'],
    ['mark "a b"', 'column 6: expected a name'],
    ['mark b n1 is dead', 'column 8: expected a headline in double quotes'],
    ['mark a', 'column 6: line 2 already has a mark a'],
  ])('%s is refused', (line, message) => {
    expect(() => run('standalone', 'mark a', line)).toThrow(`line 3, ${message}`);
  });
});

describe('master-of:KEY', () => {
  test('is the master at the instant of the action, also a dead one', () => {
    const script = (old: string, next: string) =>
      run(
        CLUSTER,
        `at 4s node ${next} PING`,
        `cut ${old} | n2`,
        `kill ${old}`,
        `restart ${old}`,
        `kill ${old}`,
        'run for=5s',
      );
    const asked = script('master-of:foo', 'master-of:{foo}x');
    const named = script('n3', 'n6');
    expect([asked.triple, asked.hash]).toEqual([named.triple, named.hash]);
  });

  test.each([
    [[CLUSTER, 'cut n3 | *', 'run for=4s'], 'n3 and n6 each act as the master'],
    [['replication replicas=1', 'node n2 REPLICAOF NO ONE'], 'n1 and n2 each act as the master'],
    [['cluster formed=no'], 'no server is the master'],
  ])('is refused after %j', (lines, message) => {
    expect(() => run(...lines, 'kill master-of:foo')).toThrow(`master-of:foo: ${message}`);
  });

  test('has no place in a link', () => {
    expect(parseTimed('1s kill master-of:foo')).toMatchObject({ column: 9 });
  });
});
