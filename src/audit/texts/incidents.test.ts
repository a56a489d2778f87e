// What real servers printed during incidents: the verdict is right, and no advice makes it worse.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { auditOf, judge, modelOf } from '../verdict';
import { planFix } from '../fix';
import { hideNames } from '../verdict/hideNames';
import { sampleNamed } from '../testdata/private';
import { readTopology } from '../read';
import { findingsOf } from '../findings/findings';
import { findings as words } from './en/findings';
import { yours } from './en/yours';
import { findingText } from './findings';
import { yours as korean } from './ko/yours';
import { wrongIn } from '../../i18n/testdata/wrong';

const folder = join(import.meta.dirname, '../testdata/incidents');
const file = (name: string): string => readFileSync(join(folder, `${name}.txt`), 'utf8').replaceAll('\r', '');

function built(text: string) {
  const topology = readTopology(text);
  if ('why' in topology) throw new Error(topology.why);
  return modelOf(topology);
}

function audited(text: string) {
  const model = built(text);
  if ('why' in model) throw new Error(model.why);
  const audit = auditOf(model);
  const findings = findingsOf(model);
  const commands = findings.flatMap(({ mend }) => mend.map(({ argv }) => argv.join(' ')));
  const todos = findings.map((one) => findingText(words, one).todo);
  return { ...audit, findings, commands, advice: [yours.remedyNow(audit), ...todos, ...commands].join('\n') };
}

describe('sentinels', () => {
  const differing = file('q-differs');
  const agreeing = differing.replaceAll('quorum\n3', 'quorum\n2');
  const hostLost = (text: string, host: string): string => {
    const { layout, model } = audited(text);
    const sentinel = `s${model.topology.sentinels.findIndex(({ ip }) => ip === host) + 1}`;
    return judge(layout, [...layout.serving.keys(), sentinel]).rule;
  };

  test('are not reset while the master is down, and a command names the address of its sentinel', () => {
    const { advice, findings } = audited(file('reset-advice'));
    expect(advice).not.toContain('SENTINEL RESET');
    expect(findings.flatMap(({ mend }) => mend.map(words.where))).toEqual(['s3 (127.7.0.2:31112)']);
  });

  test('each go by their own quorum', () => {
    expect(hostLost(differing, '127.7.0.1')).toBe('noMajority');
    expect(hostLost(differing, '127.7.0.2')).toBe('open');
    const { commands, model } = audited(differing);
    expect(commands).toContain('SENTINEL SET mymaster quorum 2');
    expect(planFix(model).outcome).toBe('complete');
  });

  test('have the highest quorum if no prompt says whose is whose', () => {
    expect(audited(differing.replaceAll(/^127.*> /gm, 'redis> ')).layout.need).toBe(3);
  });

  test.each([
    ['down-after-milliseconds', 'down-after-milliseconds\n2000', 'down-after-milliseconds\n9000'],
    ['master', /ip\n127.7.0.1\nport\n31101\nrunid\n\w+/, 'ip\n127.7.0.9\nport\n31109\nrunid\nabc'],
  ])('that differ in %s are a finding', (what, from, to) => {
    expect(audited(agreeing.replace(from, to)).findings).toContainEqual(expect.objectContaining({ what }));
  });

  test.each([
    ['unaware', 'info sentinel\nsentinel_masters:0\nsentinel_tilt:0'],
    ['unaware', 'sentinel masters\n(empty array)'],
    ['tilt', 'info sentinel\nsentinel_masters:1\nsentinel_tilt:1'],
  ])('do not vote if they are %s: %j', (why, output) => {
    const first = agreeing.slice(0, agreeing.indexOf('127.7.0.2:31112>'));
    const { findings, verdict } = audited(`${first}127.7.0.2:31112> ${output}\n`);
    expect(findings).toContainEqual(
      expect.objectContaining({ why, sentinels: ['127.7.0.2:31112'], left: 2 }),
    );
    expect(verdict).toMatchObject({ type: 'fatal', loss: { of: 'host' } });
  });

  test('that have stopped their hello messages do not vote, which is a guess until their INFO is added', () => {
    const guessed = audited(file('sent-removed'));
    const known = audited(file('sent-removed') + file('sent-removed-others'));
    for (const { verdict } of [guessed, known])
      expect(verdict).toMatchObject({ loss: { of: 'master', ruling: { rule: 'noMajority', have: 1 } } });
    expect(yours.verdict(guessed).line).toContain('guess');
    expect(yours.verdict(known).line).toMatch(/s1 and s2 run, but do not vote\.$/);
  });

  test('are stuck if the master has been down for long, although all seem to vote', () => {
    const text = file('sent-removed-masterdead').replaceAll(/(last-hello-message\n)\d+/g, '$1100');
    const { verdict, commands } = audited(text);
    expect(verdict).toMatchObject({ type: 'downNow', ruling: { rule: 'overdue' } });
    expect(commands).toEqual(['SENTINEL FAILOVER mymaster']);
    expect(audited(text.replace('88396', '900').replaceAll('\n90000', '\n2000')).verdict.type).toBe(
      'failingOver',
    );
  });

  test.each(['s_down,o_down,master', 's_down,master'])(
    'cannot reach a master that runs and is %s',
    (flags) => {
      const { verdict, model, advice } = audited(file('sent-noauth').replace('s_down,o_down,master', flags));
      expect(verdict.type).toBe('unreached');
      expect(model.dead).toEqual([]);
      expect(advice).toContain('auth-pass');
      expect(advice).not.toMatch(/Start|FAILOVER/);
    },
  );
});

