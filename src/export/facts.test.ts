// What a report says of a world, its findings and its losses.
import { expect, test } from 'vitest';
import { create } from '../engine';
import { isConfigError, parseConfig } from '../engine/config';
import type { Config } from '../engine/config';
import { findings as findingTexts } from '../i18n/en/findings';
import { yours } from '../i18n/en/yours';
import { findingText } from '../i18n/findings';
import { planLosses } from '../analysis/study/planLosses';
import { findingFacts, lossFacts, worldFacts } from './facts';

function world(input: Readonly<Record<string, unknown>>): Config {
  const config = parseConfig(input);
  if (isConfigError(config)) throw new Error(config.field);
  return config;
}

const listed = world({
  'cluster-node-timeout': 15_000,
  parameters: { appendonly: 'yes', requirepass: 'secret' },
  servers: [
    { name: 'a', ip: '10.0.0.1', port: 6379, zone: 'x', slots: [[0, 16_383]] },
    { name: 'b', ip: 'fd00::2', port: 6379, master: 'a', parameters: { 'replica-priority': '0' } },
  ],
});

test('servers have their own addresses, and settings are listed without passwords', () => {
  expect(worldFacts(listed)).toEqual({
    servers: [
      { name: 'a', zone: 'x', role: 'master', master: '', address: '10.0.0.1:6379', slots: '0–16383' },
      { name: 'b', zone: '', role: 'replica', master: 'a', address: '[fd00::2]:6379', slots: '' },
    ],
    settings: [
      ['appendonly', 'yes'],
      ['b: replica-priority', '0'],
    ],
  });
});

test.each([
  { replicas: 2, zones: 3, spares: 1 },
  { deployment: 'sentinel', zones: 2 },
])('the servers of %j are in the zones of the simulation', (input) => {
  const config = world(input);
  const { nodes, sentinels } = create(config, 1).survey();
  expect(worldFacts(config).servers.map(({ name, zone, address }) => ({ name, zone, address }))).toEqual(
    [...nodes, ...sentinels].map(({ name, zone, address }) => ({ name, zone, address })),
  );
});

test('a loss and a finding in words', () => {
  const [row] = planLosses({ config: listed });
  if (!row) throw new Error('nothing can be lost');
  expect(lossFacts(row.loss, { ...row.today, summary: null }, yours)).toEqual({
    end: 'down',
    what: 'Lose zone x',
    happens: 'Down until enough masters return, or until you force a takeover.',
    basis: 'A new master needs 1 vote, and no voter is left.',
  });
  const mend = [{ on: 'a', argv: ['CONFIG', 'SET', 'appendonly', 'yes'] }];
  const finding = { type: 'noPersistence', severity: 'hint', mend } as const;
  const { commands, severity } = findingFacts(finding, findingText(findingTexts, finding), findingTexts);
  expect([severity, ...commands]).toEqual(['hint', 'a  CONFIG SET appendonly yes']);
});
