// What a text does not prove is neither stated nor acted on, and a prefix or a prompt says whose output follows.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { auditOf } from '../verdict/index.ts';
import { findingsOf } from '../findings/findings.ts';
import { findings as words } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { findingText } from '../texts/findings.ts';
import { reportedIn } from './reported/read.ts';
import { gateOf } from './gate.ts';

const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, `testdata/${name}.txt`), 'utf8');

function audit(text: string, answers = {}) {
  const reported = reportedIn([{ name: 'paste.txt', text }], answers);
  const made = auditOf(reported.model);
  const { exitCode } = gateOf(reported, made, [], { level: 'server', isStrict: false });
  const findings = findingsOf(made.model);
  const said = JSON.stringify([yours.remedyNow(made), findings.map((one) => findingText(words, one))]);
  return { ...made, exitCode, findings, said };
}

const nodes = sample('nodes');
const [, id = ''] = /(\w{40}) 10\.42\.0\.2:/.exec(nodes) ?? [];
const [, heir = ''] = new RegExp(`(\\S+)@\\S+ slave ${id}`).exec(nodes) ?? [];
const neverSynced = `${heir}> info\nrole:slave\nmaster_host:10.42.0.2\nmaster_port:6379\nmaster_link_status:down\nmaster_link_down_since_seconds:-1\n`;

test('a replica that has never synced does not replace a master without an address', () => {
  const lost = nodes.replace(/10\.42\.0\.2:\S+ master(.*) connected/, ':0@0 master,noaddr$1 disconnected');
  const { findings, said } = audit(lost + neverSynced);
  expect(findings[0]).toMatchObject({ type: 'lostAddress', mayBeEmpty: true, commands: [] });
  expect(said).not.toMatch(/force/i);
});

test('nor is it told to take over without a majority', () => {
  const made = audit(nodes.replace(/(10\.42\.0\.[23]:\S+ master)/g, '$1,fail') + neverSynced);
  expect(made.now.rule).toBe('noMajority');
  expect(yours.remedyNow(made)).toContain('Do not promote');
  expect(yours.remedyNow(made)).not.toContain('TAKEOVER');
});

test('sentinels that are only counted may be dead', () => {
  const counted = sample('counted-sentinels');
  const usable = (count: number): string =>
    `${counted}$ redis-cli -p 32431 sentinel ckquorum mymaster\nOK ${count} usable Sentinels. Quorum and failover authorization can be reached\n`;
  expect(audit(counted).exitCode).toBe(3);
  expect(audit(usable(2)).exitCode).toBe(3);
  expect(audit(usable(3)).exitCode).toBe(0);
  expect(audit(counted, { down: '' }).exitCode).toBe(0);
});

test('of two masters that --cluster check leaves out, no slots are named', () => {
  const { said } = audit(sample('check-two-dead'));
  expect(said).toContain('its slots');
  expect(said).not.toMatch(/5461|16383/);
});

test('the prefix of pdsh says whose line it is, also where the hosts are mixed', () => {
  const lines = sample('pdsh').trim().split('\n');
  const mixed = [...lines.slice(0, 2), ...lines.slice(10, 13), ...lines.slice(2, 10), ...lines.slice(13)];
  for (const { model, exitCode } of [audit(lines.join('\n')), audit(mixed.join('\n'))]) {
    expect(model.topology.servers.map(({ ip, role }) => `${ip} ${role}`).toSorted()).toEqual([
      '10.0.0.1 master',
      '10.0.0.2 replica',
      '10.0.0.3 replica',
    ]);
    expect(model.topology.unread).toEqual([]);
    expect(exitCode).toBe(0);
  }
});

test('two masters below shell prompts are those that their sentinels name', () => {
  const { verdict } = audit(sample('split-ssh'));
  expect(verdict.type === 'twoMasters' && verdict.masters).toHaveLength(2);
});

test('losses are not called harmless beside trouble that they leave out', () => {
  const caveat =
    'The losses below leave out the trouble that the verdict names. They hold only once it is repaired.';
  expect(yours.lossesCaveat(audit(`${nodes}\n(error) CLUSTERDOWN The cluster is down\n`))).toBe(caveat);
  expect(yours.lossesCaveat(audit(nodes))).toBe('');
});