test('a node that knows no others gets no verdict', () => {
  const refusal = built(file('empty-node'));
  expect('why' in refusal && yours.noModel(refusal)).toMatch(/knows no other node.*from another node/);
});

test('two masters that --cluster check leaves out are replaced by their replicas', () => {
  const { commands, advice } = audited(file('check-down'));
  expect(commands).toEqual(['DBSIZE', 'INFO replication', 'DBSIZE', 'INFO replication']);
  expect(advice).toContain('Otherwise send CLUSTER FAILOVER TAKEOVER');
  expect(advice).not.toMatch(/FORGET|third master|cluster fix/);
});

test('without their replicas, too, nothing is forgotten or assigned', () => {
  const text = file('check-down').replaceAll(/^S: (?:a9c4|6ed8).*\n.*\n.*\n/gm, '');
  expect(audited(text).advice).not.toMatch(/FORGET|third master|cluster fix/);
});

describe('masters that --cluster check does not reach count as masters', () => {
  const without = (text: string, ids: string): string =>
    text.replaceAll(new RegExp(`^[MS]: (?:${ids}).*\\n.*\\n.*\\n`, 'gm'), '');
  const healthy = file('../pasted/17-cluster-check').replace(/^[^]*?(?=>>>)/, '');
  const refused = (...ends: readonly number[]): string =>
    ends.map((end) => `Could not connect to Redis at 192.0.2.${end}:6379: Connection refused\n`).join('');
  const fewIn = (text: string) => audited(text).findings.filter(({ type }) => type === 'fewMasters');

  test.each([
    ['a master and its replica', refused(13, 16) + without(healthy, '9792|f773')],
    ['the same without a word about them', without(healthy, '9792|f773')],
    ['two masters and a replica', refused(12, 13, 16) + without(healthy, 'c452|9792|f773')],
    ['the same without a word about them', without(healthy, 'c452|9792|f773')],
  ])('%s', (_, text) => {
    expect(fewIn(text)).toEqual([]);
  });

  test('two are still too few', () => {
    const two = without(healthy, 'c452|d2cf|9792').replace('[0-5460] (5461', '[0-8191] (8192');
    expect(fewIn(refused(13) + two)).toMatchObject([{ masters: { length: 2 } }]);
  });
});

test('where a pair lets an empty replica take over, the headline says that data is lost', () => {
  const replica = (end: number, link: string): string =>
    `name 10.5.0.${end}:6379 ip 10.5.0.${end} port 6379 flags slave master-host 10.5.0.11 master-port 6379 slave-priority 100 ${link}`;
  const text = (others: number): string =>
    [
      `name shop ip 10.5.0.11 port 6379 flags master num-slaves 2 num-other-sentinels ${others} quorum 2`,
      replica(12, 'master-link-status ok'),
      replica(13, 'master-link-status err master-link-down-time -1000'),
    ]
      .join(' ')
      .replaceAll(' ', '\n');
  const audit = audited(text(2));
  expect(yours.verdict(audit).title).toBe('If two servers fail at once, all data can be lost');
  expect(yours.verdict(audit).line).toMatch(/^One pair can cause that: .* may be empty/);
  expect(korean.verdict(audit).title).toMatch(/2대.*유실/);
  // With two sentinels, a master and one of them stop it.
  const mixed = yours.verdict(audited(text(1)));
  expect(`${mixed.title} ${mixed.line}`).toMatch(/stop your Redis/);
  expect(`${mixed.title} ${mixed.line}`).toMatch(/all data/);
  expect(mixed.line).not.toMatch(/3 pairs/);
});

test('where only pairs stop a cluster, the headline says that it takes two', () => {
  const { title, line } = yours.verdict(auditOf(sampleNamed('08').model));
  expect(title).toBe('It takes two servers at once to stop your cluster');
  expect(line).toMatch(/^6 pairs do, such as /);
});

test.each(['q-differs', 'sent-removed', 'sent-removed-masterdead', 'sent-noauth', 'check-down'])(
  '%s has the same verdict without names, and Korean words',
  (name) => {
    const audit = audited(file(name));
    const hidden = modelOf(hideNames(audit.model.topology).topology);
    const rules = ({ now, losses }: ReturnType<typeof auditOf>) => [
      now.rule,
      ...losses.map(({ ruling }) => ruling.rule).toSorted(),
    ];
    expect('config' in hidden && rules(auditOf(hidden))).toEqual(rules(audit));
    expect(Object.values(korean.verdict(audit)).flatMap((text: string) => wrongIn(text, 'ko'))).toEqual([]);
  },
);
