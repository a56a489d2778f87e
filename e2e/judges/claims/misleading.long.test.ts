// Screens that were true word by word, but pointed to the wrong cause or the wrong repair.
import { describe, expect, test } from 'vitest';
import type { Instant } from '../../../src/engine';
import { catalogue as en } from '../../../src/i18n/en';
import { catalogue as ko } from '../../../src/i18n/ko';
import { whoOf } from '../../../src/i18n/who';
import { promotions } from '../../../src/scene/offers/clusterOffers';
import { nextOffers } from '../../../src/scene/offers/next';
import { failoverTime } from '../../../src/scene/story/failoverTime';
import { screensOf } from '../screens';
import { chapterJudge, chaptersOn } from './chapters';
import { clusterJudge } from './cluster';
import { judged, runOf } from './judged';
import { labels } from './labels';
import { cluster, replicas, screenAfter, watched } from './labels/screenAfter';
import { contextOf, followNextActs, textOf } from './offers/press';
import { slotlessJudge } from './slotless';

const password = (replica: string): string =>
  `node n1 CONFIG SET requirepass x; kill ${replica}; run for=1s; restart ${replica}; run for=5s`;
const onDisk =
  'replication replicas=2 appendonly=yes rate=10 reads=50% seed=7; run until=2s; cut n1 | n2 n3; run for=3s; kill n1; run for=1s; node n2 REPLICAOF NO ONE; run for=1s; repoint n2; run for=2s';
const suggested = (lines: string): string[] =>
  nextOffers(contextOf(screenAfter(lines).run.simulation), null).map(textOf);

