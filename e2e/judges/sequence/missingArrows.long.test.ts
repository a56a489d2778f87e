// The sequence diagram has every message that its outcome depends on, for several seeds and versions.
import { describe, expect, test } from 'vitest';
import { mermaidOf } from '../../../src/figures/picture/mermaid.ts';
import { english } from '../../../src/i18n/index.ts';
import { catalogue } from '../../../src/i18n/en/index.ts';
import { buildSequence, rowSentenceOf, traceRequestFor } from '../../../src/scene/sequence/sequence.ts';
import { storyOf } from '../../../src/story/chapters/index.ts';
import { shouldShowNote } from '../../../src/worker/frames/noteFilter.ts';
import { createTracer } from '../../../src/worker/trace/tracer.ts';
import { runOf } from '../claims/judged.ts';
import { missingArrows, watchToEnd } from './missingArrows.ts';

function drawn(lines: string) {
  const watched = watchToEnd(runOf(lines.replaceAll('; ', '\n')));
  const { simulation, notes, timeline } = watched.run;
  const { config, seed, now: end } = simulation;
  const counts = new Map<string, number>();
  const { nodes, totals } = simulation.survey();
  const chapters = storyOf(
    { notes: notes.filter((note) => shouldShowNote(note, counts)), nodes, run: { preset: null } },
    totals.writesLost - totals.writesRecovered,
  );
  const triple = { config, seed, timeline, end };
  const trace = createTracer()({ triple, key: null, ...traceRequestFor(chapters) });
  const sequence = buildSequence(trace, chapters, english);
  return {
    missing: missingArrows(sequence.rows, watched),
    text: sequence.rows.map((row) => rowSentenceOf(row, sequence, english)).join('\n'),
    mermaid: mermaidOf(sequence, { headline: '', line: '' }, catalogue),
  };
}

const all = ['redis-7.0', 'redis-8.8', 'valkey-9.1'];
const cluster = 'cluster masters=3 replicas=1 cluster-node-timeout=2000 preload=100';
const sentinel = 'sentinel replicas=2 down-after-milliseconds=2000';
const write = 'run for=1s; client c1 SET a 1';
const exportSlots = 'node n1 CLUSTER MIGRATESLOTS SLOTSRANGE 0 5000 NODE <n2>; run for=2s';
const importSlots = 'node n2 CLUSTER MIGRATION IMPORT 0 5000; run for=2s';

const slowDisk = 'replication replicas=0 preload=1000 rdb-key-save-delay=1000 key-load-delay=500';
const attach = (node: string): string => `node ${node} REPLICAOF 127.0.0.1 7000; run for=300ms`;
const writeDuringSync = `add; run for=1s; ${attach('n2')}; client c1 SET a 1`;
const makesRdb = 'n1: makes an RDB';

/** Each kind of run has its versions, its transcript, and the rows that it must have in this order. */
const kinds: Record<string, readonly [versions: readonly string[], lines: string, ...rows: string[]]> = {
  WAIT: [all, `replication replicas=2; ${write}; client c1 WAIT 2 1000`, 'n1 to client: \\(integer\\) 2'],
  'WAIT after the acknowledgements': [
    all,
    `replication replicas=2; ${write}; run for=3s; client c1 WAIT 2 1000`,
    'REPLCONF ACK',
    'WAIT 2',
  ],
  'WAIT that a slow replica misses': [
    all,
    `replication replicas=2; link n1 n3 latency=200ms; ${write}; client c1 WAIT 2 100; run for=1s`,
    'n2 to n1: REPLCONF ACK',
    '\\(integer\\) 1',
    'n3 to n1: REPLCONF ACK',
  ],
  WAITAOF: [
    all.slice(1),
    `replication replicas=2 appendonly=yes appendfsync=always; ${write}; client c1 WAITAOF 1 2 5000`,
    'FACK',
    '2\\) \\(integer\\) 2',
  ],
  'an export of slots': [
    ['valkey-9.1'],
    `${cluster}; link n1 n2 latency=50ms; ${exportSlots}`,
    'n1 to n2: SYNCSLOTS ESTABLISH',
    'n2 to n1: SYNCSLOTS: accepted',
    'n1 to n2: SYNCSLOTS: writes paused',
    'n2: takes over the slots',
    'n2 to n1: the slots are mine',
  ],
  'an export that waits for a child': [
    ['valkey-9.1'],
    `${cluster}; node n1 BGSAVE; ${exportSlots}`,
    'ESTABLISH',
    'n2: takes over the slots',
  ],
  'an import of slots': [
    ['redis-8.8'],
    `${cluster}; link n1 n2 latency=50ms; ${importSlots}`,
    'n2 to n1: SYNCSLOTS: send me',
    'n2: takes over the slots',
    'n2 to n1: the slots are mine',
  ],
  'a full resync': [
    all,
    'replication replicas=1; link n1 n2 latency=50ms; node n2 REPLICAOF NO ONE; node n2 REPLICAOF 127.0.0.1 7000; run for=9s',
    'n2 to n1: PSYNC [\\da-f]{8}',
    'full copy',
    'n2: loads the RDB',
  ],
  'a write while the RDB goes to the disk': [
    all,
    `${slowDisk} repl-diskless-sync=no; ${writeDuringSync}; run for=3s`,
    makesRdb,
    'FULLRESYNC',
    'SET a 1',
    'full copy',
    'n2: loads the RDB',
    'n2: applies the buffered writes',
  ],
  'a write while the RDB goes to the socket': [
    all,
    `${slowDisk} repl-diskless-sync-delay=0; ${writeDuringSync}; run for=3s`,
    makesRdb,
    'SET a 1',
    'full copy',
    'n2: loads the RDB',
    '(?:n2: applies the buffered writes|n1 to n2: the writes it has missed)',
  ],
  'a write before the RDB is begun': [
    all,
    `${slowDisk}; ${writeDuringSync}; run for=9s`,
    'SET a 1',
    makesRdb,
    'n2: loads the RDB',
  ],
  'a partial resync': [
    all,
    `replication replicas=1; cut n1 | n2; node n1 CLIENT KILL TYPE replica; ${write}; heal; run for=4s`,
    'CONTINUE',
    'n1 to n2: the writes it has missed',
  ],
  'a manual failover': [
    all,
    `${cluster}; link n1 n4 latency=30ms jitter=30ms; run for=1s; node n4 CLUSTER FAILOVER; run for=2s`,
    'n1 to n4: paused, at this offset',
    'n4: becomes master',
    'the slots are mine',
  ],
  FAILOVER: [all, `replication replicas=1; ${write}; node n1 FAILOVER; run for=3s`, 'n2: becomes master'],
  'a failover': [all, `${cluster}; kill n1; run for=7s`, 'n4: becomes master'],
  'a Sentinel failover': [all, `${sentinel}; run for=2s; kill n1; run for=9s`, 'INFO', 'I am a master'],
  'SENTINEL FAILOVER': [
    all,
    `${sentinel}; run for=2s; node s1 SENTINEL FAILOVER mymaster; run for=20s`,
    'n1: replica of',
  ],
};

