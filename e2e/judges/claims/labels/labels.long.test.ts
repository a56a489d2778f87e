// What stands beside a node and at the top of its details, off the usual failover too. The judge agrees with each screen.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../../src/i18n/ko/index.ts';
import { statusContextOf, serverStatusOf } from '../../../../src/scene/diagram/status.ts';
import type { Screen } from '../../runs/screens.ts';
import { labels } from './index.ts';
import { allMoved, cluster, full, named, noReplicas, replicas, screenAfter, watched } from './screenAfter.ts';

const findings = (screen: Screen): string[] =>
  labels.statements(screen).flatMap((each) => each.check() ?? each.checkInFork?.() ?? []);

const promoted = `${replicas}; kill n1; node n2 REPLICAOF NO ONE`;
const follow = 'node n3 REPLICAOF 127.0.0.1 7001; node n4 REPLICAOF 127.0.0.1 7002; run for=12s';
const chain = `replication replicas=4 rate=20 seed=7; ${follow}`;
const watchedChain = `sentinel replicas=4 down-after-milliseconds=2000 rate=20 seed=7; run for=1s; ${follow}`;
const splitBrain = `${watched}; client c1 SET bal 100; run for=1s; cut n1 w1 | n2 n3 s1 s2 s3; run for=8s`;
const twoInLab =
  'lab seed=7; $ redis-server --port 6379 --daemonize yes; $ redis-server --port 6380 --daemonize yes; run for=1s';
const twoMasters = 'node n2 REPLICAOF NO ONE; run for=1s; node n2 SET a 1';
const bigKey = `${cluster}; node n1 SADD b ${Array.from({ length: 2500 }, (_, n) => n).join(' ')}; cpu n1 elements-per-ms=1`;

