// The sequence diagram: the stories that it must tell on one screen.
import { describe, expect, test } from 'vitest';
import { mermaidOf } from '../../../src/figures/picture/mermaid.ts';
import { english } from '../../../src/i18n/index.ts';
import { catalogue } from '../../../src/i18n/en/index.ts';
import { estimateTextWidth } from '../../../src/scene/diagram/fontSizes.ts';
import { layOutSequence } from '../../../src/scene/sequence/layout.ts';
import { buildSequence, traceRequestFor } from '../../../src/scene/sequence/sequence.ts';
import { storyOf } from '../../../src/story/chapters/index.ts';
import { shouldShowNote } from '../../../src/worker/frames/noteFilter.ts';
import { createTracer } from '../../../src/worker/trace/tracer.ts';
import { runOf } from '../claims/judged.ts';

/** The stage of a window of 1366×768. */
const laptop = { width: 980, height: 488, fontSize: 13, measure: estimateTextWidth };
const phone = { width: 365, height: 280, fontSize: 12, measure: estimateTextWidth };

function drawn(lines: string, { key = null as string | null, tracer = createTracer(), room = laptop } = {}) {
  const run = runOf(lines.replaceAll('; ', '\n'));
  while (run.step(Infinity));
  const { config, seed, now: end } = run.simulation;
  const counts = new Map<string, number>();
  const { nodes, totals } = run.simulation.survey();
  const notes = run.notes.filter((note) => shouldShowNote(note, counts));
  const chapters = storyOf(
    { notes, nodes, run: { preset: null } },
    totals.writesLost - totals.writesRecovered,
  );
  const trace = tracer({
    triple: { config, seed, timeline: run.timeline, end },
    key,
    ...traceRequestFor(chapters),
  });
  const sequence = buildSequence(trace, chapters, english);
  const layout = layOutSequence(sequence, room, english);
  return {
    sequence,
    layout,
    mermaid: mermaidOf(sequence, { headline: '', line: '' }, catalogue),
    text: layout.rows.map(({ sentence }) => sentence).join('\n'),
  };
}

const cluster = 'cluster masters=3 replicas=1 cluster-node-timeout=2000 seed=7';
const busy = `${cluster} rate=100 reads=50%`;
const failover = `${cluster}; client c1 SET user:7 Ada; run until=2s; kill n1; run until=8s; client c1 GET user:7`;
const stories = {
  failover,
  redirect: `${cluster}; node n1 GET foo; client c1 SET foo bar`,
  ask: `${cluster}; client c1 SET foo bar; node n1 CLUSTER SETSLOT 12182 IMPORTING <n3>; node n3 CLUSTER SETSLOT 12182 MIGRATING <n1>; node n3 MIGRATE 127.0.0.1 7000 foo 0 1000; client c1 GET foo`,
  'lost-write': `${busy}; run until=2s; cut n1 -> n4; run until=3s; kill n1; run until=10s`,
  'split-vote':
    'cluster masters=3 replicas=2 cluster-node-timeout=2000 latency=150ms jitter=100ms seed=8; run until=1s; kill n1; run until=10s',
  sentinel:
    'sentinel replicas=2 down-after-milliseconds=2000 rate=20 seed=7; run until=2s; kill n1; run until=10s',
  'split-brain':
    'sentinel replicas=2 down-after-milliseconds=2000 rate=20 reads=50% seed=7; run until=2s; cut n1 w1 | *; run until=10s',
  reshard: `${cluster} preload=1000; operator reshard n1 --cluster-from n3 --cluster-to n1 --cluster-slots 100 --cluster-yes`,
  'full-copy':
    'replication replicas=1 seed=7; client c1 MULTI; client c1 SET a 1; client c1 EXEC; kill n2; restart n2 disk=no; run for=8s',
  '40-voters': 'cluster masters=40 replicas=1 cluster-node-timeout=2000 seed=7; kill n1; run until=promoted',
};

describe.each(Object.entries(stories))('%s', (name, lines) => {
  test('is told on one screen, and whole in the width of a phone', async () => {
    const { sequence, layout, text } = drawn(lines, { key: name === 'ask' ? 'foo' : null });
    await expect(`${text}\n`).toMatchFileSnapshot(`testdata/${name}.txt`);
    expect(layout.height).toBeLessThanOrEqual(laptop.height);
    expect(layout.width).toBe(laptop.width);
    const narrow = layOutSequence(sequence, phone, english);
    const labels = ({ rows }: typeof layout) => rows.map((row) => row.lines.join(' '));
    expect([narrow.width, labels(narrow)]).toEqual([phone.width, labels(layout)]);
  });
});

test.each([
  ['sentinel', /suspects n1 \(SDOWN\)[^]*declares n1 failed \(ODOWN\)/],
  ['failover', /suspects n1 \(PFAIL\)[^]*n1 failed \(FAIL\)/],
] as const)('the story %s has the terms of Redis beside the plain words', (name, terms) => {
  const { text, mermaid } = drawn(stories[name]);
  expect(text).toMatch(terms);
  expect(mermaid).toMatch(terms);
});

