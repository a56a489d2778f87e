// Outputs of real servers on which a verdict or a piece of advice did not hold when it was tried.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import type { Answers } from '../verdict/assumptions.ts';
import { faultLinesOf } from '../verdict/faultLines.ts';
import { planFix } from '../fix/index.ts';
import { judgeLoss } from '../verdict/judgeLoss.ts';
import { findingsOf } from '../findings/findings.ts';
import { findings as words } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { findingText } from '../texts/findings.ts';
import { reportedIn } from './reported/read.ts';

function audit(name: string, answers: Answers = {}) {
  const text = readFileSync(join(import.meta.dirname, `testdata/${name}.txt`), 'utf8');
  const { model } = reportedIn([{ name: 'paste.txt', text }], answers);
  const todos = findingsOf(model).map((one) => findingText(words, one).todo);
  return { ...auditOf(model), todos };
}

test('two new sentinels that never knew the dead ones elect a leader without the old one', () => {
  const { layout, model } = audit('sentinel-counts');
  expect(judgeLoss(layout, ['127.0.0.11', 's5']).rule).toBe('open');
  expect(judgeLoss(layout, ['127.0.0.11', 's2']).rule).toBe('open');
  expect(judgeLoss(layout, ['127.0.0.11', 's2', 's5'])).toMatchObject({ rule: 'noMajority', need: 2 });
  expect(faultLinesOf(model)).toContain('node s2 SENTINEL RESET mymaster');
});

test('that the other sentinels count the dead ones too is a guess, which their own replies settle', () => {
  const made = audit('old-sentinel-view');
  expect(yours.verdict(made).line).toContain('This rests on a guess.');
  expect(made.asks).toContainEqual(expect.objectContaining({ on: 's2', argv: ['SENTINEL', 'masters'] }));
  const { layout } = audit('old-sentinel-view', { 'not-counting': 's2,s4' });
  expect(judgeLoss(layout, ['127.0.0.11', 's5']).rule).toBe('open');
});

test('a replica that is started without its master must be promoted by hand', () => {
  expect(audit('dead-shard').todos[0]).toMatch(/only a replica .* CLUSTER FAILOVER FORCE/);
});

test('the sentinels need time to see a new priority', () => {
  const made = audit('dead-with-priority-0');
  for (const text of [yours.remedyNow(made), made.todos[0]]) expect(text).toMatch(/wait .*NOGOODSLAVE/);
});

test('nothing is planned while a slot is open, even if its source no longer owns it', () => {
  expect(planFix(audit('import-from-replica').model)).toMatchObject({ outcome: 'down', steps: [] });
});

test('of two dead masters, both stay stopped, the reason is given once, and neither has to answer', () => {
  const { todos, asks } = audit('two-dead-masters');
  expect(todos.filter((todo) => todo.includes('appendonly'))).toHaveLength(1);
  expect(todos[1]).toMatch(/^Keep 12-23001 stopped/);
  expect(asks.map(words.where)).toEqual(['11-23000, if it answers']);
});

test('a master that answers the sentinels with errors runs, and is not to be restarted', () => {
  const { now, todos } = audit('sentinels-without-password');
  expect(now.rule).toBe('unreached');
  expect(todos[0]).toMatch(/^Do not restart 23090\. Check auth-pass/);
});

test('a replica that follows the old master is not counted a second time', () => {
  const { servers } = audit('old-master-with-replica').model.config;
  expect(servers.map(({ name }) => name).toSorted()).toEqual(['23063', '23064', '23065', 's1', 's2', 's3']);
});

test('with a replica missing and min-replicas-to-write unknown, writes may be refused already', () => {
  expect(yours.verdict(audit('min-replicas-unknown')).line).toContain('may be refused already');
  const known = audit('min-replicas-unknown', { 'min-replicas-to-write': '1' });
  expect(yours.verdict(known).line).not.toContain('may be refused');
});

test.each([
  ['forgotten-master', 'unexplained'],
  ['forgotten-master-info', 'reportedDown'],
])('masters that have forgotten a running one are not called healthy: %s', (name, type) => {
  const made = audit(name);
  expect(made.verdict.type).toBe(type);
  expect(yours.verdict(made).line).toMatch(/does not list the master of slots 10923–16383.*CLUSTER MEET/);
});

test('a replica of a replica is not counted a second time', () => {
  expect(audit('sentinel-chain').model.config.servers.map(({ name }) => name)).not.toContain('replica-1');
});

test('a move to a replaced target is opened again with its successor before its keys move', () => {
  const commands = findingsOf(audit('replaced-target').model)[0]?.commands ?? [];
  expect(commands.map(({ on, argv }) => `${on} ${argv.slice(0, 4).join(' ')}`)).toEqual([
    '23095 CLUSTER SETSLOT 12706 IMPORTING',
    '23092 CLUSTER SETSLOT 12706 MIGRATING',
    '23092 CLUSTER GETKEYSINSLOT 12706 100',
    '23092 MIGRATE 127.0.0.1 23095 ""',
  ]);
});

test('Valkey sentinels are not forced, although most servers that they watch run Redis', () => {
  const todos = audit('sentinel-valkey-half-upgraded').todos.join(' ');
  expect(todos).toContain('Do not have a Valkey sentinel force the failover');
  expect(todos).toContain('REPLICAOF NO ONE to 21241');
});

test('an old replica is restarted from its unread copy before its dead master may start', () => {
  expect(audit('old-replica-unread-copy').todos[0]).toMatch(
    /RDB format version.*keep the master stopped, restart the replica from that file.*Otherwise start 21203/,
  );
});

test.each([
  ['empty-successor-sentinel', '21210', '21211'],
  ['empty-successor-cluster', '21250', '21253'],
])('%s: the old master stays stopped while its successor is empty', (name, master, old) => {
  const [first, ...others] = audit(name).todos;
  expect(first).toContain(`Copy aside the data files of ${old} and the dump.rdb of ${master}`);
  expect(others.join(' ')).not.toMatch(new RegExp(`Start (it|${old}) again`));
});

test.each(['empty-successor-sentinel', 'empty-successor-cluster'])(
  '%s: no fix brings the old master back',
  (name) => {
    expect(planFix(audit(name).model)).toMatchObject({ outcome: 'down', missing: [] });
  },
);

test('an emptied replica is known for one when its own CLUSTER SHARDS gives it the offset 0', () => {
  const { model, todos } = audit('emptied-replica-live');
  expect(model.emptyReplicas).toEqual(['21411']);
  expect(todos[0]).not.toMatch(/^Wait/);
});
