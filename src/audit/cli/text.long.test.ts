// What `hashslot audit` prints for a person in an incident.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { reportedIn } from './reported/read.ts';
import { hashslot } from '../../node/cli/testdata/program.ts';

const printed = async (name: string): Promise<string> =>
  (await hashslot(['audit', join(import.meta.dirname, `testdata/${name}.txt`), '--runs', '0'])).out;

test('the warning is printed once, before the command', async () => {
  const text = await printed('dead-without-disk');
  expect(text.match(/Do not start/g)).toHaveLength(1);
  expect(text).toMatch(/Failing now.*\n.*\n +- Do not start/);
});

test.each([
  ['lone-master', 'An earlier CLUSTER MEET can delete the keys'],
  ['half-forgotten', 'The only copy of the keys may be there'],
  ['import-infos', 'Keys that have moved already'],
])('the advice for %s is printed once', async (name, advice) => {
  const file = join(import.meta.dirname, `../testdata/incidents/${name}.txt`);
  const { out } = await hashslot(['audit', file, '--runs', '0']);
  expect(out.split(advice)).toHaveLength(2);
});

test('trouble that cannot be judged is not put off to the next fault', async () => {
  const text = await printed('disagreeing-check');
  expect(text).toContain('Cannot be judged: redis-cli --cluster check says');
  expect(text).toContain('without slots, such as 13-23005');
  expect(text).not.toContain('Promote the replica');
});

test.each([
  [7001, '127.0.0.1-7001'],
  [6379, '127.0.0.1'],
])('a lone master on port %i is named %s', (port, name) => {
  const text = `127.0.0.1:${port}> INFO replication\n# Replication\nrole:master\nconnected_slaves:0\n`;
  expect(reportedIn([{ name: 'info.txt', text }], {}).model.config.servers).toMatchObject([{ name }]);
});

test('long advice is printed one sentence a line, and stays one text in JSON', async () => {
  const file = join(import.meta.dirname, 'testdata/dead-without-disk.txt');
  const { out } = await hashslot(['audit', file, '--runs', '0', '--json']);
  const { findings } = JSON.parse(out) as { findings: { todo: string }[] };
  const steps =
    (await printed('dead-without-disk'))
      .match(/^ {4}- .*\n(?: {4}(?:- | {2}).*\n)*/m)?.[0]
      .match(/^ {4}- .*/gm) ?? [];
  expect(steps.length).toBeGreaterThan(3);
  expect(steps.map((step) => step.slice('    - '.length)).join(' ')).toBe(findings[0]?.todo);
});
