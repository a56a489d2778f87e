// The Kubernetes Job of the manual shares its nodes fairly, and one failing shard does not end the others.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const page = readFileSync(new URL('../../docs/reference/command-line.md', import.meta.url), 'utf8');
const [job = ''] = /kind: Job[^`]*/.exec(page) ?? [];

test('a pod requests a core for each of its threads', () => {
  const [, threads] = /--threads (\d+)/.exec(job) ?? [];
  expect(job).toContain(`requests: { cpu: ${threads},`);
});

test('failures count for each shard, which Kubernetes allows only without restarts in place', () => {
  expect(job).toMatch(/backoffLimitPerIndex: \d+[^]*restartPolicy: Never/);
});
