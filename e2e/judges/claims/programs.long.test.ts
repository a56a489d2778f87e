// What the page says of a run with a real program: its waiting connections, its lost writes and their cause.
import { describe, expect, test } from 'vitest';
import { readLosses } from '../../../src/engine/insight/losses.ts';
import { causeOf } from '../../../src/engine/insight/why.ts';
import type { Cause } from '../../../src/engine/insight/why.ts';
import { ledgerRows } from '../../../src/engine/survey/ledger.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../src/i18n/ko/index.ts';
import { ledgerCsv } from '../../../src/runs/csv/ledgerCsv.ts';
import { keyHeadlineOf, keyNewsOf, keyNewsText } from '../../../src/story/situations/keyNews.ts';
import { keyMasterKillOffer } from '../../../src/offers/suggestions/keyOffers.ts';
import { valueFormatterFor } from '../../../src/story/commands/text.ts';
import { offerContextOf } from '../../../src/offers/actions/context.ts';
import { rankOffers } from '../../../src/offers/suggestions/ranking.ts';
import { openingKill } from '../../../src/offers/suggestions/guideProgress.ts';
import { chaptersOf } from '../../../src/story/chapters/index.ts';
import { gatherChapters } from '../../../src/story/chapters/gather.ts';
import { chapterText } from '../../../src/story/chapters/text.ts';
import { sentenceOf } from '../../../src/story/sentence/index.ts';
import { findReplicationObstacles } from '../../../src/story/situations/replicationObstacles.ts';
import { pageOf } from '../data/writes.ts';
import { rootActionOfLoss } from '../../../src/story/chapters/retries.ts';
import { keyViewOf } from '../../../src/worker/key/keyView.ts';
import { markLabelOf } from '../../../src/worker/frames/marks.ts';
import { screenAfter } from './labels/screenAfter.ts';

const watched = 'sentinel down-after-milliseconds=2000 rate=0 seed=7; run until=2s';
const cluster = 'cluster cluster-node-timeout=2000 rate=0 seed=7; run until=2s';
const opened = 'socket 1 open n1; socket 1 say CLIENT SETNAME mail; socket 1 say SET b 1; run for=1s';
const said = (lines: string, words = en) =>
  sentenceOf(screenAfter(lines).look, words, { mode: 'playground' });

test("the kill that is suggested is that of a master with the program's keys", () => {
  const { simulation } = screenAfter(`${cluster}; socket 1 open n3; socket 1 say SET foo 1; run for=1s`).run;
  const run = { config: simulation.config, processes: simulation.state.processes.map(({ name }) => name) };
  const context = offerContextOf({ ...simulation.survey(), run });
  expect(openingKill(context, { notes: [], preset: null })).toMatchObject({ kind: 'kill', who: 'n3' });
  expect(rankOffers(context, null)).toContainEqual(expect.objectContaining({ kind: 'kill', who: 'n3' }));
});

describe('the line below the headline', () => {
  const stalled = `${watched}; ${opened}; cut n1 | *; socket 1 say SET b 2; run for=10s`;

  test('tells of a connection that waits for a server out of reach', () => {
    expect(said(stalled).line).toBe(
      'Writes to one do not reach the other. One connection still waits for n1.',
    );
    expect(said(stalled).essential).toMatch(/^\w.*\. One connection still waits for n1\.$/);
    expect(said(stalled, ko).line).toContain('연결 1개가 아직 n1의 응답을 기다립니다.');
  });

  test('goes on after the heal, until TCP has sent the command again', () => {
    const healed = `${stalled}; run for=20s; heal; run for=2s`;
    expect(said(healed).line).toContain('One connection still waits for n1.');
    expect(said(`${healed}; run for=60s`).line).not.toContain('still waits');
  });

  test('tells of a connection that stays with a replica, while that refuses its writes', () => {
    const replaced = 'node n2 REPLICAOF NO ONE; repoint n2; node n1 REPLICAOF 127.0.0.1 7001; run for=8s';
    const reading = `replication rate=0 seed=7; run until=2s; ${opened}; ${replaced}; socket 1 say GET b; run for=1s`;
    const refused = `${reading}; socket 1 say SET b 2; socket 1 say GET b; run for=1s`;
    expect(said(refused).line).toContain('One connection still uses n1, which refuses its writes.');
    expect(said(refused, ko).line).toContain('연결 1개가 쓰기를 거부하는 n1에 아직 연결돼 있습니다.');
    for (const lines of [reading, `${refused}; socket 1 close`, `${refused}; node n1 REPLICAOF NO ONE`])
      expect(said(`${lines}; run for=1s`).line).not.toContain('still uses');
  });

  test('counts those that wait for a frozen one', () => {
    const both = 'socket 2 open n1; run for=1s; freeze n1; socket 1 say GET b; socket 2 say GET b';
    expect(said(`${cluster}; ${opened}; ${both}; run for=8s`).line).toContain(
      '2 connections still wait for n1.',
    );
  });

  test.each([
    ['has all its answers', `${watched}; ${opened}; cut n1 | *; run for=10s`],
    ['is closed', `${stalled}; socket 1 close; run for=1s`],
    ['blocks at a server within reach', `${watched}; ${opened}; socket 1 say BLPOP q 0; run for=1s`],
  ])('is silent about one that %s', (_, lines) => expect(said(lines).line).not.toContain('still wait'));
});