test.each<[what: string, lines: string, said: string[]]>([
  ['all is well', cluster, ['n1: slots 0–5460', 'n1 serves slots 0–5460', 'n4 follows n1']],
  [
    'a master has just died',
    `${cluster}; kill n1; run for=1s`,
    ['n1: slots 0–5460 not served', 'n1 is dead: slots 0–5460 are not served', 'n4 has lost its master n1'],
  ],
  [
    'its replica asks for votes',
    `${cluster}; kill n1; run until=electionStarted within=9s`,
    [
      'n4: candidate',
      'n4 asks for votes: it has 0 of 2',
      'n2: slots 5461–10922',
      'n2 is a master, but reads and writes fail: n2 answers CLUSTERDOWN',
    ],
  ],
  [
    'it is replaced',
    `${cluster}; kill n1; run for=8s`,
    ['n1: former master', 'n1 is dead, and n4 has taken its place'],
  ],
  [
    'a writable replica is emptied, and its master dies',
    `${replicas}; node n2 CONFIG SET replica-read-only no; node n2 FLUSHALL; run for=2s; kill n1; run for=1s`,
    ['n2: changed locally by clients', 'n3 has lost its master n1'],
  ],
  ['a node is frozen', `${cluster}; freeze n1`, ['n1 is frozen: it answers nothing']],
  [
    'one link is cut',
    `${cluster}; cut n1 | n2; run for=1s`,
    ['n1: link to n2 is cut', 'The link between n2 and n1 is cut'],
  ],
  [
    'only the isolated node is cut off',
    `${cluster}; cut n1 | *`,
    ['n1 is cut off from others', 'n2 serves slots 5461–10922'],
  ],
  [
    'a replica that was reset is no former master',
    `${cluster}; node n4 CLUSTER RESET`,
    ['n4: master', 'n4 knows no other node'],
  ],
  [
    'clients have the address of a dead master',
    `${promoted}; run for=1s`,
    ['n2: clients use another address'],
  ],
  [
    'they were given the new one',
    `${promoted}; repoint n2; run for=1s`,
    ['n2: takes all writes', 'n2 is the master'],
  ],
  ['the new master dies too', `${promoted}; repoint n2; kill n2`, ['n2: master', 'n2 is dead']],
  [
    'servers have names',
    `${named}; kill cache-0; node cache-1 REPLICAOF NO ONE`,
    ['cache-0: former master', 'cache-1: clients use another address'],
  ],
  [
    'sentinels go back to a master that never was a replica',
    `${watched}; kill n3; kill n1; run for=8s; kill n2; run for=1s; restart n1; run for=20s`,
    ['n2: former master'],
  ],
  [
    'sentinels do not know of a promotion',
    `${watched}; kill s2; kill s3; kill n1; node n2 REPLICAOF NO ONE`,
    ['n2: second master', 'n2: no client writes to it'],
  ],
  [
    'a forced failover needs no votes',
    `${watched}; node s1 SENTINEL FAILOVER mymaster`,
    ['s1: leads the failover (s1 leads the failover)'],
  ],
  [
    'clients are on both sides',
    `${watched}; cut n1 w1 | *; run for=8s; client c1 SET a 1`,
    ['n1: still takes writes', ': takes some writes'],
  ],
  ['an idle client is on the other side', splitBrain, ['n1: still takes writes', ': no client writes to it']],
  [
    'a person writes to two servers in the lab',
    `${twoInLab}; $ redis-cli set a 1; $ redis-cli -p 6380 set third 2; run for=0.1s`,
    ['6379: \n', '6380: \n'],
  ],
  [
    'a person writes to a second master, and no workload runs',
    `replication replicas=1 rate=0 seed=7; run for=1s; ${twoMasters}`,
    ['n1: \n', 'n2: \n'],
  ],
  [
    'a person writes beside the workload',
    `${replicas}; ${twoMasters}`,
    ['n1: takes some writes', 'n2: takes some writes'],
  ],
  [
    'that was a while ago',
    `${replicas}; ${twoMasters}; run for=4s`,
    ['n1: takes all writes', 'n2: no client writes to it'],
  ],
  [
    'a person wrote to the master just before it died',
    `${replicas}; client c1 SET a 1; run for=0.1s; kill n1; node n2 REPLICAOF NO ONE; repoint n2; run for=1s`,
    ['n2: takes all writes'],
  ],
  [
    'a terminal writes beside the workload',
    `${replicas}; node n2 REPLICAOF NO ONE; $ redis-cli -p 7001 set a 1; run for=0.1s`,
    ['n1: takes some writes', 'n2: takes some writes'],
  ],
  ['a chain is whole', chain, ['n4: keeps up']],
  ['the middle of a chain is dead', `${chain}; kill n2; run for=5s`, ['n4: 5 s behind', 'n5: keeps up']],
  ...['kill n2', 'freeze n2', 'cut n1 | n2'].map((fault): [string, string, string[]] => [
    `the master dies after "${fault}" in a chain`,
    `${chain}; ${fault}; run for=5s; kill n1; run for=1s`,
    ['n3: lacks some writes', 'n4: lacks some writes'],
  ]),
  [
    'the middle of a chain is promoted',
    `${chain}; node n2 REPLICAOF NO ONE; run for=5s`,
    ['n3: lacks some writes', 'n4: lacks some writes', 'n5: keeps up'],
  ],
  ['then the master dies', `${chain}; node n2 REPLICAOF NO ONE; run for=5s; kill n1; run for=1s`, []],
  [
    'a replica follows a replaced master',
    `${watched}; cut n1 n3 | n2 s1 s2 s3 w1; run for=15s`,
    ['n2 is the master'],
  ],
  [
    'a replica follows a replaced master of a cluster',
    'cluster masters=3 replicas=2 cluster-node-timeout=2000 rate=50 seed=7; run for=2s; cut n1 n4 | *; run for=15s',
    [],
  ],
  [
    'the master of two lagging replicas dies',
    'cluster masters=3 replicas=2 rate=200 reads=50% seed=7; run until=1s; link n1 n4 loss=70%; link n1 n5 loss=50%; run until=5s; kill n1; run for=3s',
    ['n4: lacks some writes', 'n5: lacks some writes', 'n5 lacks acknowledged writes'],
  ],
  [
    'the master dies after its old replica has dropped its data for a copy that it cannot read',
    `${cluster}; kill n4; restart n4 version=valkey-9.1; run for=8s; node n4 CLUSTER FAILOVER; run for=2s; kill n1; restart n1; run for=7s; kill n4; run for=12s`,
    ['n1: is empty', 'n1 is empty: it lacks acknowledged writes'],
  ],
  [
    'a replica is in step with an old master that came back empty',
    `${replicas}; kill n1; run for=2s; restart n1; node n2 REPLICAOF NO ONE; run for=10s; repoint n2; run for=2s`,
    ['n3: follows the old master'],
  ],
  [
    'an old master has writes that the new one lacks',
    `${watched}; cut n1 w1 | n2 n3 s1 s2 s3; run for=15s`,
    [],
  ],
  [
    'a replica with writes of its own follows a dead old master',
    'sentinel replicas=2 sentinels=3 quorum=2 down-after-milliseconds=5000 failover-timeout=180000 rate=100 reads=50% seed=7; run until=2s; cut n3 | n1; run until=5s; cut n2 | s1 s2 s3; run until=9s; kill n1; run until=29s; heal; run until=60s',
    ['n2: follows the old master'],
  ],
  ['sentinels watch a broken chain', `${watchedChain}; kill n2; run for=3s; kill n1; run for=1s`, []],
  ['too few replicas', noReplicas, ['n2: refuses writes: too few replicas']],
  ['no memory', full, ['n1: refuses writes: out of memory']],
  ['a big key is deleted', `${bigKey}; node n1 DEL b wait=no; run for=1s`, ['n1: busy with DEL']],
  [
    'a big key migrates',
    `${bigKey}; node n1 MIGRATE 127.0.0.1 7001 b 0 60000 wait=no; run for=1s`,
    ['n1: busy with MIGRATE'],
  ],
  [
    'a key is hot',
    `${replicas}; cpu n1 command-time=10ms; workload rate=200 distribution=hot; run for=2s`,
    ['n1: overloaded by a hot key'],
  ],
  ['a disk stalls', `${replicas}; disk n1 stall=5s; run for=1s`, ['n1: its disk is stalled']],
  [
    'a shutdown waits',
    `${replicas}; freeze n2; run for=1s; node n1 SHUTDOWN wait=no; run for=1s`,
    ['n1: shutting down'],
  ],
  [
    'a planned failover waits',
    `${named}; freeze cache-1; node cache-0 SET a 1; node cache-0 FAILOVER; run for=1s`,
    ['cache-0: pauses for a planned failover'],
  ],
  ['all nodes have moved', allMoved, ['n1: new address, not known to all']],
  [
    'a full copy starts again',
    'replication replicas=1 repl-backlog-size=16kb client-output-buffer-limit=replica,64kb,0,0 rdb-key-save-delay=10000 rate=500 reads=0% seed=1; run for=5s; kill n2; run for=3s; restart n2; run for=20s',
    ['n2: full copy again: attempt'],
  ],
])('%s', (_, lines, said) => {
  const screen = screenAfter(lines);
  const [english, korean] = [en, ko].map((words) =>
    labels
      .statements(screen)
      .map((each) => each.text(words))
      .join('\n'),
  );
  expect(findings(screen)).toEqual([]);
  for (const text of said) expect(english).toContain(text);
  expect(`${english}${korean}`).not.toMatch(/undefined|null|NaN/);
});

