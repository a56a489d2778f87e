// The audit says the symptom where the text shows no cause, and names a text that it cannot read.
import { describe, expect, test } from 'vitest';
import { findingsOf } from '../findings/findings.ts';
import { planFix } from '../fix/index.ts';
import { readTopology, withoutSecrets } from '../read/index.ts';
import { audited } from '../testdata/audited.ts';
import * as sample from '../testdata/reading.ts';
import { findings } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { findingText } from '../texts/findings.ts';
import { yours as korean } from '../texts/ko/panel.ts';
import { wrongIn } from '../../i18n/testdata/wrong.ts';
import { NoModelError, reportedIn } from './reported/read.ts';
import { reportWithoutModel } from './unmodelled.ts';

const { id, reply, replicaInfo, shard, watchedMaster, watchedReplica } = sample;

function said(...texts: readonly string[]): string {
  const audit = audited(...texts);
  const losses = audit.losses.map((loss) =>
    yours.result(audit, { loss, fault: 'crash', summary: null, canLoseWrites: false }),
  );
  const found = findingsOf(audit.model).flatMap((one) =>
    Object.values<string>({ ...findingText(findings, one) }),
  );
  const missing = planFix(audit.model).missing.map(findings.fix.missing);
  return [audit.title, audit.line, ...losses, ...found, ...missing].join('\n');
}

/** The verdict on a text that gives no model. Null if it is no failure. */
function unmodelled(text: string): string | null {
  try {
    reportedIn([{ name: 'paste.txt', text }], {});
  } catch (error) {
    if (!(error instanceof NoModelError)) throw error;
    expect(wrongIn(korean.noModel(error.refusal), 'ko')).toEqual([]);
    const report = reportWithoutModel(error, { level: null, isStrict: false });
    return report && `${report.verdict.title}. ${report.verdict.text}`;
  }
  return null;
}

const group = [watchedMaster('shop', '10.0.0.1'), watchedReplica('10.0.0.2', '10.0.0.1')];

describe('a demoted master that has keys and cannot sync', () => {
  const more = ['master_link_down_since_seconds:-1', 'slave_repl_offset:9000', '# Keyspace', 'db0:keys=30'];
  const info = `10.0.0.2:6379> info\n${replicaInfo('10.0.0.1', 'down', ...more)}`;
  test.each([
    ['in a cluster', [shard()]],
    ['under sentinels', group],
  ])('comes first, and is called neither restarted nor empty %s', (_, texts) => {
    const text = said(...texts, info);
    expect(text).toMatch(/^10\.0\.0\.2 is not in sync now\nIf 10\.0\.0\.1 fails/);
    expect(text).not.toMatch(/restarted|since it started|empty replica|may be empty|all data/);
  });
});

describe('sentinels that are flagged as down', () => {
  const flagged = (helloMs: number): readonly string[] =>
    [2, 3].map((n) =>
      reply({
        name: id(n),
        ip: `10.0.1.${n}`,
        port: 26_379,
        flags: 's_down,sentinel,disconnected',
        'last-ok-ping-reply': 6000,
        'last-hello-message': helloMs,
      }),
    );
  test('run if their hello messages still arrive', () => {
    const text = said(...group, ...flagged(500));
    expect(text).toContain('s1 and s2 run, but cannot be reached at the announced address');
    expect(text).not.toMatch(/Start|Add \d sentinels/);
  });
  test('are otherwise only known not to answer', () => {
    expect(said(...group, ...flagged(6500))).toMatch(
      /s1 and s2 do not answer now.*again if they have stopped/s,
    );
  });
});