test.each([cluster, watched])('a heal without a cut leaves the headline as it is: %s', (start) => {
  const over = `${start}; kill n1; run for=8s; restart n1; run for=25s`;
  expect(said(`${over}; heal; run for=1s`)).toEqual(said(`${over}; run for=1s`));
});

test('a server that was replaced long ago leaves the headline to a later loss', () => {
  const replaced = `${cluster}; kill n1; run for=15s; socket 1 open n2; socket 1 say SET name Ada; run for=1s`;
  const lost = `${replaced}; kill n2; restart n2; run for=10s`;
  expect(said(lost)).toMatchObject({
    headline: '1 write is lost',
    line: 'The master came back empty, and its replica copied that. n1 is dead.',
  });
  expect(said(`${lost}; kill n6; run for=1s`).headline).toContain('n6');
});

test.each([
  ['heal', 0],
  ['cut n1 | n2; heal n1 | n3', 0],
  ['cut n1 -> n2; heal n2 | n1; heal', 1],
])('only a heal that removes a cut has a chapter and a mark: %s', (lines, count) => {
  const { notes } = screenAfter(`${cluster}; ${lines}; run for=1s`).run;
  const chapters = gatherChapters(notes, new Set()).filter(({ type }) => type === 'healed');
  const marks = notes.filter((note) => note.type === 'healed' && markLabelOf(note) !== null);
  expect([chapters.length, marks.length]).toEqual([count, count]);
});

test('the cut leads the causes of a lost write, and an earlier restart is none of them', () => {
  const { notes } = screenAfter(
    `${cluster}; kill n1; run for=8s; restart n1; run for=10s; socket 1 open n4; cut n4 clients | *; socket 1 say SET b 1; run for=8s; heal; run for=15s`,
  ).run;
  const lost = notes.find(({ type }) => type === 'writeLost');
  if (!lost) throw new Error('nothing is lost');
  const cause = causeOf(lost, notes);
  const typesIn = ({ note, because }: Cause): string[] => [note.type, ...because.flatMap(typesIn)];
  expect(typesIn(cause)).not.toContain('restarted');
  expect(rootActionOfLoss(cause)?.type).toBe('cut');
});

test('the row of a write has its connection and its command, also in a packed block', () => {
  const script = `socket 1 say EVAL "redis.call('set','job:'..redis.call('incr',KEYS[1]),1)" 1 id`;
  const many = Array.from({ length: 500 }, (_, i) => `socket 2 say SET k ${i}`).join('; ');
  const { state } = screenAfter(
    `standalone rate=0; ${opened}; ${script}; run for=1s; socket 2 open n1; ${many}; run for=1s`,
  ).run.simulation;
  const rows = ledgerRows(state, { from: 1, count: Infinity });
  expect([0, 1, 501].map((i) => `${rows[i]?.client}: ${rows[i]?.command}`)).toEqual([
    'mail: SET b 1',
    'mail: EVAL -> id job:1',
    'clients: SET k 499',
  ]);
  expect(ledgerCsv(rows)).toMatch(/^number,.*,failed,command,replaced\r\n1,[\d.]+,mail,.*,SET b 1,\r\n/);
});

function lastChapter(lines: string, type: string, words = en) {
  const { notes, run } = screenAfter(lines).look;
  const chapter = chaptersOf(notes, run).findLast(({ summary }) => summary.type === type);
  return chapter && chapterText(chapter, words);
}

