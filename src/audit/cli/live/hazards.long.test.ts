// A live audit is no calmer than the pasted CONFIG GET * of the same servers, and never asks for a secret.
import { expect, test } from 'vitest';
import type { Model } from '../../verdict/index.ts';
import {
  id,
  masterInfo,
  otherSentinel,
  replicaInfo,
  watchedMaster,
  watchedReplica,
} from '../../testdata/reading.ts';
import { reportedIn } from '../reported/read.ts';
import { bulk, read } from './testdata/server.ts';

type Settings = Readonly<Record<string, string>>;
type Kind = 'cluster' | 'group';

const nodes = (myself: number): string =>
  [
    `${id(1)} 10.0.0.1:6379@16379 ${myself === 1 ? 'myself,' : ''}master - 0 0 1 connected 0-16383`,
    `${id(2)} 10.0.0.2:6379@16379 ${myself === 2 ? 'myself,' : ''}slave ${id(1)} 0 0 1 connected`,
  ].join('\n');
const sentinels = [
  watchedMaster('shop', '10.0.0.1'),
  watchedReplica('10.0.0.2', '10.0.0.1'),
  otherSentinel('10.0.0.4', id(4)),
  otherSentinel('10.0.0.5', id(5)),
].join('\n');

/** What the master (1) or its replica (2) says. It has a password, unless its settings say otherwise. */
async function asked(kind: Kind, n: number, settings: Settings, more: Settings = {}) {
  const all = { hz: '10', requirepass: 'hunter2', masterauth: 'hunter2', ...settings };
  const replies = Object.entries(all).map(
    ([name, value]) => [`CONFIG GET ${name}\n`, `*2\r\n${bulk(name)}${bulk(value)}`] as const,
  );
  const info = n === 1 ? masterInfo('10.0.0.2') : replicaInfo('10.0.0.1');
  const { name, text } = await read(
    {
      ...more,
      INFO: bulk(kind === 'cluster' ? 'redis_mode:cluster' : info),
      'CLUSTER NODES': bulk(nodes(n)),
      ...Object.fromEntries(replies),
    },
    all.requirepass || null,
  );
  expect(text).not.toContain('hunter2');
  return { name, text: text.replaceAll(name, `10.0.0.${n}:6379`) };
}

const signsIn = ({ topology }: Model): readonly string[] => topology.symptoms.map(({ sign }) => sign);

async function liveSigns(kind: Kind, ofReplica: Settings, ofMaster: Settings = {}, more: Settings = {}) {
  const servers = [await asked(kind, 1, ofMaster), await asked(kind, 2, ofReplica, more)];
  const inputs = kind === 'group' ? [{ name: 'sentinel', text: sentinels }, ...servers] : servers;
  return signsIn(reportedIn(inputs, {}).model);
}

// prettier-ignore
const hazards: readonly (readonly [name: string, value: string, Kind, beside?: Settings, ofMaster?: Settings])[] = [
  ['bind', '127.0.0.1 -::1', 'cluster'],
  ['port', '0', 'cluster', { 'tls-port': '0' }],
  ['protected-mode', 'yes', 'cluster', { requirepass: '' }],
  ['aclfile', '/etc/redis/users.acl', 'group'],
  ['tls-cluster', 'no', 'cluster', {}, { 'tls-cluster': 'yes' }],
  ['replica-announced', 'no', 'group'],
  ['replica-announce-ip', '10.9.9.9', 'group'],
  ['replica-announce-port', '7000', 'group'],
  ['bind-source-addr', '10.9.9.9', 'group'],
  ['cluster-announce-ip', '10.9.9.9', 'cluster'],
  ['cluster-announce-port', '7000', 'cluster'],
  ['cluster-announce-bus-port', '17000', 'cluster'],
  ['cluster-announce-client-ipv4', '127.0.0.1', 'cluster'],
  ['cluster-announce-client-ipv6', '::1', 'cluster'],
  ['cluster-preferred-endpoint-type', 'unknown-endpoint', 'cluster'],
  ['cluster-preferred-endpoint-type', 'hostname', 'cluster', { 'cluster-announce-hostname': '' }],
  ['repl-timeout', '5', 'group'],
  ['repl-ping-replica-period', '60', 'group'],
  ['client-output-buffer-limit', 'normal 0 0 0 slave 1048576 0 0', 'group'],
  ['databases', '16', 'group', {}, { databases: '32' }],
  ['cluster-databases', '1', 'cluster', {}, { 'cluster-databases': '4' }],
  ['proto-max-bulk-len', '1048576', 'cluster', {}, { 'proto-max-bulk-len': '536870912' }],
  ['client-query-buffer-limit', '1048576', 'group', {}, { 'client-query-buffer-limit': '1073741824' }],
  ['replica-read-only', 'no', 'group'],
  ['replica-ignore-maxmemory', 'no', 'cluster'],
  ['propagation-error-behavior', 'panic', 'group'],
  ['import-mode', 'yes', 'group'],
  ['maxmemory-clients', '1000', 'cluster'],
  ['cluster-link-sendbuf-limit', '1000', 'cluster'],
  ['cluster-config-save-behavior', 'best-effort', 'cluster'],
  ['shutdown-on-sigterm', 'nosave', 'group'],
  ['aof-load-truncated', 'no', 'group', { appendonly: 'yes' }],
];

test.for(hazards)('%s %s is named in a %s', async ([name, value, kind, beside, ofMaster]) => {
  expect(await liveSigns(kind, { [name]: value, ...beside }, ofMaster)).toEqual([name]);
});

test.each<Settings>([
  { bind: '* -::*', port: '6379', 'tls-port': '0' },
  { port: '0', 'tls-port': '6379' },
  { 'protected-mode': 'yes' },
])('%j on a server with a password is no hazard', async (settings) => {
  expect(await liveSigns('cluster', settings)).toEqual([]);
});

test('a replica without CONFIG may not be promoted by the sentinels', async () => {
  const unknown = { CONFIG: "-ERR unknown command 'CONFIG', with args beginning with: 'GET'\r\n" };
  expect(await liveSigns('group', {}, {}, unknown)).toContain('ERR unknown command CONFIG');
});
