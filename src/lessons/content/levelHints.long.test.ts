// A hint names the true cause: its remedy, and nothing else, at least halves the harm that the hint was given for.
import { expect, test } from 'vitest';
import { boxesOf } from '../../design/faults.ts';
import { worstAgainst } from '../../design/goal.ts';
import { countOrders } from '../../runs/comparison/countOrders.ts';
import { startOf } from '../play/levelDesigns.ts';

const LOG = 'appendonly=yes';
const GUARD = 'min-replicas-to-write=1 min-replicas-max-lag=2';
const SENTINEL = `sentinel ${LOG} down-after-milliseconds=3000 replicas=1 zones=3`;
const GUARDED = `${SENTINEL.replace('replicas=1', 'replicas=2')} ${GUARD}`;
const CLUSTER = `cluster ${LOG} cluster-node-timeout=3000 masters=3 replicas=1 zones=3`;
const listed = (settings: string, ...replicas: readonly string[]): string =>
  [
    `sentinel ${LOG} down-after-milliseconds=3000 ${settings}`,
    'server n1 zone=z1',
    ...replicas.map((zone, i) => `server n${i + 2} zone=${zone} master=n1`),
    ...[1, 2, 3].map((i) => `server s${i} zone=z${i}`),
  ].join('\n');
const ONE_SENTINEL = listed(`${GUARD} quorum=1`, 'z2', 'z3').replace(/server s1.*/s, 'server s1 zone=z3');

test.for([
  ['noLog', 'crash', 'lost', 'standalone save=""', `standalone ${LOG}`],
  ['noLog', 'crash', 'lost', SENTINEL.replace(LOG, 'save=""'), SENTINEL],
  ['noLog', 'crash', 'lost', CLUSTER.replace(LOG, 'save=""'), CLUSTER],
  ['hastyFailover', 'crash', 'lost', SENTINEL.replace('3000', '500'), SENTINEL],
  ['noReplica', 'power', 'failed', CLUSTER.replace('replicas=1', 'replicas=0'), CLUSTER],
  ['noReplica', 'power', 'lost', `standalone ${LOG}`, SENTINEL],
  ['replicaInSameZone', 'power', 'failed', listed('', 'z1'), listed('', 'z2')],
  ['noSentinels', 'power', 'failed', `replication ${LOG} zones=3`, SENTINEL],
  ['tooFewSentinels', 'power', 'failed', SENTINEL.replace('zones=3', 'zones=2'), SENTINEL],
  ['highQuorum', 'power', 'failed', `${SENTINEL} quorum=3`, SENTINEL],
  ['tooFewMasters', 'power', 'failed', CLUSTER.replace('masters=3', 'masters=2'), CLUSTER],
  ['slowFailover', 'power', 'failed', SENTINEL.replace('3000', '30000'), SENTINEL],
  ['slowFailover', 'power', 'failed', CLUSTER.replace('3000', '15000'), CLUSTER],
  ['tooFewReplicas', 'crash', 'failed', `standalone ${LOG} ${GUARD}`, `standalone ${LOG}`],
  ['tooFewReplicas', 'power', 'failed', `${SENTINEL} ${GUARD}`, GUARDED],
  ['tooFewReplicasInCluster', 'power', 'failed', `${CLUSTER} ${GUARD}`, CLUSTER],
  ['cutOffMaster', 'split', 'lost', SENTINEL, GUARDED],
  ['cutOffWithReplica', 'split', 'lost', listed(GUARD, 'z1', 'z2'), listed(GUARD, 'z3', 'z2')],
  ['secondMaster', 'split', 'lost', ONE_SENTINEL, listed(GUARD, 'z2', 'z3')],
  ['lateRefusal', 'split', 'lost', GUARDED.replace('lag=2', 'lag=10'), GUARDED],
  ['cutOffMasterInCluster', 'split', 'lost', CLUSTER.replace('3000', '15000'), CLUSTER],
  ['overloaded', 'rush', 'failed', GUARDED, CLUSTER],
  ['overloaded', 'rush', 'failed', CLUSTER.replace('masters=3', 'masters=2'), CLUSTER],
] as const)('%s explains the orders of a %s that are %s in %s', ([cause, fault, count, wrong, remedied]) => {
  const [before, after] = [wrong, remedied].map((text) => {
    const design = startOf([text]);
    const scored = boxesOf(design, [fault]).map((box) => ({ ...box, result: countOrders(box.run) }));
    return { design, scored, harm: scored.reduce((all, { result }) => all + result[count], 0) };
  });
  if (!before || !after) throw new Error('a design is missing');
  expect(worstAgainst(before.design, [{ fault, count, max: 0 }], before.scored)?.cause).toBe(cause);
  expect(after.harm).toBeLessThan(before.harm / 2);
});
