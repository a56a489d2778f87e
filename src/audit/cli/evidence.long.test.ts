// Trouble that a text shows reaches the verdict and the exit code, and a damaged text gives no confident verdict.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import { readTopology } from '../read/index.ts';
import { findingsOf } from '../findings/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { reportedIn } from './reported/read.ts';
import { gateOf } from './gate.ts';

const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, `testdata/${name}.txt`), 'utf8');

/** Three masters, 10.42.0.1 to 3, with a replica each. The first one printed it. */
const nodes = sample('nodes');
const info = (...fields: string[]): string => `10.42.0.1:6379> info\nrole:master\n${fields.join('\n')}\n`;
const setting = (name: string, value: string): string =>
  `10.42.0.1:6379> config get ${name}\n1) "${name}"\n2) "${value}"\n`;
const without = (word: string): string => nodes.replace(new RegExp(`.*${word}.*\n`), '');

function audit(text: string, level: 'now' | 'server' | 'host' = 'now') {
  const reported = reportedIn([{ name: 'paste.txt', text }], {});
  const made = auditOf(reported.model);
  const results = made.losses.map(
    (loss) => ({ loss, fault: 'crash', summary: null, canLoseWrites: false }) as const,
  );
  const { exitCode, notJudged } = gateOf(reported, made, results, { level, isStrict: false });
  const { title, line } = yours.verdict(made);
  const findings = findingsOf(made.model).map(({ type }) => type);
  return { exitCode, said: [title, line, ...notJudged].join(' '), findings, model: made.model };
}

const saying = (exitCode: number, words: string) => ({
  exitCode,
  said: expect.stringContaining(words) as string,
});

describe('a master that runs and refuses writes', () => {
  test.each([
    ['aof_last_write_status:err', 'append-only file (MISCONF)'],
    ['rdb_last_bgsave_status:err', 'snapshot (MISCONF). This rests on a guess'],
    ['min_slaves_good_slaves:0', '(NOREPLICAS)'],
    ['loading:1', '(LOADING)'],
  ])('%s is down now', (field, words) => {
    const result = audit(nodes + info(field));
    expect(result).toMatchObject(saying(1, words));
    expect(result.findings[0]).toBe('refusesWrites');
  });

  test('its settings say whether a failed save stops writes', () => {
    const failed = nodes + info('rdb_last_bgsave_status:err');
    const stops = setting('stop-writes-on-bgsave-error', 'yes') + setting('save', '60 1');
    expect(audit(failed + stops)).toMatchObject(saying(1, 'Some writes are refused now'));
    expect(audit(failed + setting('stop-writes-on-bgsave-error', 'no')).exitCode).toBe(0);
    expect(audit(failed + setting('save', '')).exitCode).toBe(0);
  });

  test('one good replica is too few where two are needed', () => {
    const one = nodes + info('min_slaves_good_slaves:1');
    expect(audit(one).exitCode).toBe(0);
    expect(audit(one + setting('min-replicas-to-write', '2')).exitCode).toBe(1);
  });

  test('servers that copy each other have no master, and none is invented', () => {
    const result = audit(sample('loop'));
    expect(result).toMatchObject(saying(1, 'there is no master (READONLY)'));
    expect(result.model.config.servers).toHaveLength(2);
  });
});

test('a replica that its master does not count cannot take over; one under another address can', () => {
  expect(audit(sample('no-connected-replica'), 'server')).toMatchObject(saying(1, 'is not in sync'));
  const translated = info('connected_slaves:1', 'slave0:ip=172.17.0.1,port=6379,state=online,offset=1,lag=0');
  expect(audit(nodes + translated, 'server').exitCode).toBe(0);
});

test('a volatile policy frees no memory without keys that expire', () => {
  const full = (last: string) =>
    audit(nodes + info('used_memory:2000', 'maxmemory:1000', 'maxmemory_policy:volatile-lru', last));
  expect(full('db0:keys=9,expires=0,avg_ttl=0')).toMatchObject(saying(1, '(OOM)'));
  expect(full('db0:keys=9,expires=0,avg_ttl=0').findings).not.toContain('eviction');
  expect(full('current_eviction_exceeded_time:146').exitCode).toBe(1);
  expect(full('db0:keys=9,expires=5,avg_ttl=100').exitCode).toBe(0);
});