test.each([
  ['n4 | *', 'Your program is cut off from n4.'],
  ['n4 clients | *', 'Your program is cut off from the other 5.'],
  ['n4 | n1 n2 n3 n5 n6', 'This cut leaves the connections of your program alone.'],
])('the chapter of the cut %s says where the program is', (sides, line) => {
  expect(lastChapter(`${cluster}; ${opened}; cut ${sides}`, 'cut')?.line).toBe(line);
  expect(lastChapter(`${cluster}; ${opened}; cut ${sides}`, 'cut', ko)?.line).toContain('프로그램');
});

test('the error that a script returns is no refusal', () => {
  const title = (command: string) =>
    lastChapter(`${watched}; socket 1 open n2; socket 1 say ${command}; run for=1s`, 'refused')?.title;
  expect(title(`EVAL "return redis.error_reply('ERR taken')" 0`)).toBe('n2 answers with an error');
  expect(title('SET b 1')).toBe('n2 refuses a request');
});

test.each([
  ['a redirect', ['INCR name'], [], 0],
  ['a refusal', ['INCR'], ['ERR'], 2],
  ['a redirect, after a refusal in an earlier one', ['INCR', 'DISCARD', 'MULTI', 'INCR name'], ['ERR'], 1],
])('a transaction that ends for %s is told and counted by that', (_, commands, told, errors) => {
  const sent = ['MULTI', ...commands, 'EXEC'].map((command) => `socket 1 say ${command}`).join('; ');
  const { notes, simulation } = screenAfter(`${cluster}; ${opened}; ${sent}; run for=1s`).run;
  expect(JSON.stringify(notes)).toContain('EXECABORT');
  const refusals = chaptersOf(notes, { preset: null }).flatMap(({ summary }) =>
    summary.type === 'refused' ? summary.error.split(' ', 1) : [],
  );
  expect([refusals, simulation.survey().totals.errors]).toEqual([told, errors]);
});

test("a followed key tells of a program's lost write to it", () => {
  const { simulation } = screenAfter(
    `${cluster}; ${opened}; cut n1 | n4; socket 1 say SET b 2; socket 1 say SET {b}new 1; run for=1s; kill n1; run for=8s`,
  ).run;
  const line = (key: string, words = en) => {
    const news = keyNewsOf(
      keyViewOf(key, simulation, simulation.survey(), new Map()),
      [],
      valueFormatterFor(words),
    );
    return news && keyNewsText(news, words).line;
  };
  for (const key of ['b', '{b}new'])
    expect(line(key)).toBe('A write to it is lost: n1 had acknowledged it to mail at 3.0 s.');
  expect(line('b', ko)).toMatch(/mail 연결에 .*유실/);
  expect(line('{b}other')).not.toContain('lost');
});

test('a lost write counts for each key that it changed, as for a followed key, and once among the others', () => {
  const commands = [
    'RPUSH {b}todo 1 2 3 4',
    ...Array.from({ length: 3 }, () => 'LMOVE {b}todo {b}doing LEFT RIGHT'),
    'MSET {b}x 1 {b}y 1 {b}z 1 "3 {b}" 1',
    'MSET {b}y 2 "3 {b}" 2',
    'MSET {b}x 3 "3 {b}" 3',
  ];
  const sent = commands.map((command) => `socket 1 say ${command}`).join('; ');
  const { simulation } = screenAfter(
    `${cluster}; ${opened}; cut n1 | n4; ${sent}; run for=1s; kill n1; run for=8s`,
  ).run;
  const { byKey, byClient } = simulation.read((seen) => readLosses({ ...seen, notes: [] }));
  expect(byKey).toEqual({
    top: [
      { name: '{b}todo', db: 0, writes: 4 },
      { name: '{b}doing', db: 0, writes: 3 },
      { name: '3 {b}', db: 0, writes: 3 },
    ],
    others: 3,
    otherWrites: 3,
  });
  for (const { name, writes } of byKey.top)
    expect(keyViewOf(name, simulation, simulation.survey(), new Map()).missingWrites?.lost).toBe(writes);
  expect(byClient.top).toEqual([{ name: 'mail', db: 0, writes: commands.length }]);
});

