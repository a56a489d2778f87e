// An evicted key is no lost write, however its server loses the rest.
import { expect, test } from 'vitest';
import { create } from '..';
import { watched } from './testdata/watched';

/** Both keys are in slot 3300, which n1 owns. Only the first has an expiry, and is evicted. */
function afterEviction(config: Parameters<typeof watched>[1]) {
  const run = watched(create, config, 2);
  const order = (id: string, line: string): void => {
    run.act({ type: 'command', id, argv: line.split(' ') });
    run.forAnother(0.1);
  };
  run.until(1.5);
  order('c1', 'SET {b}evicted x EX 1000');
  order('c1', 'SET {b}kept x');
  order('n1', 'CONFIG SET maxmemory 1 maxmemory-policy volatile-lru');
  return { run, order, lost: () => run.said('writeLost').map(({ key }) => key) };
}

test('[W3] [K26] when the only server dies', () => {
  const { run, lost } = afterEviction({ deployment: 'standalone', parameters: { save: '' } });
  run.act({ type: 'kill', id: 'n1' });
  expect(lost()).toEqual(['{b}kept']);
});

test('[W3] [K26] when another master takes the slot', () => {
  const { run, order, lost } = afterEviction({ replicas: 0, parameters: { save: '' } });
  run.act({ type: 'command', id: 'n2', argv: ['CLUSTER', 'DELSLOTS', '3300'] });
  run.act({ type: 'command', id: 'n2', argv: ['CLUSTER', 'ADDSLOTS', '3300'] });
  order('n2', 'CLUSTER BUMPEPOCH');
  run.forAnother(6);
  expect(lost()).toEqual(['{b}kept']);
});
