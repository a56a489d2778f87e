// The headlines of clusters off the usual failover. Every screen on the way is judged, and the last one is read.
import { describe, expect, test } from 'vitest';
import { create } from '../../../../src/engine/index.ts';
import type { Instant } from '../../../../src/engine/index.ts';
import { english, loadCatalogue } from '../../../../src/i18n/index.ts';
import type { Situation } from '../../../../src/i18n/index.ts';
import { wrongIn } from '../../../../src/i18n/testdata/wrong.ts';
import { deploymentOf, presets } from '../../../../src/runs/scenarios/presets.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import { situationOf } from '../../../../src/story/situations/index.ts';
import { describeSituation } from '../../../../src/story/situations/words.ts';
import { checkClaims } from '../checkClaims.ts';
import { planOf, replay } from '../../runs/replay.ts';
import type { Plan } from '../../runs/replay.ts';
import type { Screen } from '../../runs/screens.ts';
import { screenAfter } from '../labels/screenAfter.ts';
import { contextOf } from '../offers/press.ts';
import { clusterJudge, statementOf } from './index.ts';
import { outlookJudge } from './outlook.ts';

const korean = await loadCatalogue('ko');
/** About so many letters fit the two lines of a phone. */
const PHONE_LINE = 94;
/** A phone shows a line with essential details in three smaller lines. */
const PHONE_LONG_LINE = 128;

/** All that the page says, after the judges have found it true. */
function judged(plan: Plan): string[] {
  const said: string[] = [];
  function statements(screen: Screen) {
    const found = clusterJudge.statements(screen);
    for (const one of found.filter((each) => each.text(english) !== said.at(-1))) {
      said.push(one.text(english));
      const { line } = describeSituation(situationOf(screen.look), english);
      expect(line.length, line).toBeLessThanOrEqual(PHONE_LINE);
      const whole = sentenceOf(screen.look, english, { mode: 'playground' });
      if (whole.lead.kind === 'situation')
        expect(whole.line.length, whole.line).toBeLessThanOrEqual(
          whole.essential ? PHONE_LONG_LINE : PHONE_LINE,
        );
      expect([...wrongIn(one.text(english), 'en'), ...wrongIn(one.text(korean), 'ko')]).toEqual([]);
    }
    return found;
  }
  expect(checkClaims(replay(plan), [{ ...clusterJudge, statements }, outlookJudge])).toEqual([]);
  return said;
}

const told = (lines: string): string[] => judged(planOf(lines.replaceAll('; ', '\n')));

const world = (settings = 'rate=10 reads=50%'): string =>
  `cluster masters=3 replicas=1 cluster-node-timeout=1000 ${settings} seed=7; run until=1s`;
const each = (line: (n: number) => string): string => [1, 2, 3, 4, 5, 6].map(line).join('; ');
const bigKey = `node n1 SADD b ${Array.from({ length: 5000 }, (_, i) => `m${i}`).join(' ')}; run for=1s; cpu n1 elements-per-ms=1`;