test.each<[english: string, korean: string, lines: string]>([
  [
    '7 acknowledged writes are at risk',
    '유실',
    `${cluster}; cut n1 | n4; run for=3s; node n4 CLUSTER FAILOVER TAKEOVER; node n1 SHUTDOWN SAVE NOW; run for=5s`,
  ],
  [
    'Reads and writes fail. n3 is the master now',
    '읽기와 쓰기가 실패',
    `${replicas}; kill n1; run for=2s; node n2 REPLICAOF NO ONE; repoint n2; run for=2s; kill n2; node n3 REPLICAOF NO ONE; run for=2s`,
  ],
  ['New writes on n1 reach no replica', '복제되지 않습니다', `${watched}; cut n1 | n2 n3; run for=6s`],
  ['may still have been carried out', '실행됐을 수', `${replicas}; cut n1 -> w1; run for=1s`],
  [
    'n1 is a master, but a client gets no answer',
    '마스터지만 클라이언트가 n1의 응답을',
    `${replicas}; cut n1 -> w1; run for=1s`,
  ],
  ['Wrong server: n1', 'n1이 아니라', `${cluster}; node n1 GET foo; run for=4s`],
  ['Three masters share all keys', '마스터 3대', `${cluster}; node n1 GET foo; run for=6s`],
  [
    'n1 and n4 claim the same slots / n1 still takes writes.',
    '아직 쓰기를 받습니다',
    `${cluster}; cut n4 | *; run for=1s; node n4 CLUSTER FAILOVER TAKEOVER; run for=8s`,
  ],
  [
    'n1 refuses all reads and writes',
    '읽기와 쓰기를 모두 거부',
    `${cluster}; node n1 CLUSTER DELSLOTS 5; run for=6s`,
  ],
  [
    'n1 refuses all writes',
    '은 쓰기를 모두 거부',
    `${cluster}; node n1 CONFIG SET cluster-allow-reads-when-down yes; node n1 CLUSTER DELSLOTS 5; run for=6s`,
  ],
  [
    'Reads wait only behind a write',
    '같은 연결',
    `${replicas}; node n1 CLIENT PAUSE 60000 WRITE; run for=0.9s`,
  ],
  [
    'does not count n3, which copies n2',
    'n3이 n2의 레플리카여서',
    `${replicas}; node n1 CONFIG SET min-replicas-to-write 2; node n3 REPLICAOF 127.0.0.1 7001; run for=12s`,
  ],
  ['n1 has paused writes', '쓰기를 보류', `${cluster}; node n1 CLIENT PAUSE 60000 WRITE; run for=8s`],
  [
    'Reads and writes are held up',
    '읽기와 쓰기가 지연',
    `${replicas}; node n1 CLIENT PAUSE 60000 ALL; run for=1s`,
  ],
  [
    'n1: dead · 2 sentinels must agree',
    '센티널 2대 필요',
    `${watched}; kill s2; kill s3; kill n1; run for=5s`,
  ],
  ['Reads and writes fail.', '읽기와 쓰기가 실패', `${watched}; kill s2; kill s3; kill n1; run for=5s`],
  ['masterauth of n2 is not set, or does not match', 'masterauth', `${replicas}; ${password('n2')}`],
  ['masterauth of n4 is not set, or does not match', 'masterauth', `${cluster}; ${password('n4')}`],
  [
    'No replica can replace n1',
    '대신할 레플리카가 없습니다',
    'cluster masters=2 replicas=0 cluster-node-timeout=2000 seed=7; run for=2s; kill n1; run for=3s',
  ],
  [
    'paused too long between two checks',
    '점검 사이에 너무 오래 멈춰',
    `${watched}; freeze s1; run for=3s; thaw s1; run for=1s`,
  ],
  [
    'gets no answer from three servers that it needs',
    '요청을 보낼 서버 3대',
    `${cluster}; cut w1 | *; run for=1s`,
  ],
  [
    's1: says: n1, n2, n3 down',
    'n1, n2, n3 다운 판단',
    `${watched}; kill n2; kill n1; kill n3; run for=2.9s`,
  ],
  ['n1: reads and writes fail', '읽기·쓰기 실패', `${cluster}; node n1 CLUSTER DELSLOTS 5; run for=6s`],
  [
    'n1: writes fail',
    'n1: 쓰기 실패',
    `${cluster}; node n1 CONFIG SET cluster-allow-reads-when-down yes; node n1 CLUSTER DELSLOTS 5; run for=6s`,
  ],
  [
    'n1 is dead / The sentinels are in TILT mode',
    'TILT 모드여서',
    `${watched}; freeze s1; freeze s2; freeze s3; kill n1; run for=3s; thaw s1; thaw s2; thaw s3; run for=9s`,
  ],
  [
    'A sentinel in TILT only watches',
    'TILT 모드의',
    `${watched}; freeze s1; freeze s2; run for=3s; thaw s1; thaw s2; run for=1s; kill n1; run for=1s`,
  ],
  ['n4: is empty', '비어 있음', `${cluster}; kill n4; cut n1 | n4; restart n4; run for=1s`],
  ['n2: is empty', '비어 있음', `${replicas}; kill n2; freeze n1; restart n2 disk=no; run for=1s`],
  ['n3 does not follow it yet. 14 acknowledged writes are at risk.', '14개가 유실될 수', onDisk],
  [
    'n2 goes on without a replica. 14 acknowledged writes are at risk.',
    '14개가 유실될 수',
    `${onDisk}; kill n3; run for=1s`,
  ],
])('%s', (english, korean, lines) => {
  const screen = screenAfter(lines);
  const said = [lines.startsWith('cluster') ? clusterJudge : slotlessJudge, labels].flatMap((judge) =>
    judge.statements(screen),
  );
  expect(said.map((each) => each.text(en)).join('\n')).toContain(english);
  expect(said.map((each) => each.text(ko)).join('\n')).toContain(korean);
  expect(said.flatMap((each) => each.check() ?? each.checkInFork?.() ?? [])).toEqual([]);
});

test('no label blames a new master for clients that write elsewhere', () => {
  const { nodes, ring } = screenAfter(`${replicas}; node n1 FAILOVER; run for=2s`).look;
  const status = {
    kind: 'blocked',
    blocker: ring[0]?.blocker ?? null,
    offset: 0,
    lag: null,
    behind: null,
    doubt: null,
    others: [],
  } as const;
  const shortest = nodes
    .filter(({ role }) => role === 'master')
    .flatMap((node) => [en, ko].map(({ slotless }) => slotless.stage.state(node, status).at(-1)));
  expect(shortest).toEqual(['awaits clients', '클라이언트 대기']);
});

test('a chapter ends an outage that outlasts the failover', () => {
  const { story } = judged(...`${cluster}; cut n1 | n2; kill n3; run for=8s`.split('; '));
  expect(story).toMatch(/Clients follow.*\nn1 and n2 no longer answer CLUSTERDOWN.*$/);
});

