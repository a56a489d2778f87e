// The headline after a command, judged at every screen on the way.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../src/i18n/en';
import { catalogue as ko } from '../../../src/i18n/ko';
import { wrongIn } from '../../../src/i18n/testdata/wrong';
import { sentenceOf } from '../../../src/story/sentence';
import { checkClaims } from './checkClaims';
import { following } from '../runs/keyRun';
import type { ClaimJudge } from './claim';
import { commandJudge, commandStatements } from './command';
import { runOf } from './judged';
import { subjectStatement } from './subject';

/** Returns the headline and its line after a transcript whose lines are separated by semicolons. */
function sentenceAfter(lines: string, followedKey?: string, wait = '0.3s'): string {
  const plain = runOf(`${lines}; run for=${wait}`.replaceAll('; ', '\n'));
  const keyRun = followedKey === undefined ? null : following(plain, followedKey);
  let texts: readonly string[] = [];
  const statements: ClaimJudge['statements'] = (screen) => {
    const keyView = keyRun?.view() ?? null;
    texts = [en, ko]
      .map((words) => sentenceOf(screen.look, words, { keyView, mode: 'figure' }))
      .map(({ headline, line }) => `${headline} / ${line}`);
    return [...commandStatements(screen, keyView), subjectStatement(screen, keyView)];
  };
  expect(checkClaims(keyRun ?? plain, [{ ...commandJudge, statements }])).toEqual([]);
  const [english = '', korean = ''] = texts;
  expect([...wrongIn(english, 'en'), ...wrongIn(korean, 'ko')]).toEqual([]);
  return english;
}

const alone = 'standalone seed=7; run for=1s';
const pair = 'replication replicas=1 seed=7; run for=1s';
const watched = 'sentinel replicas=1 seed=7; run for=1s';
const calm = 'cluster replicas=0 seed=7; run for=1s';
const busy = 'cluster replicas=1 cluster-node-timeout=1000 rate=5 seed=7; run for=1s';
const halfMoved = [
  calm,
  'client c1 MSET {cart}:1 a {cart}:2 b',
  'node n2 CLUSTER SETSLOT 15997 IMPORTING <n3>',
  'node n3 CLUSTER SETSLOT 15997 MIGRATING <n2>',
  'node n3 MIGRATE 127.0.0.1 7001 {cart}:1 0 1000',
].join('; ');
const typed = (port: number, ...lines: string[]): string =>
  [`redis-cli -p ${port}`, ...lines].map((line) => `terminal t1 ${line}; run for=0.1s`).join('; ');