test('a replica that was promoted by hand is a master already, and no failover is advised', () => {
  const result = audit(sample('manual-promotion'));
  expect(result).toMatchObject(saying(1, '127.66.1.2 is a master already'));
  expect(result.findings).toEqual(['reportedDown']);
  expect(yours.remedyNow(auditOf(result.model))).toBe('');
  expect(result.model.config.servers).toHaveLength(6);
});

test('a sentinel runs in the pod that its prompt names; without that, the loss of a host does not pass', () => {
  const text = sample('sentinels-in-pods');
  expect(audit(text, 'host')).toMatchObject(saying(1, 'worker-1'));
  expect(audit(text.replaceAll(/kubectl exec \S+ -c sentinel -- /g, ''), 'host').exitCode).toBe(3);
});

test('a pod with a failed container is no dead master while the cluster sees its node', () => {
  const result = audit(sample('sidecar-crash'));
  expect(result).toMatchObject(saying(3, 'Pod redis-cluster-1 is not ready'));
  expect(result.findings).not.toContain('failedMaster');
  expect(audit(sample('sidecar-crash').replace('1/2', '0/2')).exitCode).toBe(1);
});

describe('a symptom beside a healthy table', () => {
  const refused = (host: string): string =>
    `Could not connect to Redis at ${host}:6379: Connection refused\n`;
  test.each([
    ['(error) CLUSTERDOWN The cluster is down', 1, 'answered CLUSTERDOWN'],
    ['(error) NOREPLICAS Not enough good replicas to write.', 1, 'it refuses writes'],
    ["(error) READONLY You can't write against a read only replica.", 3, 'answered READONLY'],
    ["redis.exceptions.ReadOnlyError: You can't write against a read only replica.", 3, 'answered READONLY'],
    ['cluster_state:ok\ncluster_slots_pfail:5461', 1, 'cluster_slots_pfail:5461'],
    ['cluster_state:ok\ncluster_known_nodes:8', 3, 'do not match'],
    ['cluster_state:ok\ncluster_size:4', 3, 'do not match'],
    [refused('10.42.0.2') + refused('10.42.0.3'), 3, 'sees that node as connected'],
    [refused('10.42.0.1'), 3, 'A connection to 10.42.0.1:6379 failed'],
    [sample('pods-pending'), 3, 'Pod redis-0 is not ready'],
    [sample('pods-not-ready'), 3, 'Pod redis-0 is not ready'],
  ])('%# never passes', (text, exitCode, words) => {
    expect(audit(nodes + text)).toMatchObject(saying(exitCode, words));
  });

  test('old errors, counts that agree, and the pods of other programs are none', () => {
    const web = 'web-5d9c7b-x2x7q 0/1 Pending 0 2d <none> <none>';
    const counts = 'cluster_state:ok\ncluster_slots_pfail:0\ncluster_known_nodes:6\ncluster_size:3\n';
    expect(audit(nodes + counts + info('errorstat_CLUSTERDOWN:count=3') + web).exitCode).toBe(0);
  });

  test('another master of the same sentinels that is down is named', () => {
    expect(audit(sample('other-master-down'))).toMatchObject(saying(3, 'also watch b, and flag it as down'));
  });
});

test.each(['slots', 'shards'])('CLUSTER %s alone cannot show that the cluster serves', (name) => {
  expect(audit(sample(name))).toMatchObject(saying(3, 'can look the same while the cluster is down'));
  expect(audit(`${sample(name)}\ncluster_state:ok\n`).exitCode).toBe(0);
});

describe('a damaged text', () => {
  test.each([
    ['links of a chat', nodes.replace(/\S+@16379/g, '<mailto:$&|$&>')],
    ['links of hosts', nodes.replace(/10\.42\.0\.\d/g, '<http://$&|$&>')],
    ['blanks for line breaks', nodes.replaceAll('\n', ' ')],
    ['no line breaks', nodes.replaceAll('\n', '')],
  ])('with %s is read as the whole one', (_, text) => {
    expect(readTopology(text)).toEqual(readTopology(nodes));
  });

  test('an INFO in one line is read', () => {
    expect(audit(`${nodes}10.42.0.1:6379> info\nrole:master connected_slaves:1 loading:1`).exitCode).toBe(1);
  });

  test('without the line of a master is called incomplete, not down', () => {
    expect(() => audit(without('5461-10922'))).toThrow('The text is incomplete');
  });

  test('without its own line, or with a line that is cut, gives only a guess', () => {
    expect(audit(nodes.replace('myself,', ''))).toMatchObject(saying(3, 'This rests on a guess'));
    expect(audit(nodes.slice(0, -30))).toMatchObject(saying(3, 'This rests on a guess'));
  });
});

