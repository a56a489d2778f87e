import { expect, test } from 'vitest';
import type { Answers } from '../../analysis/audit';
import {
  nodes,
  nodesAfterFailover,
  otherNodes,
  pods,
  replicaInfo,
  sentinels,
  zones,
} from '../../analysis/topology/testdata/later';
import { choiceForMore, readingOf } from './yoursTexts';

function after(earlier: readonly string[], later: string, answers: Answers = {}) {
  const before = readingOf(earlier.join('\n'), () => answers);
  if ('why' in before) throw new Error(before.why.why);
  const { effect, taken } = choiceForMore(before, later);
  if ('why' in taken) throw new Error(taken.why.why);
  return { effect, text: taken.text, answers: taken.model.answers, ...taken.model.topology };
}

test('the INFO of a listed replica is added, also under the name of its pod or a loopback prompt', () => {
  for (const host of ['10.42.0.4', 'redis-3', '127.0.0.1']) {
    const { effect, servers } = after([nodes, pods], replicaInfo.replace('10.42.0.4', host));
    // Nothing tells which server is behind a loopback prompt.
    expect([effect, servers.length, servers[3]?.link]).toEqual([
      'added',
      6,
      host === '127.0.0.1' ? null : 'up',
    ]);
  }
});

test('the same CLUSTER NODES again keeps pods, zones, INFO and answers', () => {
  const read = after([nodes, pods, zones, replicaInfo], nodes, { 'cluster-node-timeout': '3000' });
  expect(read).toMatchObject({ effect: 'updated', answers: { 'cluster-node-timeout': '3000' }, unread: [] });
  expect(read.servers[3]).toMatchObject({ name: 'redis-3', zone: 'europe-w-b', link: 'up' });
  expect(read.text.match(/myself/g)).toHaveLength(1);
});

test('after a failover, the view of another node outdates the older view and the INFO that contradicts it', () => {
  const { servers, unread } = after([nodes, pods, zones, replicaInfo], nodesAfterFailover);
  expect(servers[3]).toMatchObject({ role: 'master', zone: 'europe-w-b' });
  expect(servers[0]).toMatchObject({ role: 'replica', master: 'redis-3' });
  expect(unread).toEqual([]);
});

test('one line of CLUSTER NODES outdates no list, and the view of a suspected node stands beside the other', () => {
  expect(after([nodes], nodes.split('\n')[1] ?? '').servers).toHaveLength(6);
  const suspecting = nodes.replace('0.3:6379@16379 master', '0.3:6379@16379 master,fail?');
  expect(after([suspecting], nodesAfterFailover).effect).toBe('added');
});

test('a pod that has moved is on its new node', () => {
  const { servers } = after([nodes, pods, zones], pods.replace('worker-1', 'worker-5'));
  expect(servers[1]).toMatchObject({ host: 'worker-5', zone: 'europe-w-c' });
});

test('answers follow their servers when pods name them', () => {
  expect(after([nodes], pods, { 'zone:10.42.0.2': 'x' }).answers).toEqual({ 'zone:redis-1': 'x' });
});

test('a newer reply of a sentinel outdates only that of its kind', () => {
  const masters = sentinels.split(/\n(?=10\S+> )/)[0]?.replace('quorum\n3', 'quorum\n2') ?? '';
  const { effect, watched, servers } = after([sentinels], masters);
  expect([effect, watched?.quorum, watched?.differing, servers.length]).toEqual(['updated', 2, undefined, 3]);
});

test('the replicas of another master outdate nothing', () => {
  const replicas = sentinels.split(/\n(?=10\S+> )/)[1] ?? '';
  const other = replicas.replace('shop', 'mail').replaceAll(/10\.5\.0\.1(?=[23])/g, '10.5.0.2');
  expect(after([sentinels], other).text).toContain(replicas);
});

test('another deployment replaces the text and the answers', () => {
  for (const later of [otherNodes, sentinels, replicaInfo.replaceAll('10.42.', '10.9.')])
    expect(after([nodes, pods], later, { rate: '10' })).toMatchObject({ effect: 'replaced', text: later });
});
