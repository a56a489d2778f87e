// The advice on outputs of real servers that need a repair. e2e/judges/audit/recovery.ts follows such advice in random worlds.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import { planFix } from '../fix/index.ts';
import { findingsOf } from '../findings/findings.ts';
import { findings as words } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { findingText } from '../texts/findings.ts';
import { reportedIn } from './reported/read.ts';

const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, `testdata/${name}.txt`), 'utf8');

function audit(text: string) {
  const { model } = reportedIn([{ name: 'paste.txt', text }], {});
  const findings = findingsOf(model);
  const commands = findings.flatMap(({ commands }) => commands.map(({ argv }) => argv.join(' ')));
  return { ...auditOf(model), findings, commands };
}

const dead = sample('dead-without-disk');

test.each([
  ['no persistence', dead, /^Do not start .* come back empty/],
  ['snapshots', dead.replace(/^save\n\n/m, 'save\n3600 1\n'), /^Do not start .* last snapshot/],
  ['unknown settings', dead.replace(/^save\n\n/m, ''), /^Do not start .* unless it has appendonly yes/],
  [
    'an append-only file',
    dead.replace('appendonly\nno', 'appendonly\nyes').replaceAll('aof_enabled:0', 'aof_enabled:1'),
    /^Check that .* has its files/,
  ],
])('before a master with %s is started, the advice says what is at stake', (_, text, warning) => {
  const made = audit(text);
  expect(yours.remedyNow(made)).toMatch(warning);
  expect(made.findings.map((one) => findingText(words, one).todo)[0]).toMatch(warning);
});

test('a node that has lost its nodes.conf does not speak for the cluster, and is met before it copies', () => {
  const made = audit(sample('lone-node'));
  expect(yours.verdict(made).title).toBe('A node runs alone, outside your cluster');
  expect(made.asks.map(({ argv }) => argv.join(' '))).not.toContain('CLUSTER NODES');
  expect(made.commands.slice(0, 2)).toEqual([
    'CLUSTER MEET 127.0.0.2 22022 22522',
    'CLUSTER REPLICATE a2dbb7ea385acc93ecd38953f925b8a5fcdd16dc',
  ]);
});

test('a replica that was promoted by hand is not counted a second time', () => {
  const { model } = audit(sample('promoted-replica'));
  expect(model.config.servers.map(({ name }) => name)).toEqual(['127.0.0.1', '127.0.0.2', 's1', 's2', 's3']);
});

test('three running sentinels forget three that were replaced, and none is added', () => {
  const { model, commands } = audit(sample('replaced-sentinels'));
  const fix = planFix(model);
  expect(commands).toEqual(Array(3).fill('SENTINEL RESET mymaster'));
  expect(fix.missing).toMatchObject([{ type: 'reset', names: ['s2', 's3', 's5'] }]);
  expect(words.fix.summary(fix)).not.toContain('more servers');
});
