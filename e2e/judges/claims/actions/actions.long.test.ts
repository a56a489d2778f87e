// The headline after a setting, a change of load or a job, judged at every screen on the way.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../../src/i18n/ko/index.ts';
import { wrongIn } from '../../../../src/i18n/testdata/wrong.ts';
import { chaptersOf } from '../../../../src/story/chapters/index.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import { missingStepOffer } from '../../../../src/offers/suggestions/missingStep.ts';
import { checkClaims } from '../checkClaims.ts';
import { following } from '../../runs/keyRun.ts';
import { screensOf } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import type { ClaimJudge } from '../claim.ts';
import { keyPlaceStatements } from '../growth.ts';
import { runOf } from '../judged.ts';
import { ownKeyStatements } from '../key/ownKeys.ts';
import { contextOf, press, textOf } from '../offers/press.ts';
import { subjectStatement } from '../subject.ts';
import { actionJudge, actionStatements } from './index.ts';

const transcriptRun = (lines: string) => runOf(`${lines}; run for=0.3s`.replaceAll('; ', '\n'));

/** Returns each headline with its line during a transcript whose lines are separated by semicolons. */
function sentencesDuring(lines: string): readonly string[] {
  const run = following(transcriptRun(lines), 'b');
  const sentences: string[] = [];
  const statements: ClaimJudge['statements'] = (screen) => {
    const keyView = run.view();
    const [english = '', korean = ''] = [en, ko]
      .map((words) => sentenceOf(screen.look, words, { keyView, mode: 'figure' }))
      .map(({ headline, line }) => `${headline} / ${line}`.trim());
    expect([...wrongIn(english, 'en'), ...wrongIn(korean, 'ko')]).toEqual([]);
    sentences.push(english);
    return [
      ...actionStatements(screen, keyView),
      ...keyPlaceStatements(screen, keyView),
      ...ownKeyStatements(screen, keyView),
      subjectStatement(screen, keyView),
    ];
  };
  expect(checkClaims(run, [{ ...actionJudge, statements }])).toEqual([]);
  return sentences;
}

const sentenceAfter = (lines: string) => sentencesDuring(lines).at(-1);

function finishedRun(lines: string) {
  const run = transcriptRun(lines);
  while (run.step(Infinity));
  return run;
}

const ownKeys = ['name Ada', 'pet cat', 'b 1']
  .map((pair) => `client c1 SET ${pair}; run for=0.1s`)
  .join('; ');
const cluster = `cluster replicas=1 rate=100 seed=7; run for=1s; ${ownKeys}`;
const pooled = `replication replicas=1 rate=20 connections=4 seed=7; run for=1s; ${ownKeys}`;
const atomic = `cluster replicas=0 version=redis-8.8 rate=5 seed=7; run for=1s; ${ownKeys}`;
const grown = `${atomic}; add; operator scale-out n4; run for=6s`;
const watched = 'sentinel replicas=2 rate=20 seed=7; run for=1s';
const alone = 'standalone rate=30 connections=4 command-time=10ms seed=7; run for=1s';