test.each([
  ['redirect', 'MOVED to n3 (slot 12182)', 'MOVED 12182 127.0.0.1:7002 (n3)'],
  ['ask', 'ASK n1 (slot 12182)', 'ASK 12182 127.0.0.1:7000 (n1)'],
] as const)('the story %s names the slot, and has the whole reply in Mermaid', (name, label, reply) => {
  const { text, mermaid } = drawn(stories[name], { key: 'foo' });
  expect(text).toContain(label);
  expect(mermaid).toContain(reply);
});

test.each([1, 2, 3])('the sentinels stand together and in order, with seed %i', (seed) => {
  const { lanes } = drawn(
    `sentinel replicas=2 down-after-milliseconds=3s seed=${seed}; run for=1s; kill n1; run until=+switch-master`,
  ).sequence;
  expect(lanes.map(({ id }) => id).join(' ')).toContain('n1 s1 s2 s3');
});

test('long names take turns in two rows before the diagram gets too wide', () => {
  const { sequence } = drawn(failover);
  const named = sequence.lanes.map((lane) => ({ ...lane, label: `cache-${lane.id}` }));
  const { width, lanes } = layOutSequence({ ...sequence, lanes: named }, phone, english);
  expect(width).toBe(phone.width);
  for (const [i, a] of lanes.entries())
    for (const b of lanes.slice(i + 1).filter(({ head }) => head.top === a.head.top))
      expect(b.x - a.x).toBeGreaterThan((a.head.width + b.head.width) / 2);
});

test('on a phone, the clients share a lane so that the servers fit', () => {
  const lines = `${cluster}; client c1 SET b 1; socket 1 open n1; run until=1s; node n4 CLUSTER FAILOVER; run until=3s; socket 1 say SET b 2; run until=4s`;
  const wide = drawn(lines);
  const narrow = drawn(lines, { room: { ...laptop, width: 390 } });
  expect(wide.layout.lanes.filter(({ lane }) => lane.kind === 'client')).toHaveLength(3);
  expect(narrow.layout.width).toBe(390);
  expect(narrow.text).toBe(wide.text);
  const places = narrow.layout.lanes.map(({ x }) => x);
  for (const { row, x } of narrow.layout.rows) if (row.type === 'arrow') expect(places).toContain(x);
});

test('a message behind a cut ends short, and reaches down to its arrival after the healing', () => {
  const cut = `${cluster}; run until=1s; cut n1 | n4; client c1 SET user:7 Ada; run for=500ms`;
  expect(drawn(cut).text).toContain('n1 to n4: copy (has not arrived)');
  const { layout, text } = drawn(`${cut}; heal; run for=1s`);
  expect(text).toMatch(/n1 to n4: copy \(arrives \d+ ms later\)/);
  const [copy, healing] = ['copy', 'whole again'].map((word) =>
    layout.rows.find(({ row }) => row.text.includes(word)),
  );
  expect(copy?.endY).toBeGreaterThan(healing?.y ?? Infinity);
});

test.each([1, 2, 3, 7])('no vote crosses the promotion in a manual failover, with seed %i', (seed) => {
  const { layout } = drawn(
    `cluster masters=3 replicas=1 seed=${seed}; run until=2s; node n4 CLUSTER FAILOVER; run for=1s`,
  );
  const promotion = layout.rows.find(({ row }) => row.text === 'becomes master');
  const votes = layout.rows.filter(({ row }) => row.text === 'yes');
  expect(votes).toHaveLength(2);
  for (const { endY } of votes) expect(endY).toBeLessThan(promotion?.y ?? 0);
});

test('Mermaid text says how long a command was blocked', () => {
  const { mermaid } = drawn(
    'replication replicas=1; run until=1s; client c1 SET a 1; client c1 WAIT 1 500; cut n1 | n2; client c1 SET a 2; client c1 WAIT 1 500',
  );
  expect(mermaid.match(/\(integer\).*/g)).toEqual(['(integer) 1', expect.stringMatching(/0 \(.* later\)$/)]);
});

test('an arrow has arrived, is on its way, or is lost, also in Mermaid', () => {
  const sent = `${cluster}; link n1 n4 latency=200ms; run until=1s; client c1 SET user:7 Ada; run for=100ms`;
  const ends = [`${sent}; run for=1s`, sent, `${sent}; kill n4; run for=1s`].map((lines) => {
    const { layout, mermaid } = drawn(lines);
    const { row } = layout.rows.find((each) => each.row.type === 'arrow' && each.row.text === 'copy') ?? {};
    return [row?.type === 'arrow' && row.fate, /p\d(\S+)p\d: copy/.exec(mermaid)?.[1]];
  });
  expect(ends).toEqual([
    ['arrived', '->>'],
    ['underWay', '--)'],
    ['lost', '-x'],
  ]);
});