test('the judge rejects "takes all writes" of a master without memory', () => {
  const { run } = screenAfter(`${replicas}; node n1 CONFIG SET maxmemory 1`);
  expect(findings({ look: screenAfter(replicas).look, run })).toContain(
    'it is not true that it accepts writes',
  );
});

test('the judge rejects "cut off" at one cut link', () => {
  const { run } = screenAfter(`${cluster}; cut n1 | n2`);
  expect(findings({ look: screenAfter(`${cluster}; cut n1 | *`).look, run })).toContain(
    'it is not true that it is cut off',
  );
});

test('a new master that a client cannot reach is not said to refuse writes, even in the short label', () => {
  const { look } = screenAfter(
    `${watched}; cut n1 w1 | n2 n3 s1 s2 s3; node n1 CONFIG SET min-replicas-to-write 3; run for=10s`,
  );
  const world = statusContextOf({ ...look, nodes: [...look.nodes, ...look.sentinels] }, 'sentinel');
  const master = look.nodes.find(({ name, role }) => role === 'master' && name !== 'n1');
  if (!master) throw new Error('no new master');
  const status = serverStatusOf(master, master, null, world);
  expect(en.slotless.stage.state(master, status)).toEqual(['cut off from a client', 'client cut off']);
  expect(ko.slotless.stage.state(master, status)).toEqual(['클라이언트와 단절', '클라이언트 단절']);
});