describe('a followed key with several lost writes', () => {
  const writes = 'socket 1 say INCR b; run for=1s; socket 1 say INCR b; socket 1 say INCR b; run for=1s';
  const lost = `${cluster}; ${opened}; cut n1 | n4; ${writes}; kill n1; run for=8s`;
  function told(lines: string, key = 'b', words = en) {
    const { run, look } = screenAfter(lines);
    const view = keyViewOf(key, run.simulation, run.simulation.survey(), new Map());
    const found = keyHeadlineOf(view, look, valueFormatterFor(words));
    return found && keyNewsText(found.news, words)[found.replacesOnlyLine ? 'aside' : 'line'];
  }

  test('counts them, from the first to the last', () => {
    expect(told(lost)).toBe('3 writes to b are lost: n1 had acknowledged them from 3.0 s to 4.0 s.');
    expect(told(lost, 'b', ko)).toContain('3건');
  });

  test('tells of the taking of a lock, too, where only its release counts as lost', () => {
    const held =
      'socket 1 say SET lock ada PX 60000 NX; run for=5s; socket 2 open n3; socket 2 say SET lock grace; run for=1s';
    const split = `${watched}; ${opened}; cut n1 | n2 n3 s1 s2 s3; ${held}; socket 1 say DEL lock; run for=1s`;
    expect(told(`${split}; heal; run for=20s`, 'lock')).toMatch(
      /^2 writes to \w+ are not on the master, 1 of them lost: n1 had acknowledged them from 3.0 s to 9.0 s/,
    );
  });

  test('says at least, while the replaced master may take more', () => {
    const frozen = `${cluster}; ${opened}; cut n1 | n4; ${writes.replaceAll('INCR b', 'SET b 1')}; freeze n1; run for=8s`;
    expect(told(frozen)).toMatch(/^At least 3 writes to b are not on the master/);
  });

  test.each([
    ['MSET {b}first 1 b 7'],
    ['MULTI', 'INCR {b}first', 'INCR b', 'EXEC'],
    [`EVAL "redis.call('INCR',KEYS[1]) return redis.call('INCR',KEYS[2])" 2 {b}first b`],
  ])('counts a write under each of its keys: %s', (...commands) => {
    const sent = commands.map((command) => `socket 1 say ${command}`).join('; ');
    const lines = `${cluster}; ${opened}; cut n1 | n4; ${sent}; run for=1s; kill n1; run for=8s`;
    for (const key of ['b', '{b}first']) expect(told(lines, key)).toMatch(/^A write to .* is lost/);
  });

  test('leaves the line to the next incident', () => {
    const back = `${lost}; heal; restart n1; run for=10s`;
    expect(told(back)).toContain('3 writes');
    expect(told(`${back}; socket 2 open n1; socket 2 say CLUSTER FAILOVER; run for=3s`)).toBeNull();
    expect(told(`${back}; kill n2; run for=8s`)).toBeNull();
  });
});

test('clients that come late to an earlier successor are no part of a later failover', () => {
  const follows = (lines: string) =>
    chaptersOf(screenAfter(`${cluster}; socket 1 open n3; ${lines}`).run.notes, { preset: null }).flatMap(
      ({ summary }) => (summary.type === 'followed' ? summary.to : []),
    );
  const both = 'socket 1 say GET b; socket 1 say GET c; run for=1s';
  expect(follows(`kill n1; run for=20s; freeze n2; run for=8s; ${both}`)).toEqual(['n5']);
  expect(follows(`freeze n1; run for=20s; kill n1; ${both}`)).toEqual(['n4']);
});

test("a followed key tells of a program's write that the master lacks, also if it is not lost", () => {
  const lock = 'socket 1 say SET {b}lock grace PX 500; socket 1 say SET {b}gone 1; socket 1 say DEL {b}gone';
  const { simulation } = screenAfter(
    `${cluster}; ${opened}; socket 1 say SET b 2; run for=1s; cut n1 | n4; ${lock}; run for=1s; kill n1; run for=8s`,
  ).run;
  const line = (key: string, words = en) => {
    const news = keyNewsOf(
      keyViewOf(key, simulation, simulation.survey(), new Map()),
      [],
      valueFormatterFor(words),
    );
    return news && keyNewsText(news, words).line;
  };
  expect(line('{b}lock')).toBe(
    'A write to it is not on the master: n1 had acknowledged it to mail at 4.0 s.',
  );
  expect(line('{b}lock', ko)).toContain('마스터에 없습니다');
  expect(line('b')).not.toContain('not on the master');

  const page = pageOf(simulation);
  const [head, ...rows] = ledgerCsv(page.rows).trim().split('\r\n');
  expect(head).toMatch(/,failed,command,replaced$/);
  const marked = rows.filter((row) => row.endsWith(',yes'));
  expect(marked).toHaveLength(page.totals.superseded);
  expect(marked[0]).toContain('SET {b}lock grace');
  expect([marked.length, page.outdated]).toEqual([3, 1]); // the other one is SET b 1
});

