import { expect, test } from 'vitest';
import type { Instant } from '../../../engine';
import { catalogue } from '../../../i18n/en';
import { revive } from '../../../runs/timeline/branches';
import { actionText, branchName } from './actionText';

test.each<[string, Parameters<typeof actionText>[1]]>([
  ['Cut n1 off', { type: 'cut', from: ['n1'], to: ['*'], oneWay: false }],
  ['cut n1 | n4', { type: 'cut', from: ['n1'], to: ['n4'], oneWay: false }],
  ['Heal the network', { type: 'heal' }],
  ['Reconnect n1', { type: 'heal', from: ['n1'], to: ['*'] }],
  ['heal n1 | n4', { type: 'heal', from: ['n1'], to: ['n4'] }],
  ['heal n1 n2 | n3', { type: 'heal', from: ['n1', 'n2'], to: ['n3'] }],
])('"%s" says no more than was done', (text, action) => {
  expect(actionText(catalogue, action)).toBe(text);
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