describe.each(Object.entries(kinds))('%s', (_, [versions, lines, ...rows]) => {
  test.each(versions)('has its messages on %s', (version) => {
    for (const seed of [1, 2, 3, 4]) {
      const world = ` version=${version} seed=${seed} rate=${seed % 2 === 0 ? 0 : 100}; `;
      const { missing, text } = drawn(lines.replace('; ', world));
      expect(missing, `${world}\n${text}`).toEqual([]);
      expect(text, world).toMatch(new RegExp(rows.join('[^]*')));
    }
  });
});

test('WAIT shows one acknowledgement of each replica, and none of their heartbeats', () => {
  const { text } = drawn(
    `replication replicas=2 rate=100; ${write}; run for=5s; client c1 WAIT 2 0; run for=5s`,
  );
  expect(text.match(/REPLCONF ACK/g)).toHaveLength(2);
});

test('a replica that joins a full sync gets the RDB that was begun for the first', () => {
  const { text } = drawn(
    `${slowDisk} repl-diskless-sync=no; add; ${writeDuringSync}; ${attach('n3')}; run for=3s`,
  );
  expect(text.match(/makes an RDB|SET a 1|FULLRESYNC/g)).toEqual([
    'makes an RDB',
    'FULLRESYNC',
    'SET a 1',
    'FULLRESYNC',
  ]);
});

test('the RDB is drawn from its beginning, also in Mermaid', () => {
  const { mermaid } = drawn(`${slowDisk} repl-diskless-sync=no; ${writeDuringSync}`);
  expect(mermaid).toMatch(/makes an RDB[^]*SET a 1/);
});

test.each(['PING', 'CLIENT KILL TYPE replica'])(
  'after %s during the load, buffered writes are drawn as applied only if the replica has them',
  (command) => {
    const world = `${slowDisk} repl-diskless-sync=no loading-process-events-interval-bytes=1024`;
    const { text } = drawn(
      `${world}; ${writeDuringSync}; run until=2300ms; node n1 ${command}; run until=replicaLinkUp; node n2 GET a`,
    );
    expect(text).toMatch(/the writes it has missed[^]*loads the RDB[^]*GET a/);
    expect(text.includes('applies the buffered writes')).toBe(text.endsWith('"1"'));
  },
);

test('Mermaid text has whole commands, with names for the ids of nodes', () => {
  const value = 'v'.repeat(200);
  const { mermaid, text } = drawn(`${cluster} version=valkey-9.1; client c1 SET a ${value}; ${exportSlots}`);
  expect(mermaid).toContain(`: SET a ${value}\n`);
  expect(mermaid).toContain(': CLUSTER MIGRATESLOTS SLOTSRANGE 0 5000 NODE #60;n2#62;\n');
  expect(text).toMatch(/SET a v{9,80}…\n/);
});