describe('files of sentinels', () => {
  const file = (host: number, myid: number, quorum = 2): string =>
    `=== 10.0.1.${host}:26379 ===\nport 26379\nsentinel myid ${id(myid)}\nsentinel monitor shop 10.0.0.1 6379 ${quorum}\nsentinel known-replica shop 10.0.0.2 6379`;
  test('with one myid are three sentinels that ignore each other', () => {
    const text = said(file(1, 7), file(2, 7), file(3, 7));
    expect(text).toMatch(/s1, s2 and s3 share one myid.*delete the line sentinel myid/s);
    expect(text).not.toMatch(/only one sentinel|Add \d sentinels/);
  });
  test('with one myid and a quorum of 1 cannot be judged', () => {
    expect(said(file(1, 7, 1), file(2, 7, 1))).toMatch(/^Some sentinels share one myid/);
  });
  test('share nothing if their ids differ, or if one file comes twice', () => {
    expect(said(file(1, 7), file(2, 8)) + said(file(1, 7), file(1, 7))).not.toMatch(/share one myid/);
  });
});

describe('a file', () => {
  const monitor = 'sentinel monitor shop 10.0.0.1 6379';
  test.each([
    [`port 26379\n${monitor} 2 # ours`, 'line 2. A comment follows the value of sentinel monitor'],
    ['maxmemory 1gb # half', 'value of maxmemory'],
    ['appendonly yes\nrequirepass secret # ours', 'value of requirepass'],
    [withoutSecrets(`${monitor} 2\nsentinel auth-pass shop secret # ours`), 'value of sentinel auth-pass'],
    ['appendonly true', "must be 'yes' or 'no'"],
    [`${monitor} 0`, 'Quorum must be 1'],
    [`${monitor} 2\nsentinel failover-timeout mymaster 5000`, 'No such master'],
    ['cluster-enabled yes\nreplicaof 10.0.0.1 6379', 'not allowed in cluster mode'],
  ])('starts no server with %j', (text, reason) => {
    expect(unmodelled(text)).toMatch(new RegExp(`^No server starts with this file.*${reason}`));
    expect(withoutSecrets(text)).not.toContain('secret');
  });
  test.each(['bind 127.0.0.1 # ours', 'requirepass #abc', 'requirepass "a #b"', 'rename-command KEYS #x'])(
    'starts with %s',
    (line) => expect(unmodelled(`appendonly yes\n${line}`)).toBeNull(),
  );
  test('that starts no server is named beside running ones', () => {
    expect(said(shard(), 'maxmemory 1gb # half')).toMatch(/^No server starts with one of these files/);
  });
});

describe('CLUSTER INFO alone', () => {
  const info = (state: string, failed: number, nodes: number): string =>
    `cluster_state:${state}\ncluster_slots_assigned:16384\ncluster_slots_fail:${failed}\ncluster_known_nodes:${nodes}\ncluster_size:4`;
  test('shows an outage and missing replicas, and asks for the nodes', () => {
    expect(unmodelled(info('fail', 4096, 4))).toMatch(/down now. 4,096 slots.*no replica.*CLUSTER NODES/);
    expect(unmodelled(info('ok', 0, 7))).toMatch(/^If a master.*At least 1 master has no replica/);
    expect(unmodelled(info('ok', 0, 8))).toBeNull();
  });
});

test.each([
  [
    'services:\n  app:\n    image: shop\n    depends_on:\n      - a\n  a:\n    image: valkey/valkey:9\n    command: valkey-server --port 7000 --cluster-enabled yes',
    'compose',
    'docker compose exec a valkey-cli -p 7000 cluster nodes',
  ],
  [
    'services:\n  a:\n    image: redis\n  watch:\n    image: bitnami/redis-sentinel',
    'compose',
    'docker compose exec watch redis-cli -p 26379 sentinel masters',
  ],
  ['architecture: replication\nsentinel:\n  enabled: false', 'helm', 'kubectl exec POD -- redis-cli info'],
  [
    'apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  labels:\n    app_name: a\n    role: master',
    'kubernetes',
    'kubectl exec POD -- redis-cli info',
  ],
  [
    'redis.clients.jedis.exceptions.JedisClusterException: CLUSTERDOWN\n\tat a.B.c(B.java:12)',
    'trace',
    'redis-cli -h HOST -p PORT cluster nodes',
  ],
])('%j is named, and not read', (text, format, command) => {
  expect(readTopology(text)).toEqual({ why: 'otherFormat', format, command });
  expect(readTopology(`${text}\n\n${shard()}`)).toHaveProperty('servers');
});
