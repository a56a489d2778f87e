// An entry of a node's menu that changes the master warns if it may lose acknowledged writes.
import { expect, test } from 'vitest';
import { offers as words } from '../../../../src/i18n/en/offers';
import { offersFor } from '../../../../src/scene/offers/offers';
import { entryText } from '../../../../src/scene/offers/safety';
import { cluster, replicas, screenAfter, watched } from '../labels/screenAfter';
import { contextOf } from './press';

const broken =
  'replication replicas=4 rate=20; node n3 REPLICAOF 127.0.0.1 7001; node n4 REPLICAOF 127.0.0.1 7002; run for=12s; kill n2; run for=5s; kill n1; run for=1s';
const warned = (name: string): string => `${name} (may lose acknowledged writes)`;

test.each<[what: string, lines: string, name: string, entry: string]>([
  ['a stale end of a chain', broken, 'n4', warned('Make n4 the master')],
  ['a replica with every write', broken, 'n5', 'Make n5 the master'],
  ['a forced failover of a running master', watched, 'n1', warned('Let the sentinels replace n1')],
  ['a planned failover', replicas, 'n2', 'Make n2 the master'],
  ['a manual failover in a cluster', cluster, 'n4', 'Make n4 the master'],
])('%s', (_, lines, name, entry) => {
  const context = contextOf(screenAfter(lines).run.simulation);
  const offers = context.servers
    .filter((node) => node.name === name)
    .flatMap((node) => offersFor(node, context));
  expect(offers.map((offer) => entryText(offer, context, words))).toContain(entry);
});
