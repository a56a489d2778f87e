// Deletions that an older copy undoes, and writes that a replica's own deletion takes away.
import { expect, test } from 'vitest';
import { create } from '..';
import { watched } from './testdata/watched';
import type { Watched } from './testdata/watched';

const parameters = { save: '', appendonly: 'no', 'replica-read-only': 'no' };
const begin = (deployment: string): Watched => {
  const run = watched(
    create,
    { deployment, parameters, rate: 0, ...(deployment === 'replication' && { replicas: 1 }) },
    7,
  );
  run.until(1);
  return run;
};

function say(run: Watched, id: string, ...lines: readonly string[]): void {
  for (const line of lines) {
    run.act({ type: 'command', id, argv: line.split(' ') });
    run.forAnother(1.5);
  }
}

const losses = (run: Watched): string[] => run.said('writeLost').map(({ key, why }) => `${key} ${why}`);

test.each([
  [['SET a 1', 'SAVE', 'DEL a'], ['a unsynced']],
  [['RPUSH a 1', 'SAVE', 'LPOP a'], ['a unsynced']],
  [['SET a 1', 'SAVE', 'PEXPIRE a 10'], ['a unsynced']],
  [['SET b 1', 'SAVE', 'DEL a b'], ['b unsynced']],
  [
    ['SET a 1', 'MOVE a 1'],
    ['a memoryOnly', 'a memoryOnly'],
  ],
  [['SET a 1', 'SAVE', 'DEL a', 'SAVE'], []],
  [['SAVE', 'MSET a 1 b 1', 'DEL a b'], []],
])('[W3] a crash after %j loses %j', (lines, lost) => {
  const run = begin('standalone');
  say(run, 'n1', ...lines);
  run.act({ type: 'kill', id: 'n1' });
  expect(losses(run)).toEqual(lost);
});

test('[W2] [W4] a write that a client has deleted on the replica is lost with the master', () => {
  const run = begin('replication');
  say(run, 'n1', 'SET a 1', 'SET b 1');
  say(run, 'n2', 'DEL a');
  expect(losses(run)).toEqual([]);
  run.act({ type: 'kill', id: 'n1' });
  expect(losses(run)).toEqual(['a deletedOnReplica']);
});

test('[W5] of many deletions, only those are remembered that an older copy could undo', () => {
  const run = begin('standalone');
  const keys = Array.from({ length: 1500 }, (_, i) => `k${i}`);
  say(run, 'n1', 'SET a 1', 'SAVE', 'DEL a', `MSET ${keys.join(' 1 ')} 1`, `DEL ${keys.join(' ')}`);
  say(run, 'n1', 'PING');
  expect([...run.checkers.ledger.deletions.keys()]).toEqual(['a']);
});
