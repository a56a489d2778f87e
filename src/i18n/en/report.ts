// English: the report about a deployment.
import type { ReportTexts } from '../report';
import { findings } from './findings';
import { yours } from './yours';

export const report: ReportTexts = {
  language: 'en',
  findings: findings.heading,
  noFindings: findings.none,
  severities: findings.severities,
  cost: findings.cost,
  rule: findings.rule,
  todo: findings.todo,

  losses: 'What each loss would do',
  loss: 'Loss',
  result: 'Result',
  happens: 'What happens',
  basis: 'How we know',
  ends: yours.ends,

  servers: 'Servers',
  zone: 'Zone',
  server: 'Server',
  role: 'Role',
  master: 'master',
  replicaOf: (master) => `replica of ${master}`,
  sentinel: 'sentinel',
  address: 'Address',
  slots: 'Slots',

  settings: 'Settings',
  noSettings: 'All settings have their defaults.',
  setting: 'Setting',
  value: 'Value',

  repeat: 'Run it again',
  version: 'Version',
  seeds: 'Seeds',
};