test.each([
  ['redis-8.8', 'node n2 CLUSTER MIGRATION IMPORT 0 999'],
  ['valkey-9.1', 'node n1 CLUSTER MIGRATESLOTS SLOTSRANGE 0 999 NODE <n2>'],
])('an atomic migration on %s has an arrow for its snapshot', (version, order) => {
  const { text } = drawn(`${cluster} preload=1000 version=${version}; ${order}; run for=2s`);
  expect(text.match(/n1 to n2: snapshot of the slots/g)).toHaveLength(1);
});

test('an atomic migration on Redis 8.8 begins with the request of its target', () => {
  const { text } = drawn(
    `${cluster} preload=1000 version=redis-8.8; node n2 CLUSTER MIGRATION IMPORT 0 999; run for=2s`,
  );
  expect(text).toContain('n2 to n1: SYNCSLOTS: send me the slots');
  expect(text).not.toContain('AUTH');
});

test('an old master that returns asks for the stream with its own replication id', () => {
  const { text } = drawn(`${stories['split-brain']}; heal; run for=20s`);
  expect(text).toMatch(/n1 to n3: PSYNC [\da-f]{8}… \d+\n/);
});

test('an earlier instant looks the same after the run was traced further, or on another branch', () => {
  const tracer = createTracer();
  const early = `${busy}; run until=2s; kill n1; run until=6s`;
  const { text } = drawn(early);
  drawn(`${early}; run until=12s; restart n1; run for=2s`, { tracer });
  expect(drawn(early, { tracer }).text).toBe(text);
  drawn(`${busy}; run until=2s; kill n2; run until=9s`, { tracer });
  expect(drawn(early, { tracer }).text).toBe(text);
});

test('real programs have a lane of their own, and times after a minute are written as in the story', () => {
  const { text } = drawn(
    'replication replicas=1 seed=7; run until=62s; socket 1 open n1; cut n1 | n2; socket 1 say SET a 1; run for=1s; kill n1; node n2 REPLICAOF NO ONE; run for=1s',
    { key: 'a' },
  );
  expect(text).toContain('1:02.0, programs to n1: SET a 1');
});

test('the line of a slow server ends, also if the diagram was drawn during its shutdown', () => {
  const tracer = createTracer();
  const lines = 'standalone rate=0; cpu n1 command-time=250ms; run until=1s; at 1s node n1 SHUTDOWN';
  drawn(`${lines}; run until=1100ms`, { tracer });
  const { lanes } = drawn(`${lines}; run until=2s`, { tracer }).layout;
  expect(lanes.find(({ lane }) => lane.id === 'n1')?.parts.at(-1)?.state).toBe('dead');
});

test('a partial resync shows PSYNC and CONTINUE', () => {
  const { text } = drawn('replication replicas=1 seed=7; node n1 CLIENT KILL TYPE replica; run for=1s');
  expect(text).toMatch(/n2.*n1.*PSYNC.*\n.*n1.*n2.*CONTINUE/);
});

test('votes that come from one side share a label, which neither arrow crosses', () => {
  const { layout } = drawn(
    'cluster masters=3 replicas=1 rate=0 preload=300 seed=7; run until=3s; kill n1; run until=promoted within=60s; run for=2s',
    { room: phone },
  );
  const votes = layout.rows.filter(({ row }) => row.text === 'yes');
  expect(votes.map(({ lines }) => lines)).toEqual([['yes'], []]);
});

const withClient =
  'sentinel replicas=2 quorum=2 down-after-milliseconds=5000; client haproxy SET a 1; run for=2s; kill n1; run until=+switch-master; run for=3s; client haproxy SET a 2; run for=1s; restart n1; run for=15s';
/** A column of a blog, which is too low for that run. */
const column = { ...laptop, width: 760 };

test.each([1, 2, 3, 4, 5, 6])('each other sentinel is told of the new master once, with seed %i', (seed) => {
  const { text } = drawn(withClient.replace(';', ` seed=${seed};`));
  const leader = /(s\d): becomes leader/.exec(text)?.[1];
  const told = [...text.matchAll(/ to (s\d): n\d is the master/g)].map(([, sentinel]) => sentinel);
  expect(told.map(String).toSorted()).toEqual(['s1', 's2', 's3'].filter((sentinel) => sentinel !== leader));
});

test('a vote that overtakes another is drawn above it, and both end above the win', () => {
  const { rows } = drawn(withClient, { room: column }).layout;
  const [first, second] = rows.filter(({ row }) => row.text === 'I vote for s1');
  const win = rows.find(({ row }) => row.text === 'becomes leader');
  expect(first?.endY).toBeLessThan(second?.y ?? 0);
  expect(second?.endY).toBeLessThan((win?.y ?? 0) - 8);
});

test('in the lowest rows, a label stays clear of the arrowhead above it', () => {
  const { rows } = drawn(withClient, { room: column }).layout;
  const [question, answer] = rows;
  expect(answer?.lines).toEqual(['127.0.0.1:7000']);
  const [halfOfTip, heightOfLabel] = [3.5, 15];
  expect((answer?.y ?? 0) - heightOfLabel).toBeGreaterThan((question?.endY ?? 0) + halfOfTip);
});
