import { expect, test } from 'vitest';
import { checkClaims } from '../checkClaims';
import { following } from '../../runs/keyRun';
import { runOf } from '../judged';
import { keyJudge } from '.';

test.each([
  ['reply', ''],
  ['noReply', 'freeze n1\nfreeze n2\nfreeze n3'],
  ['noResult', 'freeze n1'],
])('the field’s sentence is true: %s', (kind, fault) => {
  const world = 'cluster masters=3 replicas=0 cluster-node-timeout=60000 slot-table=empty rate=0 seed=7';
  const run = runOf(`${world}\n${fault}\nclient c1 GET owner\nrun for=12s`);
  const reached = new Map<string, number>();
  expect(checkClaims(following(run, 'owner'), [keyJudge], reached)).toEqual([]);
  expect([...reached.keys()]).toContain(`key/field ${kind}`);
});