test('a master that answers with errors is not said to be silent', () => {
  const lines = `${watched}; node n1 CONFIG SET requirepass x; node n1 CLIENT KILL TYPE normal; run for=3s`;
  const said = chapterJudge.statements(screenAfter(lines)).filter(({ kind }) => kind === 'missed');
  expect(said[0]?.text(en)).toMatch(/only errors from n1 \/ n1 answers PING with an error/);
  expect(said[0]?.text(ko)).not.toContain('PONG');
});

test('a master that only the clients cannot hear is not about to be replaced', () => {
  expect(judged(...`${replicas}; cut n1 -> w1; run for=2s`.split('; ')).coming).toBe('');
});

test('a replica that the masters have forgotten is not offered as the next master', () => {
  const forget = 'node n2 CLUSTER FORGET <n4>; node n3 CLUSTER FORGET <n4>';
  const context = contextOf(screenAfter(`${cluster}; ${forget}; kill n1; run for=16s`).run.simulation);
  expect(context.servers.flatMap((node) => promotions(node, context)).map(textOf)).not.toContain(
    'Make n4 the master without a vote',
  );
});

test('no kill is suggested while a replica has the wrong password', () => {
  expect(suggested(`${replicas}; ${password('n2')}`)).toEqual(['Correct the masterauth of n2']);
});

test('while clients write to a replica, the writes are at risk and no kill is suggested', () => {
  const lines = `${replicas}; node n2 CONFIG SET replica-read-only no; run for=1s; repoint n2; run for=14s`;
  const screen = screenAfter(lines);
  const [said] = slotlessJudge.statements(screen);
  expect(said?.text(en)).toMatch(/^\d+ acknowledged writes are at risk/);
  expect(said?.check()).toBeNull();
  expect(suggested(lines)).not.toContain('Kill n1');
});

test('a master that has dropped a slot is not labelled with it', () => {
  const said = labels.statements(screenAfter(`${cluster}; node n1 CLUSTER DELSLOTS 100; run for=6s`));
  for (const words of [en, ko])
    expect(said.map((each) => each.text(words)).join('\n')).not.toContain('0–5460');
});

test('the headline on a wrong password stays while the replicas try again', () => {
  const headlines = new Set<string | undefined>();
  const run = runOf(
    'replication replicas=2 rate=100 reads=50% seed=7\nat 3s node n1 CONFIG SET requirepass x\nat 4s node n1 CLIENT KILL TYPE replica\nrun until=8s',
  );
  for (const screen of screensOf(run))
    if (run.simulation.now > 4_100_000) headlines.add(slotlessJudge.statements(screen)[0]?.text(en));
  expect([...headlines]).toEqual([expect.stringContaining('n2 cannot log in')]);
});

describe('the death of a master with an open slot', () => {
  const opened = (slot: number): string =>
    `${cluster}; node n2 CLUSTER SETSLOT ${slot} IMPORTING <n3>; node n3 CLUSTER SETSLOT ${slot} MIGRATING <n2>`;
  const cancel = 'Cancel the slot migration on n2';

  test('after the failover, the act that ends the outage is suggested', () => {
    const { simulation } = screenAfter(`${opened(12_182)}; kill n3; run for=10s`).run;
    const offer = nextOffers(contextOf(simulation), null).find((one) => textOf(one) === cancel);
    for (const action of offer?.actions ?? []) simulation.act(action);
    simulation.runUntil((simulation.now + 8_000_000) as Instant);
    expect(simulation.survey().ring.filter(({ served }) => !served)).toEqual([]);
  });

  test('without a failover it would not help', () => {
    expect(suggested(`${opened(10_923)}; kill n6; kill n3; run for=10s`)).not.toContain(cancel);
  });
});

test.each([
  ['before the cluster is created', 'cluster formed=no rate=20; run for=1s; kill n2; run for=3s'],
  [
    'while their owner is frozen',
    'cluster masters=1 replicas=0 spares=1 rate=20; run for=9s; freeze n1; run for=4s',
  ],
])('a server outside the cluster is not told to take all slots %s', (_, lines) => {
  expect(suggested(lines)).toEqual([expect.stringMatching(/^(Bring n2 back|Thaw n1)$/)]);
});

test('empty servers are made a cluster by the first suggestion', () => {
  const { pressed, blocker } = followNextActs(screenAfter('cluster formed=no rate=20; run for=1s'));
  expect(pressed).toEqual(['Create the cluster']);
  expect(blocker).toBeNull();
});

