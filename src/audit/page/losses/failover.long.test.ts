// A failover changes roles. What was known of a server's own settings stays known.
import { expect, test } from 'vitest';
import { auditOf } from '../../verdict/index.ts';
import { decidePaste } from '../paste/pasting.ts';
import type { PasteDecision } from '../paste/pasting.ts';

const reply = (command: string, ...entries: readonly string[]): string =>
  [`10.5.0.21:26379> sentinel ${command}`, ...entries.flatMap((entry) => entry.split(' '))].join('\n');
const masters = (at: number, count = 2): string =>
  reply(
    'masters',
    `name shop ip 10.5.0.${at} port 6379 flags master num-slaves ${count} num-other-sentinels 2 quorum 2`,
  );
const replicas = (master: number, priorities: Readonly<Record<number, number>>): string =>
  reply(
    'replicas shop',
    ...Object.entries(priorities).map(
      ([at, priority]) =>
        `name 10.5.0.${at}:6379 ip 10.5.0.${at} port 6379 flags slave master-link-status ok ` +
        `master-host 10.5.0.${master} master-port 6379 slave-priority ${priority}`,
    ),
  );
const info = (host: string, priority: number): string =>
  `${host}:6379> INFO replication\nrole:slave\nmaster_host:10.5.0.11\nmaster_port:6379\nmaster_link_status:up\nslave_priority:${priority}`;

function oneByOne(...texts: readonly string[]) {
  let choice: PasteDecision | null = null;
  for (const text of texts) choice = decidePaste(choice?.taken ?? null, text);
  if (!choice || 'why' in choice.taken) throw new Error('no verdict');
  const { verdict, asks, model } = auditOf(choice.taken.model);
  const { servers, unread } = model.topology;
  return {
    verdict: verdict.type,
    asked: asks.map(({ argv }) => argv.join(' ')),
    priorities: Object.fromEntries(servers.map(({ ip, settings }) => [ip, settings['replica-priority']])),
    unread,
  };
}

const before = [masters(11), replicas(11, { 12: 100, 13: 0 })];

test.each([
  ['SENTINEL replicas', before],
  ['INFO', [masters(11), info('10.5.0.12', 100), info('10.5.0.13', 0)]],
])('the priorities of an older %s outlast a failover, and a new list is asked for', (_, texts) => {
  expect(oneByOne(...texts, masters(12))).toEqual({
    verdict: 'fatal',
    asked: expect.arrayContaining(['SENTINEL replicas shop']) as unknown,
    priorities: { '10.5.0.12': '100', '10.5.0.13': '0' },
    unread: [],
  });
});

test('they also outlast it without an older SENTINEL masters', () => {
  for (const older of [before[1] ?? '', `${info('10.5.0.12', 100)}\n${info('10.5.0.13', 0)}`]) {
    const { verdict, priorities } = oneByOne(older, masters(12));
    expect([verdict, priorities['10.5.0.13']]).toEqual(['fatal', '0']);
  }
});

test('a master that reports itself as a replica shows no failover', () => {
  expect(oneByOne(before[1] ?? '', `${masters(12)}\nrole-reported\nslave`).verdict).toBe('downNow');
});

test('a replica without an address that may not be promoted is still there', () => {
  expect(oneByOne(masters(11), info('127.0.0.1', 0), masters(12)).priorities['']).toBe('0');
});

test('a newer priority counts before the older one, also after a second failover', () => {
  const texts = [...before, masters(12), replicas(12, { 11: 100, 13: 50 })];
  expect(oneByOne(...texts).priorities['10.5.0.13']).toBe('50');
  expect(oneByOne(...texts).asked).not.toContain('SENTINEL replicas shop');
  expect(oneByOne(...texts, masters(11)).priorities).toMatchObject({ '10.5.0.12': '100', '10.5.0.13': '50' });
});

test('a replica that the sentinels no longer have does not return', () => {
  expect(oneByOne(...before, masters(12, 0)).priorities).not.toHaveProperty(['10.5.0.13']);
  const listed = oneByOne(...before, masters(12), replicas(12, { 11: 100 }));
  expect(listed.priorities).not.toHaveProperty(['10.5.0.13']);
});
