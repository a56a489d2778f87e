// Texts of real incidents in which the advice must use all that they say.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { auditOf, modelOf } from '../verdict';
import { findingsOf } from '../findings/findings';
import type { FindingType } from '../findings/findings';
import { findings as words } from './en/findings';
import { findingText } from './findings';
import { findings as korean } from './ko/findings';
import { audited } from '../testdata/audited';
import { wrongIn } from '../../i18n/testdata/wrong';

const folder = join(import.meta.dirname, '../testdata/incidents');
const file = (name: string): string => readFileSync(join(folder, `${name}.txt`), 'utf8');

function found(text: string, wanted: FindingType) {
  const finding = findingsOf(audited(text).model).find(({ type }) => type === wanted);
  if (!finding) throw new Error(`no ${wanted}`);
  const { cost, todo } = findingText(korean, finding);
  expect(wrongIn(`${cost} ${todo}`, 'ko')).toEqual([]);
  return { ...finding, ...findingText(words, finding) };
}

const unlinkedFor = (seconds: number): string =>
  file('brief-link-loss').replace('"12000"', `"${seconds}000"`);

test('sentinels promote a replica whose link has just broken, and its missing writes are lost', () => {
  const { losses, deciding } = audited(unlinkedFor(12));
  expect(losses.find(({ of }) => of === 'master')?.ruling.rule).toBe('open');
  expect(deciding).toContainEqual(expect.objectContaining({ key: 'stuck', isGuess: true }));
  const { severity, cost } = found(unlinkedFor(12), 'unsynced');
  expect(severity).toBe('risk');
  expect(cost).toMatch(/promote 127.0.0.33.*lost.*no longer/);
});

test('they pass it over if its link will have been down for ten times down-after-milliseconds when they flag the master', () => {
  expect(audited(unlinkedFor(19)).verdict.type).toBe('fatal');
  const answered = modelOf(audited(unlinkedFor(12)).model.topology, { stuck: '127.0.0.33' });
  expect('config' in answered && auditOf(answered).verdict.type).toBe('fatal');
});

test('an error reply that is a finding is not listed as unread', () => {
  const text = unlinkedFor(12).replace(/OK 3 usable.*/, '(error) NOQUORUM 1 usable Sentinels. Not enough');
  expect(found(text, 'unexplained').title).toContain('NOQUORUM');
  expect(audited(text).model.topology.unread).toEqual([]);
});

test('after takeovers, the old masters are started before any replica is added', () => {
  expect(found(file('after-takeovers'), 'noReplica').todo).toMatch(/^Start 12-23001 and 11-23000 again/);
});

test('a dead master with a later epoch has not been replaced by those without a replica', () => {
  const text = file('after-takeovers').replaceAll(/(master,fail - \d+ \d+) (\d)/g, '$1 1$2');
  expect(found(text, 'noReplica').todo).toMatch(/^Add a replica/);
});

test('dead masters that redis-cli --cluster check knows only by id get the addresses that have refused it', () => {
  const text = file('check-two-dead');
  expect(found(text, 'failedMaster').cost).toContain('127.0.0.12:23001 and 127.0.0.11:23000');
  expect(audited(text).deciding.find(({ key }) => key === 'suspected')?.ask?.on).toBe('127.0.0.12:23001');
});

test('the INFO of its replica tells which address is whose, and the last one is left for the other', () => {
  const text = `${file('check-two-dead')}
127.0.0.13:23005> info replication
role:slave
master_host:127.0.0.12
master_port:23001
master_link_status:down`;
  const { servers } = audited(text).model.topology;
  expect(servers.find(({ id }) => id?.startsWith('9a58c9f4'))).toMatchObject({ name: '12-23001' });
  expect(servers.find(({ id }) => id?.startsWith('0f133271'))).toMatchObject({ name: '11-23000' });
});