describe('what kept a lost write from the replica', () => {
  function hindrances(lines: string, start = cluster): string[] {
    const [before, after = 'kill n1'] = lines.split('; WRITE; ');
    const { run, look } = screenAfter(
      `${start}; ${opened}; ${before}; socket 1 say SET b 2; run for=100ms; ${after}; run for=20s`,
    );
    const lost = run.notes.findLast((note) => note.type === 'writeLost');
    const row = run.simulation.wholeLedger().findLast((each) => each.lost !== null);
    if (!lost || !row) throw new Error('nothing is lost');
    return findReplicationObstacles(lost, row.at, look).map((note) => `${note.type} ${note.at / 1_000_000}`);
  }

  test.each([
    ['cut n1 | n4', ['cut 3']],
    ['cut n1 -> n4; cut n1 | n5; cut n2 | n5', ['cut 3']],
    ['cut n1 | n4; run for=1s; heal n4 | n1; run for=5s; cut n4 | *', ['cut 9']],
    ['link n1 n4 latency=2s; WRITE; unplug n1', ['linkChanged 3']],
    ['link n1 n4 latency=2s; link n4 n1 latency=200us; cut n1 | n4', ['cut 3']],
    ['freeze n4; run for=1s; thaw n4; run for=1s; kill n4', ['killed 5']],
    ['freeze n4; WRITE; kill n1; kill n4', ['frozen 3']],
    ['cut n1 | n4; WRITE; kill n1; run for=1s; freeze n4', ['cut 3']],
  ])('%s', (lines, expected) => expect(hindrances(lines)).toEqual(expected));

  test('with sentinels, too', () => expect(hindrances('cut n1 | n2 n3', watched)).toEqual(['cut 3']));

  test('nothing, if the replica had it', () =>
    expect(hindrances('link n1 n4 latency=5ms; WRITE; kill n4; kill n1')).toEqual([]));
});

test("a client of the page that lacks the servers' password is no outage", () => {
  const world = 'standalone requirepass=pw rate=0 seed=7; run until=1s';
  const { simulation } = screenAfter(`${world}; client c1 GET b; run for=5s`).run;
  expect(simulation.survey().totals).toMatchObject({ errors: 1, unserved: 0 });
});

describe('a look at a key changes nothing that is said of a program', () => {
  const story = (lines: string) => {
    const { notes, simulation } = screenAfter(lines).run;
    const { unserved, errors } = simulation.survey().totals;
    const chapters = chaptersOf(notes, { preset: null })
      .filter(({ summary }) => summary.type === 'cut' || summary.type === 'followed')
      .map((chapter) => chapterText(chapter, en));
    return { unserved, errors, chapters };
  };

  test.each([
    [watched, 'cut n1 clients | n2 n3 s1 s2 s3 c1'],
    [cluster, 'cut n1 | n2 n3 n4 n5 n6 c1'],
  ])('%s; %s', (world, cut) => {
    const lookedAt = story(
      `${world}; ${opened}; client c1 GET b; run until=4s; ${cut}; client c1 GET b wait=no; run until=20s`,
    );
    const { unserved, ...rest } = story(
      `${world}; ${opened}; run until=4s; ${cut.replace(' c1', '')}; run until=20s`,
    );
    expect(lookedAt).toMatchObject(rest);
    expect(Math.abs(lookedAt.unserved - unserved)).toBeLessThan(500_000); // its messages draw random numbers
  });
});

test('the suggested kill stays with the master of a lock while that is released', () => {
  const { run, look } = screenAfter(`${cluster}; ${opened}; socket 1 say DEL b; run for=1s`);
  const view = keyViewOf('b', run.simulation, run.simulation.survey(), new Map());
  const context = offerContextOf({ ...look, run: { ...look.run, processes: run.simulation.processes } });
  expect(keyMasterKillOffer(view, context)).toMatchObject({ kind: 'kill', who: 'n1' });
});
