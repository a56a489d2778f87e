import { expect, test } from 'vitest';
import type { Instant } from '../../../engine/index.ts';
import { catalogue } from '../../../i18n/en/index.ts';
import { revive } from '../../../runs/timeline/branches.ts';
import { actionText, branchName, firstDifferenceText } from './actionText.ts';

test.each<[string, Parameters<typeof actionText>[1]]>([
  ['Cut n1 off', { type: 'cut', from: ['n1'], to: ['*'], oneWay: false }],
  ['cut n1 | n4', { type: 'cut', from: ['n1'], to: ['n4'], oneWay: false }],
  ['Heal the network', { type: 'heal' }],
  ['Reconnect n1', { type: 'heal', from: ['n1'], to: ['*'] }],
  ['heal n1 | n4', { type: 'heal', from: ['n1'], to: ['n4'] }],
  ['heal n1 n2 | n3', { type: 'heal', from: ['n1', 'n2'], to: ['n3'] }],
  ['Make it a cluster', { type: 'operate', argv: ['make-cluster'] }],
  ['Scale in: remove n3', { type: 'operate', argv: ['scale-in', 'n3'] }],
  ['Give n7 a share of the slots', { type: 'operate', argv: ['scale-out', 'n7'] }],
  ['Start an empty server', { type: 'add' }],
  ['Add sentinels', { type: 'add', sentinels: 3 }],
  ['Change the traffic', { type: 'workload', rate: 30 }],
  [
    'Suspect a node after: 1 s',
    { type: 'command', id: '*', argv: ['CONFIG', 'SET', 'cluster-node-timeout', '1000'] },
  ],
  ['*: CONFIG SET hz 20', { type: 'command', id: '*', argv: ['CONFIG', 'SET', 'hz', '20'] }],
  [
    'n1: CONFIG SET appendfsync no',
    { type: 'command', id: 'n1', argv: ['CONFIG', 'SET', 'appendfsync', 'no'] },
  ],
  ['Stop random faults', { type: 'chaos', rate: 0 }],
])('"%s" says no more than was done', (text, action) => {
  expect(actionText(catalogue, action).replaceAll(/\s/g, ' ')).toBe(text);
});

test.each([
  [['n1', 'n3'], 'Kill n3 at 0:03.0'],
  [['n1', 'n2', 'n3'], 'Kill n3 at 0:04.0'],
  [['n1', 'n2'], 'Kill n1 at 0:02.0'],
])('a branch is named by the first action that differs in more than its time: %s', (ids, name) => {
  const kills = (nodes: readonly string[], from: number) =>
    nodes.map((id, index) => ({
      at: ((from + index) * 1e6) as Instant,
      action: { type: 'kill', id } as const,
    }));
  const base = { name: '', shared: 0, forkedAt: 0 };
  const all = [
    { ...base, id: 1, parent: null, own: kills(['n1', 'n2'], 1) },
    { ...base, id: 2, parent: 1, own: kills(ids, 2) },
  ];
  const tree = revive({ all, current: 2, given: 0 });
  const names = tree.all.map((each) => branchName({ words: catalogue, texts: catalogue.time }, tree, each));
  expect(names[1]).toBe(name);
});

test('the first difference names the branch that has the action', () => {
  const kill = (id: string, at: number) => [{ at: at as Instant, action: { type: 'kill', id } as const }];
  expect(firstDifferenceText(catalogue, kill('n1', 9e6), kill('n2', 4e6))).toBe(
    'First difference at 0:04.0. Only in B: Kill n2',
  );
  expect(firstDifferenceText(catalogue, kill('n1', 4e6), kill('n2', 4e6))).toBe(
    'First difference at 0:04.0. Only in A: Kill n1. Only in B: Kill n2',
  );
});
