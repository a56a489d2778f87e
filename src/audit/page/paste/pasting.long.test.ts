import { expect, test } from 'vitest';
import { auditOf } from '../../verdict/index.ts';
import type { Answers } from '../../verdict/index.ts';
import {
  nodes,
  nodesAfterFailover,
  otherNodes,
  pods,
  replicaInfo,
  sentinels,
  zones,
} from '../../testdata/later.ts';
import { decidePaste, parseDeployment } from './pasting.ts';
import type { PasteDecision } from './pasting.ts';

function after(earlier: readonly string[], later: string, answers: Answers = {}) {
  const before = parseDeployment(earlier.join('\n'), () => answers);
  if ('why' in before) throw new Error(before.why.why);
  const { effect, taken } = decidePaste(before, later);
  if ('why' in taken) throw new Error(taken.why.why);
  return { effect, text: taken.text, answers: taken.model.answers, ...taken.model.topology };
}

test('the INFO of a listed replica is added, also under the name of its pod or a loopback prompt', () => {
  for (const host of ['10.42.0.4', 'redis-3', '127.0.0.1']) {
    const { effect, servers } = after([nodes, pods], replicaInfo.replace('10.42.0.4', host));
    // Behind a loopback prompt, it is known as the only replica of its master.
    expect([effect, servers.length, servers[3]?.link]).toEqual(['added', 6, 'up']);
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

function oneByOne(...texts: readonly string[]) {
  let choice: PasteDecision | null = null;
  for (const text of texts) choice = decidePaste(choice?.taken ?? null, text);
  if (!choice || 'why' in choice.taken) throw new Error('no verdict');
  const { verdict, deciding, asks, model } = auditOf(choice.taken.model);
  const asked = asks.map(({ argv }) => argv.join(' '));
  return { effect: choice.effect, verdict: verdict.type, deciding, asked, servers: model.config.servers };
}

const [masters = '', replicas = '', peers = ''] = sentinels.split(/\n(?=10\S+> )/);
const failed = nodesAfterFailover.replace('0.4:6379@16379 master', '0.4:6379@16379 master,fail');

test('the list of the other sentinels shares no address, and is added', () => {
  expect(oneByOne(masters, replicas, peers).effect).toBe('added');
});

test('"Add it" replaces nothing', () => {
  const { taken } = decidePaste(parseDeployment(nodes), otherNodes, true);
  expect(taken).toMatchObject({ why: { why: 'twoClusters' } });
});

test('a table of pods waits for the list of servers', () => {
  expect(oneByOne(pods, nodes).servers[0]?.host).toBe('worker-0');
});

test('health in a table gives way to later output of Redis, and the placement stays', () => {
  const crashed = pods.replaceAll(/(?<=redis-[03] +)1\/1 +Running/g, '0/1 CrashLoopBackOff');
  const silent = zones.replaceAll(/(?<=worker-[03] +)Ready/g, 'NotReady');
  expect(oneByOne(nodes, crashed).verdict).toBe('downNow');
  expect(oneByOne(nodes, pods, silent).verdict).toBe('downNow');
  for (const texts of [
    [crashed, zones, nodes],
    [silent, nodes, pods],
  ]) {
    const { verdict, servers } = oneByOne(nodes, ...texts);
    expect([verdict, servers[0]?.zone]).toEqual(['fatal', 'europe-w-a']);
  }
});

test('a newer table of nodes supersedes the older one, but a table without hosts leaves them', () => {
  expect(oneByOne(nodes, pods, zones, zones).effect).toBe('updated');
  const narrow = pods.replaceAll(/ +(?:10\.42\S+|IP) +\S+$/gm, '');
  expect(oneByOne(nodes, pods, narrow).servers[0]?.host).toBe('worker-0');
});

test('after a failover by sentinels, the older list of replicas is gone', () => {
  const { servers } = oneByOne(masters, replicas, masters.replace('ip\n10.5.0.11', 'ip\n10.5.0.12'));
  expect(servers).toHaveLength(6);
});

test('pods with new addresses put their table in doubt', () => {
  const named = nodes.replaceAll(
    /0\.(\d):6379@16379/g,
    (all, at: string) => `${all},redis-${Number(at) - 1}`,
  );
  const moved = named.replace('10.42.0.2:', '10.42.7.7:');
  expect(oneByOne(named, pods, moved).asked).toContain('kubectl get pods -o wide');
  const again = pods.replace('10.42.0.2', '10.42.7.7');
  expect(oneByOne(named, pods, moved, again).asked).not.toContain('kubectl get pods -o wide');
});

test('the INFO of a replica that has not taken over explains it, or is said not to', () => {
  const downFor = (seconds: number) =>
    oneByOne(
      failed,
      `10.42.0.1:6379> INFO replication\nrole:slave\nmaster_host:10.42.0.4\nmaster_port:6379\nmaster_link_status:down\nmaster_link_down_since_seconds:${seconds}`,
    );
  expect(oneByOne(failed).asked).toEqual(['INFO replication']);
  expect(downFor(900)).toMatchObject({ verdict: 'downNow', deciding: [], asked: [] });
  expect(downFor(95)).toMatchObject({ deciding: [{ isUntold: true }], asked: ['CONFIG GET *'] });
  expect(downFor(2).verdict).toBe('failingOver');
});

test('a newer INFO that contradicts the list of nodes asks for a new one, and does not take it out', () => {
  const { servers, asked } = oneByOne(nodes, replicaInfo, replicaInfo.replace('10.42.0.1', '10.42.0.2'));
  expect(servers).toHaveLength(6);
  expect(asked).toContain('CLUSTER NODES');
});