describe('after a master has returned without its disk', () => {
  const emptied = `${cluster}; run for=10s; kill n1; run for=0.3s; restart n1 disk=no; run for=0.3s`;

  test('the next acts keep all writes, and bring it into the cluster', () => {
    const { simulation } = screenAfter(emptied).run;
    expect(simulation.survey().totals.writesAtRisk).toBeGreaterThan(0);
    for (const wanted of ['Make n4 the master', 'Add n1 to the cluster']) {
      const next = nextOffers(contextOf(simulation), null);
      expect(next.map(textOf)[0]).toBe(wanted);
      expect(next.map(({ kind }) => kind)).not.toContain('assign');
      for (const action of next[0]?.actions ?? []) simulation.act(action);
      simulation.runUntil((simulation.now + 3_000_000) as Instant);
    }
    expect(simulation.survey().totals).toMatchObject({ writesLost: 0, writesAtRisk: 0 });
    expect(simulation.survey().nodes[0]?.knows).toBeGreaterThan(1);
  });

  test('its slots are kept for a frozen replica', () => {
    expect(suggested(`${emptied}; freeze n4`)).toEqual(['Thaw n4']);
  });
});

test.each([
  ['Thaw n2', `${replicas}; freeze n2; kill n3; kill n1; run for=9s`],
  ['Thaw n2', `${watched}; freeze n2; kill n3; kill n1; run for=9s`],
  ['Thaw n4', `${cluster}; freeze n4; kill n1; run for=9s`],
  ['Heal the network', `${cluster}; cut n4 | *; kill n1; run for=9s`],
])('"%s" comes before the restart of a master that would wipe its last copy', (first, lines) => {
  expect(suggested(lines)[0]).toBe(first);
});

test('sentinels that cannot collect votes are not called cut off: they may have new addresses', () => {
  const { title } = ko.chapters.never.sentinelsApart({ why: 'sentinelsApart', node: 'n1', have: 1, need: 2 });
  expect(title).not.toContain('단절');
});

test('the chapters on lost writes add up to the counter', () => {
  const crash = 'kill n1; run for=1s; restart n1; run for=2s';
  const screen = screenAfter(`standalone rate=10 reads=0% keys=1000 seed=7; run for=2s; ${crash}; ${crash}`);
  const said = chapterJudge.statements(screen).filter(({ kind }) => kind === 'lost');
  const texts = said.map((each) => each.text(en));
  expect(texts).toEqual([
    expect.stringMatching(/^\d+ acknowledged writes are lost/),
    expect.stringMatching(/^\d+ more acknowledged writes are lost/),
  ]);
  const [first = 0, second = 0] = texts.map((text) => Number.parseInt(text, 10));
  expect(first + second).toBe(screen.run.simulation.survey().totals.writesLost);
  expect(said[1]?.text(ko)).toContain(`쓰기 ${second}개`);
  expect(said.flatMap((each) => each.check() ?? [])).toEqual([]);
});

test('a dead server that is not in charge is not labelled as the master', () => {
  const lines =
    'sentinel replicas=2 down-after-milliseconds=5000 rate=100 reads=50% seed=7; run until=2s; kill n1; run until=7.5s; kill n3; run until=40s; node s2 SENTINEL FAILOVER mymaster; run for=15s';
  const roles = labels.statements(screenAfter(lines)).filter(({ kind }) => kind.startsWith('role:'));
  expect(roles.map((each) => each.text(en))).toEqual([
    'n1: former master',
    'n2: master',
    'n3: former master',
  ]);
  expect(roles.flatMap((each) => each.check() ?? [])).toEqual([]);
});

test('a redirect of the workload does not displace writes at risk', () => {
  const lines =
    'cluster masters=3 replicas=1 cluster-node-timeout=5000 rate=100 reads=50% seed=7; run until=2s; node n2 CLUSTER SETSLOT 2909 IMPORTING <n1>; run until=20s; node n2 CLUSTER SETSLOT 2909 NODE <n2>; run until=30s';
  const [said] = clusterJudge.statements(screenAfter(lines));
  expect(said?.text(en)).toMatch(/^\d+ acknowledged writes? (is|are) at risk/);
  expect(said?.check()).toBeNull();
});

const storyAfter = (lines: string): string => judged(...lines.split('; ')).story;