test.each([
  [`${calm}; client c1 SET name Ada`, 'name belongs to slot 5798, on n2 /'],
  [`${calm}; client c1 GET {name}:a`, 'Only the part in braces is hashed /'],
  [`${calm}; client c1 MSET name 1 {name}:a 2 cart 3`, 'CROSSSLOT: name and cart are in different slots /'],
  [`${calm}; client c1 MGET name {name}:a`, 'Braces keep keys together, so MGET works /'],
  [`${halfMoved}; client c1 GET {cart}:1`, '{cart}:1 is already on n2, but its slot is not /'],
  [`${halfMoved}; client c1 GET {cart}:9`, 'Key on the move: n3 sends the client to n2 /'],
  [`${halfMoved}; client c1 MGET {cart}:1 {cart}:2`, 'TRYAGAIN: slot 15997 is half moved /'],
  [`${halfMoved}; ${typed(7002, 'MGET {cart}:8 {cart}:9')}`, 'Key on the move: n3 sends the client to n2 /'],
  [`${calm}; node n1 GET foo`, 'Wrong server: n1 sends the client to n3 /'],
  [
    `${busy}; node n6 GET foo`,
    'n6 is a replica, and sends the client to n3 / A replica redirects reads unless',
  ],
  [`${calm}; node n1 GET foo; run for=4s`, "n3 owns the key's slot"],
  [
    `${calm}; terminal t1 redis-cli -c -p 7000 GET foo`,
    'GET foo returned (nil) / n3 answered. n1 redirected the client to n3 (MOVED).',
  ],
])('a command is explained by its slots: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

test.each([
  [`${watched}; ${typed(7001, 'SET foo bar')}`, 'n2 refused the write: a replica is read-only'],
  [`${alone}; client c1 SET a 1; client c1 LPUSH a x`, 'n1 refused LPUSH: the key holds another type'],
  [`${alone}; client c1 SET a x; client c1 incr a`, 'n1 refused INCR: not an integer'],
  [`${alone}; client c1 SET a Ada Lovelace`, 'n1 refused SET: syntax error / A value with spaces'],
  [`${alone}; client c1 SET a 1 EX`, 'n1 refused SET: syntax error / An option'],
  [`${alone}; client c1 GET a b`, 'n1 refused GET: wrong number of arguments'],
  [`${alone}; client c1 GET`, 'wrong number of arguments / An argument is missing'],
  [`${alone}; client c1 APPEND a Ada Lovelace`, 'A value with spaces needs quotes'],
  [`${alone}; client c1 GTE a`, 'n1 does not know the command GTE'],
  [`${watched}; node s1 GET a`, 's1 does not know the command GET / A sentinel stores no keys'],
  [`${pair}; client c1 SENTINEL MASTERS`, 'SENTINEL MASTERS / Only a sentinel knows'],
  [
    `${alone}; node n1 CONFIG SET requirepass x; ${typed(7000, 'GET a')}`,
    'n1 refused GET: it needs a password',
  ],
  [
    `${alone}; node n1 CONFIG SET maxmemory 1; run for=1s; node n1 SET a 1`,
    'n1 refused SET: its memory is full',
  ],
  [
    `${alone}; node n1 CONFIG SET min-replicas-to-write 1; run for=1s; node n1 SET a 1`,
    'n1 refused the write: too few replicas',
  ],
  [`${calm}; node n1 CLUSTER DELSLOTS 5; run for=1s; node n1 GET b`, 'n1 refused GET: the cluster is down'],
  [`${alone}; client c1 RENAME a b`, 'n1 answered RENAME with an error / ERR no such key'],
])('a refusal names its server: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toContain(expected);
});

