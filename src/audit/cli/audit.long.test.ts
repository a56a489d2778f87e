// `hashslot audit`: its exit code for each kind of deployment, and its output as text, JSON and script.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import { argumentsOf } from '../../node/cli/command.ts';
import { commands } from '../../node/cli/commands.ts';
import { answersIn } from './reported/answers.ts';
import { readReported, reportedIn } from './reported/read.ts';
import { hashslot, tempFolder } from '../../node/cli/testdata/program.ts';
import { gateOf, thresholdIn } from './gate.ts';
import type { Report } from './report.ts';

const pathOf = (name: string): string => join(import.meta.dirname, `../testdata/pasted/${name}.txt`);
const sample = (name: string): string => readFileSync(pathOf(name), 'utf8');

function gate(text: string, line: string) {
  const args = argumentsOf(commands.audit, line.split(' ').filter(Boolean));
  const reported = reportedIn([{ name: 'nodes.txt', text }], answersIn(args));
  const audit = auditOf(reported.model);
  const results = audit.losses.map(
    (loss) => ({ loss, fault: 'crash', summary: null, canLoseWrites: false }) as const,
  );
  const { exitCode, failures, notJudged } = gateOf(reported, audit, results, thresholdIn(args));
  return [exitCode, [...failures, ...notJudged].join('\n')];
}

describe('the exit code and its reason', () => {
  test.each([
    ['01-two-masters-suspected', '--fail-on now', 1, 'down now'],
    ['02-nofailover', '', 1, 'If 192.0.2.11 fails'],
    ['02-nofailover', '--fail-on now', 0, ''],
    ['12-shard-on-one-host', '', 1, 'If host 192.0.2.13 fails'],
    ['12-shard-on-one-host', '--fail-on server', 0, ''],
    ['14-valkey-shards-zones', '', 1, 'If zone north-a fails'],
    ['14-valkey-shards-zones', '--fail-on host --assume down=', 0, 'the host of some server is not known'],
    ['08-healthy-shards', '--assume down=', 0, 'the zone of some server is not known'],
    ['08-healthy-shards', '--fail-on pair', 1, 'fail together'],
    ['08-healthy-shards', '--fail-on zone --assume down=', 3, 'the zone of some server is not known'],
    ['08-healthy-shards', '--strict --assume down=', 3, 'With --assume min-replicas-to-write=1 it fails'],
    ['09-sentinel-masters-alone', '', 3, 'With --assume replicas=0 it fails'],
    ['09-sentinel-masters-alone', '--assume replicas=2', 3, 'counts dead ones'],
    ['09-sentinel-masters-alone', '--assume replicas=2 --assume down=', 0, 'is not known'],
    ['21-managed-one-shard', '', 3, 'fails over by rules of its own'],
  ])('%s %s: %i', (name, line, code, reason) => {
    expect(gate(sample(name), line)).toEqual([code, expect.stringContaining(reason)]);
  });

  test('a line that was cut short may be a server, so nothing passes', () => {
    const text = `${sample('12-shard-on-one-host')}${'e'.repeat(40)} 192.0.2.19:7000@17000 master -`;
    expect(gate(text, '--fail-on server')).toEqual([3, expect.stringMatching(/line \d+ could not be read/)]);
  });
});

test('an address without redis:// is answered with a hint', async () => {
  const args = { files: [], flags: new Set<string>(), values: new Map<string, string>(), lists: new Map() };
  await expect(readReported(['127.0.0.1:7000'], args)).rejects.toThrow('write redis://127.0.0.1:7000');
});

describe('the program', () => {
  const cwd = tempFolder();
  const file = pathOf('12-shard-on-one-host');

  test('prints the verdict first, measures times, and saves the fix', async () => {
    const { code, out, err } = await hashslot(['audit', file, '--runs', '1', '--script', 'fix.sh'], { cwd });
    expect(out).toMatch(
      /^If host 192.0.2.13 fails.*\nLosses\n.*Back after \d+ s.*\nFindings\n.*\nFix\n.*\nAssumptions/s,
    );
    expect([code, err]).toEqual([1, expect.stringMatching(/^hashslot: failed: If host 192.0.2.13 fails/)]);
    expect(readFileSync(join(cwd, 'fix.sh'), 'utf8')).toMatch(/^#!\/bin\/sh.*CLUSTER REPLICATE/s);
  });

  test('prints JSON whose every field is in the manual', async () => {
    const input = `${sample('05-dead-sentinels')}\n${'e'.repeat(40)} cut`;
    const names = new Set<string>();
    const manual = readFileSync(new URL('../../../docs/reference/audit.md', import.meta.url), 'utf8');
    for (const words of [['-'], [file]]) {
      const { code, out } = await hashslot(['audit', ...words, '--json', '--runs', '1'], { input });
      const report = JSON.parse(out, (name, value: unknown) => names.add(name) && value) as Report;
      expect(report).toMatchObject({ version: 1, exitCode: code, verdict: { type: 'fatal' } });
    }
    const fields = [...names].filter((name) => /^[a-z]/.test(name));
    expect(fields.filter((name) => !new RegExp(`[\`"]${name}[\`"]`).test(manual))).toEqual([]);
  });

  test('refuses what is no output of a server', async () => {
    expect(await hashslot(['audit', '-'], { input: 'hello' })).toMatchObject({ code: 2, out: '' });
  });
});