test.each([
  [
    'one cut link',
    'cut n1 | n2',
    /^The link between n1 and n2 is cut \/ Clients can still read and write all keys/,
  ],
  ['a one-way cut', 'cut n1 -> n2', /^Nothing gets from n1 to n2/],
  ['a client cut off from all', 'cut w1 | *', /^A client gets no answer from three servers/],
  ['a cut client', 'cut w1 | n1', /^A client gets no answer from n1 .* for some keys/],
  ['a replica cut off with its master', 'cut n1 n4 | *', /^n4 cannot replace n1 .* reaches no voter/],
  ['three sides', 'cut n1 n4 | n2 n3 n5 n6; cut n2 n5 | n3 n6', /^n1, n2 and n3 hear from no majority/],
  ['an old master behind a cut', 'cut n1 | *; run for=5s; kill n6', /^n1 and n4 claim the same slots/],
  ['nobody left', each((n) => `kill n${n}`), /^No node of the cluster is running/],
  ['new addresses', each((n) => `kill n${n}; restart n${n} port=720${n}`), /^6 nodes have new addresses/],
  [
    'a replica that has never synced',
    'kill n4; kill n1; restart n4',
    /^n4 may not replace n1 \/ It has not synced/,
  ],
  ['a forgotten master', 'kill n1; node n2 CLUSTER FORGET <n1>; node n3 CLUSTER FORGET <n1>', /^n1 is dead/],
  ['a master that one voter forgets', 'kill n1; node n2 CLUSTER FORGET <n1>', /^n1 is dead/],
  ['a lost disk', 'kill n1; restart n1 disk=no', /n1 starts over as a new node.* lets n4 take over/],
  ['SHUTDOWN', 'node n1 SHUTDOWN', /^n4 is the new master \/ [23]\.\d s without service\./],
  [
    'a second failover',
    'kill n1; run for=5s; kill n2',
    /^n5 is the new master \/ [23]\.\d s without service this time/,
  ],
  ['a planned failover', 'node n4 CLUSTER FAILOVER', /^n4 is the new master \/ It was told to/],
  [
    'a planned failover that fails',
    'cut n1 | n4; node n4 CLUSTER FAILOVER',
    /^The manual failover has timed out/,
  ],
  ['no memory', 'node n1 CONFIG SET maxmemory 1', /^n1 is out of memory .* Writes fail for some keys/],
  [
    'too few replicas after a failover',
    'node n4 CONFIG SET min-replicas-to-write 1; kill n1',
    /^n4 refuses writes/,
  ],
  ['a stalled disk', 'disk n1 stall=20s', /^The disk of n1 is stalled/],
  ['a slow link to a client', 'link w1 n1 latency=3s', /link to n1 is too slow/],
  [
    'a hot key',
    `workload rate=100 distribution=hot; ${each((n) => `cpu n${n} command-time=25ms`)}`,
    /^A hot key overloads n\d/,
  ],
])('%s', (_, lines, last) => {
  expect(told(`${world()}; ${lines}; run for=6s`).at(-1)).toMatch(last);
});

test('a replica that may not stand is told before any node suspects the master', () => {
  expect(
    told(`${world()}; node n4 CONFIG SET cluster-replica-no-failover yes; kill n1; run for=4s`).slice(2),
  ).toEqual([expect.stringMatching(/^n4 may not replace n1 .*no-failover/)]);
});

test.each([
  ['DEL', 'node n1 DEL b', 'n4 is the new master / n1 was busy with DEL for too long.'],
  [
    'MIGRATE',
    'node n2 CLUSTER SETSLOT 3300 IMPORTING <n1>; node n1 CLUSTER SETSLOT 3300 MIGRATING <n2>; node n1 MIGRATE 127.0.0.1 7001 b 0 60000',
    'n2 refuses all reads and writes / A slot move was left open.',
  ],
])('a failover that %s of a big key has caused says so', (command, lines, last) => {
  const said = told(`${world()}; ${bigKey}; ${lines}; run for=14s`);
  expect(said.join('\n')).toContain(`n1 is busy with ${command} and does not answer`);
  expect(said.at(-1)).toContain(last);
});

test('a full copy that starts again and again', () => {
  const tight =
    'cluster masters=1 replicas=1 repl-backlog-size=16kb client-output-buffer-limit=replica,64kb,0,0 rdb-key-save-delay=10000 repl-diskless-sync-delay=0 rate=500 reads=0% seed=1';
  expect(told(`${tight}; kill n2; run for=3s; restart n2; run for=9s`).at(-1)).toMatch(
    /^The full copy to n2 keeps starting over/,
  );
});

