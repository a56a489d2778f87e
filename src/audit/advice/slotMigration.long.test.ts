// What is said of an atomic slot migration. The texts are those of real servers, whose target had no slots yet.
import { expect, test } from 'vitest';
import { planFix } from '../fix/index.ts';
import { findingsOf } from '../findings/findings.ts';
import { file, read } from '../testdata/reading.ts';
import { decidePaste, parseDeployment } from '../page/paste/pasting.ts';
import { findings } from '../texts/en/findings.ts';
import { findingText } from '../texts/findings.ts';
import { audited } from '../testdata/audited.ts';
import { findingOfType, incident } from '../testdata/incidents.ts';

/** CLUSTER NODES, the source's list in six forms of redis-cli, and the target's after the source was killed. */
function recorded(version: string) {
  const [nodes = '', ...lists] = file(`recorded/${version}-migration.txt`).split(/^(?=127\.0\.0\.1:\d+> )/m);
  return { nodes, running: lists[0] ?? '', forms: lists.slice(0, 6), failed: lists[6] ?? '' };
}

const said = (...texts: readonly string[]) =>
  findingsOf(audited(...texts).model).map((one) => ({ ...one, ...findingText(findings, one) }));
const titles = (...texts: readonly string[]) =>
  said(...texts).flatMap(({ type, title }) => (type === 'slotMigration' ? title : []));

const cases = [
  ['redis-8.8', '21100 to 21103', 'has failed, and is tried again and again'],
  ['valkey-9.1', '21110 to 21113', 'has failed'],
] as const;

test.each(cases)('%s: each form of the list is read, and tells the version', (version, ends, failure) => {
  const { nodes, forms, running, failed } = recorded(version);
  for (const form of [...forms, ...forms.map((text) => text.replace(/^.*\n/, ''))]) {
    expect(titles(nodes, form)).toEqual([expect.stringMatching(`3000–4000.*4100 from ${ends} is running$`)]);
    expect(read(nodes, form).unread).toEqual([]);
  }
  expect(audited(nodes, running).model.config.version).toBe(version);
  expect(titles(nodes, failed)).toEqual([expect.stringMatching(`${failure}$`)]);
  expect(read(nodes, failed)).toMatchObject({ unread: [], symptoms: [] });
});

test.each(cases)('%s: its target is not made a replica, and no fix is planned', (version) => {
  const { nodes, running } = recorded(version);
  const moves = (...texts: readonly string[]) =>
    said(...texts).flatMap(({ commands }) => commands.filter(({ argv }) => argv[1] === 'REPLICATE'));
  expect(moves(nodes)).not.toEqual([]);
  expect(moves(nodes, running)).toEqual([]);
  expect(planFix(audited(nodes, running).model).outcome).toBe('openSlot');
});

test.each(cases)('%s: a later text ends it', (version) => {
  const { nodes, running } = recorded(version);
  const done = running
    .replace('"snapshotting"', '"success"')
    .replace('"send-bulk-and-stream"', '"completed"');
  const shown = decidePaste(parseDeployment(nodes), running).taken;
  expect(shown).toMatchObject({ model: { topology: { migrations: [{ state: 'running' }] } } });
  for (const later of [done, `${running.split('\n')[0]}\n(empty array)`]) {
    const { taken } = decidePaste(shown, later);
    expect('model' in taken && taken.model.topology).toMatchObject({ servers: { length: 5 } });
    expect('model' in taken && taken.model.topology.migrations).toBeUndefined();
  }
});

test.each([
  ['cluster_state:ok\ncluster_slot_migration_active_tasks:1', 'CLUSTER MIGRATION STATUS ALL'],
  ['role:master\nslot_migration_fork_in_progress:1', 'CLUSTER GETSLOTMIGRATIONS'],
  ['role:master\nmem_cluster_slot_import:22144', 'CLUSTER GETSLOTMIGRATIONS'],
  [
    'role:master\npaused_reason:slot_migration_in_progress\npaused_actions:write',
    'CLUSTER GETSLOTMIGRATIONS',
  ],
])('a field counts it: %j', (info, question) => {
  const { nodes } = recorded('valkey-9.1');
  const found = said(nodes, '127.0.0.1:21110> INFO', info);
  expect(found.flatMap(({ commands }) => commands.map(({ argv }) => argv.join(' ')))).toContain(question);
  expect(found.find(({ type }) => type === 'emptyMaster')?.todo).toMatch(/Let the slot migration end/);
  expect(found.filter(({ severity }) => severity === 'down')).toEqual([]);
  expect(titles(nodes, info.replace(/:(?:\d+|slot_\w+)$/m, ':0'))).toEqual([]);
});

test('an import from a source without atomic migration is cancelled', () => {
  const text = incident('import-from-7.0');
  const { todo, ko } = findingOfType(text, 'slotMigration');
  expect(todo).toMatch(/^21201 is too old.*CANCEL ALL/);
  expect(ko).toMatch(/^21201의 버전.*CANCEL ALL/);
  for (const other of [text.replace('7.0.15', '8.8.0'), text.replace('redis_version:7.0.15\n', '')])
    expect(findingOfType(other, 'slotMigration').todo).toContain('goes on by itself');
});