test.each([
  ['node n1 SHUTDOWN NOSAVE NOW', 'The connection closed without an answer.'],
  ['kill n1; node n1 PING', 'The connection was refused.'],
])('a connection that ends is no timeout: %s', (lines, line) => {
  expect(storyAfter(`${watched}; ${lines}; run for=1s`)).toContain(line);
});

test('clients are not said to follow while one waits for the frozen master', () => {
  const world = 'cluster masters=3 replicas=1 cluster-node-timeout=5000 rate=100 reads=50% seed=7';
  expect(storyAfter(`${world}; run until=2s; freeze n1; run until=10s`)).toMatch(
    /\nA client is sent to n4 .*$/,
  );
});

test('the silence of a master is not told again after its replacement', () => {
  const story = storyAfter(`${watched}; cut n1 w1 | n2 n3 s1 s2 s3; run for=14s`);
  expect(story.match(/no answer from n1/g)).toHaveLength(1);
});

test('the client of a server gives up, not the server', () => {
  const { notes } = screenAfter(`${watched}; node n1 SHUTDOWN NOSAVE NOW; run for=1s`).run;
  const ends = notes.filter(({ type }) => type === 'gaveUp');
  expect(ends.map((note) => whoOf(en, note))).toEqual(['n1’s client']);
});

test('clients are not said to follow while they use an unplugged master', () => {
  const world = 'cluster masters=3 replicas=1 cluster-node-timeout=2000 rate=10 reads=50% seed=6';
  expect(storyAfter(`${world}; run until=2s; unplug n1; run until=9s`)).toMatch(/A client is sent to n4/);
});

test('the chapter of a promotion by a sentinel agrees with the time to failover', () => {
  const { screen } = judged(...`${watched}; cut n1 w1 | n2 n3 s1 s2 s3; run for=14s`.split('; '));
  const timeOf = (type: string): number =>
    chaptersOn(screen).find(({ summary }) => summary.type === type)?.at ?? 0;
  expect(timeOf('chosen') - timeOf('cut')).toBe(failoverTime(screen.look.notes, 0));
});

test('it is a sentinel that makes a replaced master a replica', () => {
  expect(storyAfter(`${watched}; kill n1; run for=12s; restart n1; run for=15s`)).toMatch(
    /A sentinel makes n1 a replica of n\d \/ n1 was replaced, but still acted as a master\./,
  );
});

test.each([
  ['node n1 SHUTDOWN NOSAVE NOW', 'the connection closed without an answer'],
  ['kill n1; node n1 PING', 'the connection was refused'],
])('the note of a client that gives up tells what became of its connection: %s', (lines, words) => {
  const { notes } = screenAfter(`${watched}; ${lines}; run for=1s`).run;
  const texts = notes.flatMap((note) => (note.type === 'gaveUp' ? [en.notes.gaveUp(note)] : []));
  expect(JSON.stringify(texts)).toContain(words);
});

test.each([26, 30, 35, 60])(
  'the first suggestion ends an outage that sentinels sit out, at %i s',
  (seconds) => {
    const screen = screenAfter(
      `sentinel replicas=2 appendonly=yes rate=10 down-after-milliseconds=5000 seed=7; run until=2s; kill n1; run until=15s; kill n2; kill n3; run until=25s; restart n1; run until=${seconds}s`,
    );
    expect(followNextActs(screen)).toEqual({ pressed: ['Bring n3 back'], blocker: null });
  },
);

const three =
  'sentinel replicas=2 sentinels=3 quorum=2 down-after-milliseconds=5000 rate=10 seed=7; run until=2s';

test('one more sentinel is not suggested while the others wait to retry', () => {
  const screen = screenAfter(`${three}; kill n1; kill s1; kill s2; run until=55s; restart s1; run for=8s`);
  expect(followNextActs(screen)).toEqual({
    pressed: ['Force a failover of n1 without a vote'],
    blocker: null,
  });
});

test('a sentinel that learns of the new master late gets a chapter of its own', () => {
  const story = storyAfter(`${three}; cut n1 s1 w1 | *; run until=20s; heal; run for=5s`);
  expect(story).toMatch(/s2 and s3 name n\d as the master[^]*s1 names n\d as the master/);
});

test('the loss after a forced failover names the master that went on taking writes', () => {
  expect(storyAfter(`${three}; node s1 SENTINEL FAILOVER mymaster; run for=25s`)).toMatch(
    /n1 took them from connected clients while it was a master\. At [\d.]+\ss it became a replica/,
  );
});
