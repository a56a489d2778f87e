// Sentinels promote a replica that has never synced. e2e/redis/verdicts.nightly.test.ts shows it with real servers.
import { expect, test } from 'vitest';
import { auditOf, modelOf } from '../verdict/index.ts';
import type { Model } from '../verdict/index.ts';
import { read, watchedMaster, watchedReplica } from '../testdata/reading.ts';
import { yours } from '../texts/en/panel.ts';
import { buildLossRows, lossResultOf, defaultLossQuestion } from '../trials/rows.ts';
import { reportedIn } from './reported/read.ts';
import { gateOf } from './gate.ts';

const replica = (ip: string, more: object = {}): string =>
  watchedReplica(ip, '10.0.0.1', { 'slave-priority': 100, ...more });
const empty = (priority = 100): string =>
  replica('10.0.0.2', {
    'master-link-status': 'err',
    'master-link-down-time': -1000,
    'slave-priority': priority,
  });

function verdictOn(master: object, ...replicas: readonly string[]): string {
  const text = [
    watchedMaster('cache', '10.0.0.1', { 'num-slaves': replicas.length, ...master }),
    ...replicas,
  ];
  const { title, line } = yours.verdict(auditOf(modelOf(read(text.join('\n\n'))) as Model));
  return `${title}. ${line}`;
}

test('the only replica has never synced: the loss of the master can lose all data', () => {
  expect(verdictOn({}, empty())).toMatch(/fails, all data can be lost/);
  expect(verdictOn({ flags: 'master,s_down,o_down' }, empty())).toMatch(/the failover can lose all data/);
});

test('a replica in sync wins, unless the empty one has a lower priority', () => {
  expect(verdictOn({}, empty(), replica('10.0.0.3'))).toMatch(/two servers/);
  expect(verdictOn({}, empty(10), replica('10.0.0.3'))).toMatch(/all data can be lost/);
});

test('priority 0 keeps the empty one from being promoted', () => {
  expect(verdictOn({}, empty(0))).toMatch(/stays down/);
});

test('such a loss fails the gate', () => {
  const text = `${watchedMaster('cache', '10.0.0.1', { 'num-slaves': 1 })}\n\n${empty()}`;
  const reported = reportedIn([{ name: 'paste.txt', text }], {});
  const audit = auditOf(reported.model);
  const results = buildLossRows(audit, defaultLossQuestion).crashes.map((row) =>
    lossResultOf(row, new Map()),
  );
  expect(gateOf(reported, audit, results, { level: 'server', isStrict: false }).exitCode).toBe(1);
});
