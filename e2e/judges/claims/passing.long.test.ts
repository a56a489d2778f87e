// Moments that pass quickly, and news that is none: what is said on the way is true, and is said once.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../src/i18n/en';
import { builtInLessons } from '../../../src/lessons/known';
import { headlineOf } from '../../../src/scene/story/headline';
import { checkClaims } from '../checkClaims';
import type { ClaimJudge } from './claim';
import { clusterJudge } from './cluster';
import { cluster, judged, runOf, sentinel } from './judged';
import { labJudge } from './lab';
import { slotlessJudge } from './slotless';

/** All headlines with their lines, as long as the judge finds them true. */
function headlines(judge: ClaimJudge, ...lines: string[]): string {
  const said = new Set<string>();
  const statements: ClaimJudge['statements'] = (screen) => {
    const { headline, line } = headlineOf(screen.look, en);
    said.add(`${headline} / ${line}`);
    return judge.statements(screen);
  };
  expect(checkClaims(runOf(lines.join('\n')), [{ ...judge, statements }])).toEqual([]);
  return [...said].join('\n');
}

const created = `lab seed=7
$ for p in {7000..7002}; do redis-server --port $p --cluster-enabled yes --cluster-config-file $p --cluster-node-timeout 1000 & done
$ redis-cli --cluster create 127.0.0.1:{7000..7002} --cluster-yes
run for=4s`;

test('a cluster whose slots are given out does not wait for them', () => {
  expect(headlines(labJudge, created)).toContain('being set up / Clients cannot use all keys yet.');
});

test('nothing is promised while the shell has more to do', () => {
  judged(created, '$ for p in {7000..7002}; do redis-cli -p $p shutdown; sleep 0.3; done', 'run for=1s');
  expect(judged(created, '$ redis-cli -p 7000 shutdown; sleep 5', 'run for=0.5s').coming).toContain(
    'suspect',
  );
});

test('the workload’s first redirect is no chapter of a person’s story', () => {
  const world = 'cluster rate=10 slot-table=empty seed=7';
  expect(judged(world, 'run for=1s').story).not.toBe('');
  expect(judged(world, 'node n1 PING', 'run for=1s').story).toBe('You sent PING to n1 / Answer: PONG');
});

test('the masters agree once, also if a replica hears of it after a healing', () => {
  const { story } = judged(cluster, 'cut n5 | n1 n2 n3 n4 n6\nkill n2\nrun for=5s\nheal\nrun for=4s');
  expect(story.match(/The masters agree: n2/g)).toHaveLength(1);
});

test.each([1, 2])('a lone sentinel with quorum %i lacks the password', (quorum) => {
  const lone = `lab seed=7
$ redis-server --requirepass pw &
$ echo -e "sentinel monitor m 127.0.0.1 6379 ${quorum}\\nsentinel down-after-milliseconds m 1000" > s; redis-sentinel s &
run for=2s`;
  expect(headlines(slotlessJudge, lone)).toMatch(/s26379 cannot log in to 6379 .*auth-pass\.$/);
  judged(lone);
});

test('a replica that comes back with its history connects, and is not out of sync', () => {
  const pair = 'replication replicas=1 rate=20 seed=7\nrun for=1s\nnode n2 SAVE\nrun for=0.1s';
  expect(headlines(slotlessJudge, pair, 'kill n2\nrestart n2\nrun for=1s')).not.toContain('not in sync');
});

test('no step of a lesson ends at the instant of a promotion, when requests are still refused', () => {
  const early = [...builtInLessons('en')].flatMap(([name, { parts }]) =>
    parts.flatMap(({ world, steps }) =>
      steps.flatMap(({ does, line }, index) => {
        if (!does?.lines.at(-1)?.includes('until=promoted')) return [];
        const before = steps.slice(0, index + 1).flatMap((step) => step.does?.lines ?? []);
        const { step, simulation, notes } = runOf([...world.lines, ...before].join('\n'));
        while (step(Infinity));
        const isAtPromotion = notes.some(({ type, at }) => type === 'promoted' && at === simulation.now);
        return isAtPromotion && simulation.service().missing > 0 ? `${name}, line ${line}` : [];
      }),
    ),
  );
  expect(early).toEqual([]);
});

test('a server that has lost one link is not back when it heals', () => {
  const said = headlines(clusterJudge, cluster, 'cut n1 | n4\nrun for=4s\nheal\nrun for=1s');
  expect(said).not.toContain('is back');
});

test.each([
  ['cluster', clusterJudge, cluster, 'kill n2\nrun for=5s\nnode n1 CONFIG SET maxmemory 0'],
  ['sentinel', slotlessJudge, sentinel, 'kill n1\nrun for=6s'],
])('the time of another outage is not that of a failover: %s', (_, judge, world, failover) => {
  const said = headlines(judge, world, 'node n1 CONFIG SET maxmemory 1\nrun for=2s', failover, 'run for=1s');
  expect(said).toMatch(/All keys are served again \/ [\d.]+ s without service/);
  expect(said).not.toMatch(/new master \/ [\d.]+ s without/);
});

test('a routine redirect does not hide a recovery', () => {
  const all = (verb: string): string => ['n1', 'n2', 'n3'].map((name) => `${verb} ${name}`).join('\n');
  const world = 'cluster cluster-node-timeout=5000 rate=100 reads=50% seed=7\nrun until=2s';
  expect(
    headlines(clusterJudge, world, all('freeze'), 'run for=12s', all('thaw'), 'run for=1s'),
  ).not.toContain('Wrong server');
}, 30_000);

test('only clients miss a single server that loses power', () => {
  expect(judged('standalone seed=7\nunplug n1\nrun for=1s').story).toContain('Clients do not see');
});

test('the quiet line promises no suspicion while the shell has more to stop', () => {
  const six = created
    .replaceAll('7002', '7005')
    .replace('--cluster-yes', '--cluster-replicas 1 --cluster-yes');
  const loop = '$ for p in {7000..7005}; do redis-cli -p $p shutdown nosave now; sleep 0.1; done';
  const said = headlines({ ...clusterJudge, statements: () => [] }, six, 'run for=6s', loop, 'run for=1s');
  expect(said).toContain('have not noticed yet');
  expect(said).not.toContain('they suspect');
}, 30_000);

test.each([
  ['cluster', clusterJudge, cluster, 'n4'],
  ['sentinel', slotlessJudge, sentinel.replace(/replicas=\d/, 'replicas=1'), 'n2'],
])(
  'a later pause adds nothing to the time of a failover: %s',
  (_, judge, world, heir) => {
    const pause = `node ${heir} CLIENT PAUSE 3000\nrun for=10s`;
    const said = headlines(judge, world, 'kill n1\nrun for=7s', pause);
    expect(said).toMatch(/All keys are served again \/ [\d.]+ s without service/);
    expect(new Set(said.match(/(?<=new master \/ )[\d.]+ s without/g)).size).toBe(1);
  },
  30_000,
);

test('a frozen server is not called overloaded for the requests that wait for it', () => {
  const repair = 'at 25s node n2 REPLICAOF NO ONE\nat 40s repoint n2\nrun until=41s';
  const { story } = judged('replication replicas=2 rate=100 seed=7', 'at 1500ms freeze n1', repair);
  expect(story).not.toContain('overloaded');
});