test.each([
  [`${busy}; client c1 PING`, /^n\d answered PING \/ No other node was asked. Answer: PONG$/],
  [`${alone}; ${typed(7000, 'DBSIZE')}`, /^n1 answered DBSIZE \/ Answer: \(integer\) \d+$/],
  [`${alone}; client c1 MSET a 1 b 2`, /^n1 stored a and b/],
  [`${alone}; client c1 MSET a 1 b 2; client c1 DEL a b c`, /^n1 deleted 2 of 3 keys/],
  [
    `${pair}; client c1 SET a 1; run for=1s; node n2 GET a`,
    /^GET a returned "1" \/ n2 answered. It is a replica/,
  ],
  [
    `${pair}; client c1 FLUSHALL`,
    /^n1 deleted all its keys \(FLUSHALL\) \/ Any replicas of it do the same.$/,
  ],
  [`${calm}; node n2 FLUSHALL`, /^n2 deleted all its keys .* Other masters keep their keys/],
  [`${alone}; client c1 SET a 1; client c1 TTL a`, /^TTL a returned -1 \/ The key exists.* n1 answered.$/],
  [`${alone}; client c1 TTL a`, /^TTL a returned -2 \/ The key does not exist/],
  [`${calm}; client c1 CLUSTER NODES`, /Answer \(a terminal shows all of it\): /],
  [
    `${alone}; client c1 XADD jobs * task mail; client c1 XREAD STREAMS jobs 0`,
    /^n1 answered XREAD jobs \/ Answer: "jobs"/,
  ],
  [
    `${pair}; ${typed(7001, 'PING')}; node n2 CLIENT KILL TYPE normal; run for=1s; terminal t1 GET a`,
    /^GET got no result: the connection to n2 was closed \/ The next command connects again/,
  ],
  [`${pair}; ${typed(7001)}; kill n2; run for=1s; terminal t1 GET a`, /^GET got no result: n2 is dead/],
  [`${alone}; ${typed(7000, 'GET a', 'SET a "Ada')}`, /^Your command was not sent \/ A quote is not closed/],
  [`${pair}; ${typed(7000, 'SET a 1', 'WAIT 1 100')}`, /^WAIT: 1 replica of n1 confirmed/],
  [`${pair}; ${typed(7000, 'SET a 1', 'WAIT 2 100')}`, /^WAIT ended with 1 of 2 replicas/],
  [`${pair}; ${typed(7000, 'SET a 1', 'WAIT 2 0')}`, /^WAIT is waiting for 2 replicas/],
  [`${alone}; ${typed(7000, 'MULTI')}`, /^A transaction has begun/],
  [`${alone}; ${typed(7000, 'MULTI', 'SET a 1')}`, /^n1 queued SET a/],
  [`${alone}; ${typed(7000, 'MULTI', 'SET a x', 'INCR a', 'EXEC')}`, /^n1 ran .* 2 commands \/ 1 failed/],
  [`${alone}; ${typed(7000, 'MULTI', 'SET a', 'EXEC')}`, /^n1 discarded the transaction/],
  [`${alone}; ${typed(7000, 'WATCH a', 'SET a 1', 'MULTI', 'GET a', 'EXEC')}`, /a watched key has changed/],
  [`${alone}; client c1 PUBLISH news hi`, /^n1 published the message to 0 subscribers/],
  [
    `${pair}; client c1 PUBLISH news hi`,
    /^n1 has published the message \/ .*replicas.* only its own subscribers/,
  ],
  [`${pair}; node n2 PUBLISH news hi`, /^n2 published the message to 0 subscribers/],
  [
    `${alone}; ${typed(7000, 'SELECT 1')}`,
    /^This terminal now uses database 1 \/ .* only for its connection/,
  ],
  [`${alone}; client c1 MSET a 1 b 2 c 3 d 4 e 5; client c1 SCAN 0 COUNT 1`, /Call SCAN again/],
  [`${alone}; client c1 SCAN 0 COUNT 100000`, /^n1 answered SCAN \/ Answer/],
  [`${alone}; client c1 SET a 1; client c1 MEMORY USAGE a`, /^MEMORY USAGE a returned \d+/],
  [`${alone}; client c1 SDIFF a b`, /^SDIFF returned .* n1 answered for a and b/],
  [`${alone}; ${typed(7000, 'ZUNION 2 a b')}`, /^ZUNION returned .* n1 answered for a and b/],
  [`${calm}; ${typed(7000, 'CLUSTER NODES')}`, /\/ Answer: .*…$/],
  [`${calm}; node n1 PUBLISH news hi`, /^n1 has published the message \/ It passes it on/],
  [`${calm}; client c1 SSUBSCRIBE weather; client c2 SPUBLISH weather rain`, /in its shard only/],
  [`${alone}; freeze n1; ${typed(7000)}; client c1 GET a`, /GET a.* \/ .*n1 is frozen\.$/],
  [`${busy}; kill n1; node n2 PING`, /^n2 answered PING \/ n1 is dead\. Answer: PONG$/],
])('a reply is answered: %s', (lines, expected) => {
  expect(sentenceAfter(lines)).toMatch(expected);
});

test('after a failover, the line says that the client first tried the dead master', () => {
  const failover = `${busy}; client c1 SET bar 1; run for=1s; kill n1; run for=4s`;
  expect(sentenceAfter(`${failover}; client c1 GET bar`, 'bar', '1s')).toMatch(
    /^Your key "bar" survived \/ n4 is its master now.*The client first tried n1, but could not reach it\.$/,
  );
  expect(sentenceAfter(`${failover}; client c1 GET bar; run for=1s; client c1 GET bar`, 'bar')).not.toContain(
    'tried',
  );
});

