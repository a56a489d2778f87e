// Outputs of real servers half way through an upgrade, and what a person reads about them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import type { Answers } from '../verdict/index.ts';
import { planFix } from '../fix/index.ts';
import { findingsOf } from '../findings/findings.ts';
import { findingText } from '../texts/findings.ts';
import { findings as koreanFindings } from '../texts/ko/findings.ts';
import { yours as koreanYours } from '../texts/ko/panel.ts';
import { wrongIn } from '../../i18n/testdata/wrong.ts';
import { reportedIn } from './reported/read.ts';
import { gateOf } from './gate.ts';
import { reportOf, withAdviceOnce } from './report.ts';
import { printReport } from './text.ts';

const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, `testdata/${name}.txt`), 'utf8');

function audited(text: string, answers: Answers = {}) {
  const reported = reportedIn([{ name: 'paste.txt', text }], answers);
  const { model } = reported;
  const audit = auditOf(model);
  const gate = gateOf(reported, audit, [], { level: null, isStrict: false });
  const report = reportOf({ reported, audit, results: [], fix: planFix(model), gate });
  const korean = [
    ...findingsOf(model).map((one) => findingText(koreanFindings, one).todo),
    ...model.assumptions.map(koreanYours.assumption),
  ];
  expect(korean.flatMap((line) => wrongIn(line, 'ko'))).toEqual([]);
  const assumed = (key: string) => report.assumptions.find((one) => one.key === key);
  return { report, assumed, en: printReport(withAdviceOnce(report, audit), undefined), ko: korean.join(' ') };
}

/** As `redis-cli --cluster call HOST:PORT INFO server` prints it. */
const versionOf = (port: number, version: string): string =>
  `127.0.0.1:${port}: # Server\nredis_version:${version}\nredis_mode:cluster\ntcp_port:${port}\n`;

test('a version that is taken from another server can change the result, and one command tells all', () => {
  const { assumed, en, ko } = audited(sample('one-version'));
  expect(assumed('version')?.decides).toBe(true);
  expect(en).toContain('By the rules of Valkey 9.1. The version of 5 servers is only assumed');
  expect(en).toMatch(/half way through an upgrade.*\n.*can change the result/);
  expect(en).toContain('valkey-cli --cluster call 127.0.0.1:21203 INFO server > versions.txt');
  expect(ko).toContain('업그레이드 도중');

  const others = [21200, 21201, 21202, 21204, 21205].map((port) => versionOf(port, '7.0.15'));
  const told = audited(`${sample('one-version')}redis>\n>>> Calling INFO server\n${others.join('')}`);
  expect(told.en).toContain('21200 may be unable to read the snapshots of 21203');
  expect(told.en).not.toMatch(/only assumed|versions\.txt/);
});

test('without a cluster, each server is asked on its own', () => {
  const master = `10.0.0.1:6379> INFO\n# Server\nredis_version:8.8.0\n# Replication\nrole:master
connected_slaves:1\nslave0:ip=10.0.0.2,port=6380,state=online,offset=9,lag=0\nmaster_repl_offset:9`;
  expect(audited(master).en).toContain(
    `(echo '=== 10.0.0.2:6380 ==='; redis-cli -h 10.0.0.2 -p 6380 INFO server) >> versions.txt`,
  );
  const told = `${master}\nredis>\n=== 10.0.0.2:6380 ===\n# Server\nredis_version:7.0.15\ntcp_port:6380`;
  expect(audited(told).en).toContain('10.0.0.2 may be unable to read the snapshots of 10.0.0.1');
});

test('nobody asks for a version that is given, or for that of a dead server', () => {
  expect(audited(sample('one-version'), { version: 'valkey-9.1' }).en).not.toMatch(/half way|versions\.txt/);
  expect(audited(sample('restarted-replica')).assumed('version')?.ask?.on).not.toBe('21203');
});

test.each([
  ['CLUSTER NODES and SHARDS', sample('lost-nodes-conf')],
  ['CLUSTER SHARDS', sample('lost-nodes-conf').replace(/^\S+ CLUSTER NODES\n(?:.*@.*\n)+/m, '')],
])('by %s, a server that has lost its nodes.conf joins anew', (_, text) => {
  const { en, ko } = audited(text);
  expect(en).not.toMatch(/nodes\.conf in place|(?:Start|Bring back) efa2ac09/);
  expect(en).toMatch(/lists only itself.*\n.*CLUSTER MEET.*CLUSTER REPLICATE/);
  expect(en).toContain('CLUSTER FORGET efa2ac09');
  expect(ko).toMatch(/efa2ac09.*CLUSTER MEET.*CLUSTER REPLICATE/);
});

test('in an outage, the steps are in the order in which they are taken', () => {
  const { report, en, ko } = audited(sample('restarted-replica'));
  const steps = [
    'Do not start 21203 yet',
    'above slave_repl_offset',
    'If the files are newer than the replica’s data, start 21203 with them and skip the steps that follow',
    'Otherwise promote first: this makes 21200 the master',
    'CLUSTER FAILOVER FORCE (on 21200',
    'Start 21203 again only after',
    'older than that of its new master',
  ];
  expect(steps.filter((step) => !en.includes(step))).toEqual([]);
  expect(steps.toSorted((a, b) => en.indexOf(a) - en.indexOf(b))).toEqual(steps);
  expect(report.findings[0]?.todo).toContain('Start 21203 again only after');
  expect(ko).toMatch(/slave_repl_offset.*레플리카의 데이터보다 최신이라면.*그렇지 않다면 아래 명령으로/);
});

test('that a replica has never synced is no guess, and the version of its master is asked for', () => {
  const { report, assumed } = audited(sample('never-synced'));
  expect(report.verdict.guess).toBe(false);
  expect(assumed('unsynced')).toMatchObject({ value: '21200', text: '21204 and 21205 are in sync.' });
  expect(assumed('version')?.ask?.on).toBe('21203');
  expect(
    audited(sample('never-synced').replaceAll(/^.*:2120[45]@.*\n/gm, '')).assumed('unsynced'),
  ).toMatchObject({
    guess: false,
    text: '21200 is not in sync, as the text shows.',
  });
});

test('a guess about one shard asks nothing of another', () => {
  const justUnlinked = sample('never-synced').replace('since_seconds:-1', 'since_seconds:3');
  const { assumed } = audited(justUnlinked.replaceAll('repl_offset:1', 'repl_offset:900'));
  expect(assumed('unsynced')).toMatchObject({ guess: true, ask: null });
});

test('an empty replica whose link is up has read its last copy', () => {
  const text = sample('copied-empty-master');
  const { en, ko } = audited(text);
  expect(en).toContain('First look for the data of 42e516fb');
  expect(en + ko).not.toContain('RDB format');
  const unlinked = text.replace('link_status:up', 'link_status:down\nmaster_link_down_since_seconds:9');
  expect(audited(unlinked).en).toContain('RDB format');
});

test('a server that only the simulation has is called a stand-in, and explained', () => {
  const { report, assumed, ko } = audited(sample('replaced-target'));
  expect(report.servers.filter(({ standIn }) => standIn)).toMatchObject([{ name: 'stand-in-for-23090' }]);
  expect(assumed('stand-in')?.text).toMatch(/^stand-in-for-23090 is not one of your servers.*to 23090/);
  expect(ko).toContain('실제 서버가 아닙니다');
});