describe('with named servers', () => {
  const named =
    'cluster cluster-node-timeout=1000 rate=10 seed=7; server cache-0 10.0.1.1:6379 slots=0-9; server cache-1 10.0.2.1:6379 slots=10-9999; ' +
    'server cache-2 10.0.3.1:6379 slots=10000-16383; server cache-3 10.0.2.2:6379 master=cache-1; run until=1s';

  test('a failover', () => {
    expect(told(`${named}; kill cache-1; run for=5s`).at(-1)).toMatch(/^cache-3 is the new master/);
  });

  test('a master that gives its slots away was not replaced', () => {
    const [from, to] = screenAfter(named).look.nodes.map(({ id }) => id);
    const said = told(
      `${named}; operator reshard 10.0.2.1:6379 --cluster-from ${from} --cluster-to ${to} --cluster-slots 10 --cluster-yes; run for=2s`,
    );
    expect(said.join('\n')).not.toMatch(/replaced|lost/);
    expect(said.join('\n')).toContain('Slots move from cache-0 to cache-1');
    expect(said.at(-1)).toMatch(/^cache-0 has given all its slots away/);
  });
});

test('the headline of a returned master gives way to a move', () => {
  const back =
    'cluster masters=3 replicas=1 cluster-node-timeout=2000 seed=7; run until=2s; kill n1; run for=6s; add; restart n1; run for=8s';
  const joined = `${back}; operator add-node n7 n2; run for=5s`;
  expect(told(back).at(-1)).toMatch(/^n1 is a replica of n4 now/);
  const move = 'operator reshard n2 --cluster-from n2 --cluster-to n7 --cluster-slots 1 --cluster-yes';
  expect(told(`${joined}; ${move}; run for=5s`).at(-1)).toContain('(Four masters share all keys /');
});

// Nothing happens to the cluster of hash-tags. command.test.ts has its headlines, and ../load those of worlds with a pool.
const small = presets.filter(
  (preset) =>
    deploymentOf(preset) === 'cluster' &&
    (preset.config.masters ?? 3) < 10 &&
    preset.name !== 'hash-tags' &&
    !preset.config.connections,
);

test.each(small)('the preset $name, pressed as offered', ({ name, config, seed, timeline: given }) => {
  const simulation = create({ ...config, rate: 10 }, seed);
  const timeline = [...given];
  for (const { at, action } of given) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  for (const seconds of [1, 10, 10]) {
    simulation.runUntil((simulation.now + seconds * 1_000_000) as Instant);
    for (const action of rankOffers(contextOf(simulation), name)[0]?.actions ?? [])
      if (simulation.act(action) === null) timeline.push({ at: simulation.now, action });
  }
  expect(judged({ config: simulation.config, seed, timeline, end: simulation.now }).length).toBeGreaterThan(
    1,
  );
});

test.each<[lines: string, said: Situation, clause: string]>([
  ['kill n1', { type: 'quiet', masters: 3, replicas: 3, each: 1, stops: 'all' }, 'all nodes run'],
  [
    'node n1 CONFIG SET maxmemory 1',
    { type: 'quiet', masters: 3, replicas: 3, each: 1, stops: 'all' },
    'clients are served',
  ],
  ['cut n1 | n2', { type: 'minority', nodes: ['n1'], refused: 'none' }, 'each reaches no majority'],
  [
    'cut n1 n4 | *',
    { type: 'noQuorum', nodes: ['n1'], have: 0, need: 2, refused: 'own' },
    'so many can vote',
  ],
  [
    'cut n1 n4 | *; run for=3s',
    { type: 'failed', nodes: ['n1'], candidate: 'n4', busy: false },
    'a replica knows',
  ],
  [
    'cut n1 n4 | *; run for=3s',
    { type: 'failed', nodes: ['n1'], candidate: 'n4', busy: false, unaware: ['n4'] },
    'a replica asks soon',
  ],
])('the judge rejects a false sentence after: %s', (lines, said, clause) => {
  const statement = statementOf(said, screenAfter(`${world()}; ${lines}`));
  expect(statement.check() ?? statement.checkInFork?.()).toContain(clause);
});
