// The sentence when two things are true at once.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../src/i18n/en';
import type { Mode } from '../../../src/story/facts/fact';
import { sentenceOf } from '../../../src/story/sentence';
import { followable } from '../runs/keyRun';
import { screensOf } from '../runs/screens';
import type { Screen } from '../runs/screens';
import { runOf } from './judged';

function sentenceAfter(
  lines: string,
  { key = '', mode = 'playground' }: { key?: string; mode?: Mode } = {},
): string {
  const run = followable(runOf(lines.replaceAll('; ', '\n')));
  const { look } = [...screensOf(run, { withEnd: true })].at(-1) as Screen;
  const { headline, line } = sentenceOf(look, en, { mode, keyView: key ? run.viewOf(key) : null });
  return `${headline} / ${line}`;
}

const send = (...commands: string[]): string =>
  commands.map((command) => `client c1 ${command}; run for=0.1s`).join('; ');
const cluster = 'cluster replicas=1 cluster-node-timeout=2000 seed=7; run for=1s';
const replicated = 'replication replicas=2 seed=7; run for=1s';

test('cuts of two links to the same server are told together, and a command does not replace them', () => {
  const cut = `${replicated}; cut n1 | n2; cut n3 | n1; ${send('SET order 1')}; run for=1s`;
  expect(sentenceAfter(cut, { key: 'order' })).toMatch(
    /^n1 is cut off from n2 and n3 \/ .*n1 said OK, and n2 does not have the key\.$/,
  );
});

test('in a figure a command leads, unless an outage ranks higher', () => {
  const mode = 'figure';
  expect(sentenceAfter(`${replicated}; node n2 SET a 1; run for=0.1s`, { mode })).toMatch(
    /^n2 answered SET with READONLY/,
  );
  expect(
    sentenceAfter(`${replicated}; kill n1; run for=1s; node n2 SET a 1; run for=0.1s`, { mode }),
  ).toMatch(/^n1 is dead \/ .*n2 answered SET with READONLY/);
});

test('a second fault is told beside the failover', () => {
  expect(sentenceAfter(`${cluster}; kill n1; run for=0.5s; kill n5; run for=0.1s`)).toBe(
    'n1 is dead / The other nodes have not noticed yet. After 2 s without an answer they suspect it. n5 is dead.',
  );
});

test('lost deletions and times to live count among my lost writes, as in the counter', () => {
  const before = send('SET {b}gone 1', 'SET {b}ttl 1', 'SET {b}old 1', 'SET {b}kept 1');
  const lost = send('HSET {b}h f 1', 'RPUSH {b}l 1', 'DEL {b}gone', 'EXPIRE {b}ttl 900', 'SET {b}old 2');
  const run = `${cluster}; ${before}; cut n1 | n4; ${lost}; kill n1; run for=8s`;
  expect(sentenceAfter(run, { key: '{b}old' })).toBe(
    '5 of your keys lost a write / Gone: {b}h, {b}l. As before your write: {b}gone, {b}ttl, {b}old. n4 is the new master.',
  );
});

test('a loss stays in the sentence after a setting, and is not blamed on it', () => {
  const lost = `${cluster}; cut n1 | n4; ${send('SET b 1')}; kill n1; run for=8s`;
  expect(sentenceAfter(`${lost}; node * CONFIG SET appendfsync no; run for=0.1s`)).toMatch(
    /^You set .* 1 acknowledged write was lost earlier\.$/,
  );
});

test('a restart is not blamed for a write that a server promoted by hand has lost', () => {
  const world =
    'sentinel replicas=3 sentinels=4 quorum=2 zones=2 down-after-milliseconds=5000 appendonly=yes seed=7';
  const byHand = 'node n2 REPLICAOF NO ONE; node n4 REPLICAOF 127.0.0.1 7001; node n2 SET order 2';
  const run = `${world}; client c1 SET order 1; run for=3s; kill z1; run for=20s; ${byHand}; run for=30s`;
  expect(sentenceAfter(`${run}; restart z1; run for=60s`)).toMatch(
    /^1 write is lost \/ The last server with it became a copy of one without it\./,
  );
});