test('the line names the server that the client tried first only if no other one has failed', () => {
  const moved = [
    'cluster masters=5 replicas=0 cluster-node-timeout=2000 rate=5 keys=100 reads=50% seed=270104015',
    'at 500ms client c1 SET user:1 v0; run until=1728.512ms',
    'kill n2; kill n1; restart n1 port=7200; restart n2 port=7201',
    ...[3, 4, 5].map((n) => `kill n${n}; restart n${n} port=${7199 + n}`),
    'at 2345.005ms client c2 MSET {user:1}b 1 user:1 v1; at 3036.018ms kill n2',
    'run until=8220.512ms; client c1 SET user:1 v2',
  ].join('; ');
  expect(sentenceAfter(moved, 'user:1')).not.toContain('tried');
  const failover = `${busy}; client c1 SET bar 1; run for=1s; kill n1; run for=4s; client c1 GET bar`;
  expect(sentenceAfter(failover, undefined, '1s')).toContain('The client first tried n1');
});

test('a replica that has missed an EXPIRE is not said to have a copy', () => {
  const expire = 'run for=0.1s; client c1 EXPIRE s 600';
  const written = `${pair}; client c1 SET s ann EX 20; run for=0.1s`;
  expect(sentenceAfter(`${written}; ${expire}`, 's')).toContain('/ n2 has a copy.');
  expect(sentenceAfter(`${written}; cut n1 | n2; ${expire}`, 's')).toContain(
    '/ n2 has the same value, but not the same time to live.',
  );
});

test('a refusal during an election is answered', () => {
  const guarded = `${watched}; node n1 CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 1`;
  const electing = `${guarded}; ${typed(7000)}; cut n1 | n2 s1 s2 s3; run until=+elected-leader within=60s`;
  expect(sentenceAfter(`${electing}; terminal t1 SET a 1`, undefined, '0.01s')).toMatch(
    /^n1 refused the write/,
  );
});

test('a redirect is still explained after its slot has moved', () => {
  const asked = `${halfMoved}; node n3 MIGRATE 127.0.0.1 7001 {cart}:2 0 1000; ${typed(7002)}; link n2 n3 latency=200ms`;
  const ending = `${asked}; node n2 CLUSTER SETSLOT 15997 NODE <n2>; terminal t1 MGET {cart}:1 {cart}:2`;
  expect(sentenceAfter(ending)).toMatch(/^n3 redirected MGET with ASK/);
});

test.each([
  [
    'terminal t1 redis-cli -c -p 7000 SET name Ada',
    /^You set name to "Ada" \/ .* redirected the client to n2 \(MOVED\)\.$/,
  ],
  ['client c1 SET name Ada; client c1 GET name', /^name is "Ada" on n2/],
  ['client c1 RPUSH name a b; client c1 LPOP name', /^name is \[b\] on n2 \/ .*Answer: "a"$/],
  ['client c1 SET name Ada; client c1 STRLEN name', /^STRLEN name returned 3/],
  ['client c1 SET name Ada; client c1 DEL name', /^n2 deleted name/],
  ['client c1 SET name Ada PX 900; client c1 PING; run for=2s', /^Your key "name" has expired/],
  ['client c1 SET name Ada; terminal t1 ls; run for=2s', /^Three masters share all keys/],
  ['client c1 SET name Ada; kill n1; client c1 PING; run for=4s', /^n4 is the new master/],
  ['kill n1; node n2 SET name Ada', /^You set name to "Ada" \/ It belongs to .*\. n1 is dead\.$/],
  ['client c1 SET name Ada; node n5 CLUSTER FAILOVER', /^n5 /],
  [
    'cut n2 | n5; client c1 SET name Ada; kill n2; run until=promoted within=60s',
    /^n5 is the new master, without your last write \/ Your write to name is lost/,
  ],
])('with a followed key: %s', (lines, expected) => {
  expect(sentenceAfter(`${busy}; ${lines}`, 'name')).toMatch(expected);
});

test('a line that is typed before its terminal has connected is answered', () => {
  const lines = `${calm}; terminal t1 redis-cli -c -p 7000; terminal t1 SELECT 1`;
  expect(sentenceAfter(lines)).toContain('n1 answered SELECT with an error');
});