describe('trouble beside a master that three sentinels call ok', () => {
  const usable = 'OK 3 usable Sentinels. Quorum and failover authorization can be reached\n';
  const watch = (address = '10.0.0.1'): string =>
    `# Sentinel\nsentinel_masters:1\nmaster0:name=shop,status=ok,address=${address}:6379,slaves=1,sentinels=3\n${usable}`;
  const master = (lag = 0): string =>
    `$ redis-cli info\nrole:master\nconnected_slaves:1\nslave0:ip=10.0.0.2,port=6379,state=online,offset=9,lag=${lag}\nmaster_repl_offset:9\n`;
  const healthy = watch() + master();

  test.each([
    ['(error) NOQUORUM 1 usable Sentinels. Not enough available Sentinels', 1, 'NOQUORUM 1 usable'],
    ['NOQUORUM 2 usable Sentinels. Not enough available Sentinels', 1, 'no failover is possible'],
    ['-NOGOODSLAVE No suitable replica to promote', 1, 'no failover is possible'],
    ['$ redis-cli sentinel ckquorum other\n(error) NOQUORUM 1 usable Sentinels.', 3, 'NOQUORUM'],
    ['(error) ERR No such master with that name', 3, 'does not watch this master'],
    ['(error) UNHEARD of until now', 3, 'answered UNHEARD'],
    ['1:X 12 Mar 2024 10:00:00.223 # +odown master shop 10.0.0.1 6379', 3, 'A log shows “+odown”'],
    ['1:X 12 Mar 2024 10:00:00.223 * Sentinel new configuration saved on disk', 0, 'could not be read'],
    ["(error) ERR unknown command 'sentinel'", 0, 'could not be read'],
    ['(error) NOPERM this user has no permissions', 0, 'could not be read'],
  ])('%s', (text, exitCode, words) => {
    expect(audit(healthy + text, 'server')).toMatchObject(saying(exitCode, words));
  });

  test('a replica that has stopped acknowledging cannot take over', () => {
    expect(audit(watch() + master(10), 'server').exitCode).toBe(0);
    expect(audit(watch() + master(15), 'server')).toMatchObject(saying(1, 'is not in sync'));
  });

  test('a loopback address among others does not pass', () => {
    expect(audit(watch('127.0.0.1') + master())).toMatchObject(saying(3, 'loopback address 127.0.0.1:6379'));
    expect(audit(nodes.replace('10.42.0.2:', '127.0.0.1:'))).toMatchObject(saying(3, 'loopback'));
    expect(audit(nodes.replaceAll('10.42.', '127.0.')).exitCode).toBe(0);
  });
});

test('a replica that has never synced is not offered as the next master', () => {
  const link = 'master_link_status:down\nmaster_link_down_since_seconds:-1';
  const result = audit(`10.0.0.2:6379> info\nrole:slave\nmaster_host:10.0.0.1\nmaster_port:6379\n${link}\n`);
  expect(result).toMatchObject(saying(1, 'has not synced with its master yet'));
  expect(findingsOf(result.model)[0]).toMatchObject({ type: 'masterDown', replicas: [], commands: [] });
});

test('nor is it forced to take over in a cluster', () => {
  const failed = nodes.replace(/(10\.42\.0\.2:\S+ master)/, '$1,fail');
  const [, id = ''] = /(\w{40}) 10\.42\.0\.2:/.exec(nodes) ?? [];
  const [, heir = ''] = new RegExp(`(\\S+)@\\S+ slave ${id}`).exec(nodes) ?? [];
  const link = 'master_link_status:down\nmaster_link_down_since_seconds:-1';
  const { model } = audit(
    `${failed}${heir}> info\nrole:slave\nmaster_host:10.42.0.2\nmaster_port:6379\n${link}\n`,
  );
  expect(findingsOf(model)[0]).toMatchObject({ type: 'failedMaster', mayBeEmpty: true, commands: [] });
});