test.each([
  [
    `${cluster}; node * CONFIG SET cluster-node-timeout 1000`,
    'You set “Suspect a node after” to “1 s” / All six servers now have cluster-node-timeout 1000.',
  ],
  [
    `${cluster}; kill n6; node * CONFIG SET min-replicas-max-lag 3`,
    '/ Five of six servers now have this setting.',
  ],
  [`${watched}; node * SENTINEL SET mymaster quorum 3`, '/ All three sentinels now have quorum 3.'],
  [
    `${watched}; node n2 CONFIG SET replica-priority 0`,
    'You set replica-priority to 0 / n2 now has this setting.',
  ],
  [`${watched}; node * CONFIG SET maxmemory much`, 'n1, n2 and n3 refused the setting / (error) ERR'],
  [`${alone}; node n1 CONFIG SET maxmemory 4mb`, 'n1 uses about 25 % of its 4 MB.'],
])('a setting says what has changed, and where: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

test('a setting says that a restart ends it, unless the same press has saved it', () => {
  const warning = 'It lasts until a restart, unless CONFIG REWRITE saves it.';
  expect(sentenceAfter(`${alone}; client c1 CONFIG SET appendonly yes`)).toContain(warning);
  for (const to of ['*', 'n1'])
    expect(
      sentenceAfter(`${alone}; node ${to} CONFIG SET appendonly yes; node ${to} CONFIG REWRITE`),
    ).not.toContain(warning);
  expect(sentenceAfter(`${watched}; node * SENTINEL SET mymaster quorum 3`)).not.toContain(warning);
});

test.each([
  [
    `${cluster}; workload distribution=hot`,
    'The key user:1 is hot: n2 gets 67 % of the requests / n2 gets about 67 requests a second, and can answer',
  ],
  [`${alone}; workload rate=60`, 'to 60 a second / n1 gets about 60 requests a second, and can answer 100.'],
  [`${alone}; cpu n1 command-time=5ms`, 'n1 can now answer 200 requests a second / n1 gets about 30'],
  [`${alone}; workload rate=140; run for=6s; cpu n1 command-time=5ms; run for=8s`, 'n1 keeps up again /'],
  [`${cluster}; workload read-from=any`, 'Clients now read from replicas, too /'],
  [`${pooled}; workload read-from=any`, 'n1 and a replica share the load /'],
  [`${pooled}; add; run for=1s; workload read-from=any`, 'now read from replicas, too /'],
  [
    `${pooled}; client c1 SET b 2 PX 100; run for=1s; workload read-from=any`,
    'now read from replicas, too /',
  ],
  [`${alone}; workload value-size=8192`, 'values of 8 kB / No master has a memory limit.'],
  [`${cluster}; chaos rate=1`, 'Random faults are on /'],
  [`${cluster}; disk n4 stall=1s; run for=2s`, 'You stalled the disk of n4 for 1.0 s / All keys are served.'],
])('a change of load says how far the servers are from their limits: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

test.each([
  [grown, 'n4 took a quarter of the slots / Two of your keys moved: '],
  [
    `${grown}; operator scale-in n4; run for=6s`,
    'n4 has left the cluster / Other masters have taken its slots. Two',
  ],
  [
    `${cluster}; operator move-slots n1 0-4 --cluster-from n1 --cluster-to n3; run for=1s`,
    'n3 took 5 slots from n1 / None of your keys moved.',
  ],
  [
    `${atomic}; node n2 CLUSTER MIGRATION IMPORT 3300 3300; run for=2s`,
    'n2 took 1 slot from n1 / One of your keys moved: b.',
  ],
  [
    `${cluster}; operator rebalance n1`,
    'The rebalance moved no slots / The masters already have their shares.',
  ],
  [
    `${cluster}; add; operator add-node n7 n1; run for=3s; operator rebalance n1`,
    'such as n7, unless you add --cluster-use-empty',
  ],
  [
    'cluster min-replicas-to-write=1; run for=2s; add; operator scale-out n7',
    'scale-out has failed: a master has too few replicas to take writes / NOREPLICAS',
  ],
  [`${cluster}; operator create n1 n2 n3`, '--cluster create has failed: n1 is not empty / [ERR]'],
  [`${cluster}; terminal t1 redis-cli --cluster rebalance 127.0.0.1:7000`, 'The rebalance moved no slots /'],
  [`${cluster}; operator fix n1`, '--cluster fix has finished /'],
])('a job says what it has moved: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

const moveTo = (slots: string, to: string) =>
  `operator move-slots n1 ${slots} --cluster-from n1 --cluster-to ${to}`;

test('a move that a kill has ended is said to have failed, until the next action', () => {
  const killed = `${cluster}; at 1400ms ${moveTo('3290-5000', 'n2')}; run until=1500ms; kill n2`;
  const said = sentencesDuring(`${killed}; run for=2s; restart n2`);
  expect(said).toContainEqual(expect.stringMatching(/^n2 is dead \/ .* The move of slots has failed\.$/));
  expect(said.at(-1)).not.toContain('The move of slots');
});

test('a later move does not say that none of my keys moved', () => {
  expect(sentenceAfter(`${cluster}; ${moveTo('3300', 'n2')}; ${moveTo('3301', 'n2')}`)).toBe(
    'n2 took 1 slot from n1 / The keys in a slot move with it.',
  );
});

test('a move is a detail while a master is out of memory', () => {
  const full = (name: string) => `${cluster}; node ${name} CONFIG SET maxmemory 1mb; run for=1s`;
  expect(sentenceAfter(`${full('n2')}; ${moveTo('3300', 'n2')}`)).toMatch(
    /^n2 is out of memory \/ .* move-slots has failed\.$/,
  );
  expect(sentenceAfter(`${full('n1')}; at 2400ms ${moveTo('0-999', 'n2')}; run until=2500ms`)).toMatch(
    /^n1 is out of memory \/ .*move of slots is under way\.$/,
  );
});

test('the survival of my key does not hide the loss of other writes', () => {
  expect(
    sentenceAfter(
      `${watched}; client c1 SET b 1; run for=1s; node s1 SENTINEL FAILOVER mymaster; run for=13s`,
    ),
  ).toMatch(/Your key "b" survived: .* \d+ acknowledged writes /);
});

test('after a long cut, the line names a replica until it has caught up', () => {
  const said = sentencesDuring(
    'replication replicas=1 rate=5 seed=7; run for=1s; cut n1 | n2; run for=15s; heal; run for=15s',
  );
  expect(said).toContainEqual(expect.stringContaining('No link is cut any more / n2 has not caught up yet.'));
  expect(said.at(-1)).not.toContain('not caught up');
});

const upgrade = `${cluster}; kill n4; restart n4 version=redis-8.8; run for=8s`;

test.each([
  [`${alone}; add; node n2 REPLICAOF 127.0.0.1 7000; run for=7s`, 'n2 keeps a copy of n1 /'],
  [`${cluster}; node n4 CLUSTER FAILOVER; run for=1s`, 'n1. No outage. Your key "b" survived'],
  [upgrade, 'n4 now runs Redis 8.8 / Every slot was served all the time.'],
  [`${cluster}; client c2 CLIENT SETNAME shop`, 'The client c2 has connected as “shop” /'],
])('a planned change gets a verdict: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

test('a new cluster says where my keys went', () => {
  const single = `standalone version=redis-8.8 seed=7; run for=1s; ${ownKeys}`;
  expect(sentenceAfter(`${single}; operator make-cluster; run for=20s`)).toMatch(
    /^The same keys, on three masters \/ .* Your keys: pet and b on n1, name on n2\.$/,
  );
});

test.each([
  [grown, '2 of your keys moved to n4'],
  [`${alone}; ${ownKeys}; kill n1; restart n1 disk=no; run for=1s`, 'Your writes to 3 keys are lost'],
])('the story’s entry about several keys holds: %s', (lines, expected) => {
  const run = following(transcriptRun(lines), 'other');
  const screen = [...screensOf(run, { withEnd: true })].at(-1) as Screen;
  const statements = ownKeyStatements(screen, run.view());
  expect(statements.map((each) => each.text(en))).toContainEqual(expect.stringContaining(expected));
  expect(statements.flatMap((each) => each.check() ?? [])).toEqual([]);
});

test('a new replica is announced as one while it is still an empty master', () => {
  const said = sentencesDuring(
    `${cluster}; add; operator add-node n7 n1 --cluster-slave --cluster-master-id n1`,
  );
  expect(said).toContainEqual(expect.stringContaining('n7 joins to become a replica of n1 /'));
  expect(said).not.toContainEqual(expect.stringContaining('It has no slots yet'));
});

test('more traffic keeps the headline until the overload lasts', () => {
  const hot = 'cluster rate=100 distribution=hot connections=4 command-time=10ms seed=7; run for=1s';
  const said = sentencesDuring(`${hot}; workload rate=210; run for=4s`);
  const since = said.slice(said.findIndex((text) => text.startsWith('You raised')));
  expect(since.filter((text) => !/^You raised|^One hot key overloads/.test(text))).toEqual([]);
});

test('a restart as another version is one step of the story', () => {
  const titles = chaptersOf(finishedRun(upgrade).notes, { preset: null }).map(
    (each) => chapterText(each, en).title,
  );
  expect(titles.filter((title) => /^You .* n4/.test(title))).toEqual([expect.stringContaining('Redis 8.8')]);
});

test.each([
  [`${cluster}; workload distribution=hot`, 'Slow the servers down and overload n2'],
  [`${alone}; workload distribution=hot`, 'Raise the traffic to overload n1'],
  [
    `${alone}; node n1 CONFIG SET maxmemory 2mb; run for=0.1s; client c1 SET b 1`,
    'Fill n1 with large values',
  ],
  [
    `${alone}; client c1 CONFIG SET maxmemory 2mb; run for=0.1s; client c1 CONFIG SET maxmemory-policy allkeys-lru`,
    'Fill n1 with large values',
  ],
  [`${cluster}; node * CONFIG SET maxmemory 4mb maxmemory-policy allkeys-lru`, 'with large values'],
])('one press shows the effect that is far away: %s', (lines, expected) => {
  const run = finishedRun(lines);
  const offer = missingStepOffer(contextOf(run.simulation), run.notes, null);
  expect(offer && textOf(offer)).toContain(expected);
  expect(offer && press({ run }, offer)).toBeNull();
});

test('a server that has evicted its only key with a time to live does not count as evicting', () => {
  const limit = 'node n1 CONFIG SET maxmemory 2mb maxmemory-policy volatile-ttl';
  const filled = `${alone}; client c1 SET b 1 EX 99; ${limit}; workload value-size=32000; run for=8s`;
  const { servers } = contextOf(finishedRun(filled).simulation);
  expect(servers.flatMap(({ strains = [] }) => strains)).toEqual([]);
  expect(sentenceAfter(`${filled}; client c1 SET c 1`)).toMatch(
    /^n1 is out of memory .* answered SET with OOM/,
  );
});

test('a master that is being removed is never said to share the load', () => {
  const world = 'cluster version=redis-8.8 masters=4 replicas=0 rate=20 connections=4 seed=1; run for=1s';
  const all = sentencesDuring(`${world}; operator scale-in n4; run for=2s`);
  const since = all.slice(
    all.findIndex((sentence) => sentence.startsWith('You asked to move the slots of n4')),
  );
  expect(since.filter((sentence) => sentence.includes('share the load'))).toEqual([]);
  expect(since.at(-1)).toMatch(/^n4 has left the cluster/);
});

test('a setting that is put back after a switch of masters leaves the headline to the switch', () => {
  const migration = (value: string) => `node n4 CONFIG SET cluster-allow-replica-migration ${value}`;
  const around = (line: string) => `${cluster}; ${migration('no')}; ${line}; run for=3s; ${migration('yes')}`;
  expect(sentenceAfter(around('node n4 CLUSTER FAILOVER'))).not.toMatch(/^You set|^CONFIG SET/);
  expect(sentenceAfter(around('node n4 PING'))).toMatch(/^You set cluster-allow-replica-migration to yes/);
  const preferred = `${watched}; node n2 CONFIG SET replica-priority 1`;
  expect(sentenceAfter(preferred)).toContain('Sentinels read it every 10 s');
  const back = 'at 30s node n2 CONFIG SET replica-priority 100; at 30s node n2 CONFIG REWRITE; run until=31s';
  expect(
    sentenceAfter(`${preferred}; run for=11s; node s1 SENTINEL FAILOVER mymaster; run for=15s; ${back}`),
  ).not.toMatch(/^You set|^CONFIG/);
});
