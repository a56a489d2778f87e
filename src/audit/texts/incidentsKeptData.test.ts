// Texts of real servers of different versions, where the usual advice would destroy data or never end.
import { expect, test } from 'vitest';
import { findingsOf } from '../findings/findings';
import type { FindingType } from '../findings/findings';
import { file } from '../testdata/reading';
import { findings as words } from './en/findings';
import { findingText } from './findings';
import { findings as korean } from './ko/findings';
import { audited } from '../testdata/audited';
import { wrongIn } from '../../i18n/testdata/wrong';

const incident = (name: string): string => file(`incidents/${name}.txt`);

function advice(text: string, wanted: FindingType) {
  const finding = findingsOf(audited(text).model).find(({ type }) => type === wanted);
  if (!finding) throw new Error(`no ${wanted}`);
  const ko = findingText(korean, finding).todo;
  expect(wrongIn(ko, 'ko')).toEqual([]);
  return { en: findingText(words, finding).todo, ko };
}

const emptySuccessor = incident('empty-successor');

test('the master with the keys is saved before the sentinels empty it', () => {
  const { en, ko } = advice(emptySuccessor, 'twoMasters');
  expect(en).toMatch(/^Save the data of 21221 now.*within seconds/);
  expect(en).toMatch(/21222 has 0 keys and 21221 has 300 keys.*To keep 21221.*SENTINEL REMOVE/);
  expect(en).not.toContain('probably 21221');
  expect(ko).toMatch(/^지금 바로 21221의 데이터.*몇 초.*21222 0개, 21221 300개.*SENTINEL REMOVE/);
});

test('a guessed replica does not tell which master to give up', () => {
  const uncounted = emptySuccessor.replaceAll(/^(?:# Keyspace|db0:).*\n/gm, '');
  expect(advice(uncounted, 'twoMasters').en).toContain('probably the one with less data');
});

test('a master without a replica is given up only if it has no more keys than the other', () => {
  const info = (host: number, role: string, keys: number): string =>
    `10.0.0.${host}:6379> info\n# Replication\n${role}\n# Keyspace\n${keys ? `db0:keys=${keys},expires=0` : ''}`;
  const led = 'role:master\nconnected_slaves:1\nslave0:ip=10.0.0.3,port=6379,state=online,offset=9,lag=0';
  const todo = (withReplica: number, alone: number): string =>
    advice(`${info(1, led, withReplica)}\n${info(2, 'role:master\nconnected_slaves:0', alone)}`, 'twoMasters')
      .en;
  expect(todo(0, 300)).not.toMatch(/has no replica|sentinels/);
  expect(todo(300, 0)).toContain('which has no replica');
});

test('the file of an emptied replica is copied before its dead master starts', () => {
  const { en, ko } = advice(incident('unread-copy'), 'failedMaster');
  expect(en).toMatch(/copy the dump.rdb of 21200 aside.*newest data.*master’s version.*start 21203/);
  expect(ko).toMatch(/21200의 dump.rdb.*최신 데이터.*21203을 기존 데이터 파일로/);
});

test('so it is if the replica’s keys are not counted, or if it can be elected', () => {
  const uncounted = incident('unread-copy').replace('# Keyspace\n', '');
  const electable = incident('emptied-replica-master-down');
  for (const { en, ko } of [advice(uncounted, 'failedMaster'), advice(electable, 'emptyReplica')]) {
    expect(en).toMatch(/copy the dump.rdb of 21\d+ aside/);
    expect(ko).toContain('dump.rdb');
  }
});

test('an import from a source without atomic migration is cancelled', () => {
  const text = incident('import-from-7.0');
  const { en, ko } = advice(text, 'slotMigration');
  expect(en).toMatch(/^21201 is too old.*CANCEL ALL/);
  expect(ko).toMatch(/^21201의 버전.*CANCEL ALL/);
  for (const other of [text.replace('7.0.15', '8.8.0'), text.replace('redis_version:7.0.15\n', '')])
    expect(advice(other, 'slotMigration').en).toContain('goes on by itself');
});

test('a cluster gets no advice about sentinels', () => {
  const { en, ko } = advice(
    incident('emptied-replica').replace(
      /master_link_down_since_seconds:\d+/,
      'master_link_down_since_seconds:900',
    ),
    'unsynced',
  );
  expect(en).toMatch(/^Waiting does not help/);
  expect(`${en} ${ko}`).not.toContain('replica-priority');
});

test('a cluster does not use the setting databases', () => {
  const text = `${incident('import-from-7.0')}
$ redis-cli -h 127.0.0.1 -p 21201 config get databases\ndatabases\n16
$ redis-cli -h 127.0.0.1 -p 21204 config get databases\ndatabases\n1`;
  expect(audited(text).model.topology.symptoms.map(({ sign }) => sign)).not.toContain('databases');
});
