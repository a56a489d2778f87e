import { expect, test } from 'vitest';
import { catalogue } from '../../../i18n/en';
import { actionText } from './actionText';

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
