// The first sentence about a node says what matters most.
import { expect, test } from 'vitest';
import type { ServerView } from '../../store';
import { summaryOf } from './summary';
import { loadCatalogue } from '../../../i18n';

const usual = {
  process: 'up',
  role: 'master',
  master: null,
  shard: 0,
  slots: [],
  knows: 6,
  linkUp: true,
  copying: null,
  election: null,
  cutOff: false,
  refusesWrites: false,
} as const;
const node = (change: object): ServerView => ({ ...usual, name: 'n1', ...change }) as unknown as ServerView;

const n4 = node({ name: 'n4', role: 'replica', master: 'n1' });
const election = { phase: 'waitingVotes', votes: 1, needed: 2 };
const [range] = [[[0, 5460]]];

test.each([
  [node({ slots: range }), [], 'n1 serves slots 0–5460'],
  [n4, [], 'n4 follows n1'],
  [node({ ...n4, linkUp: false }), [], 'n4 has lost its master n1'],
  [node({ ...n4, election }), [], 'n4 asks for votes: it has 1 of 2'],
  [node({ process: 'dead', slots: range }), [n4], 'n1 is dead: slots 0–5460 are not served'],
  [node({ process: 'dead' }), [node({ name: 'n4', slots: range })], 'n1 is dead, and n4 has taken its place'],
  [node({ process: 'frozen', slots: range }), [], 'n1 is frozen: it answers nothing'],
  [node({ cutOff: true, slots: range }), [], 'n1 is cut off from others'],
  [node({ knows: 1 }), [], 'n1 knows no other node'],
])('%#', async (about, others, sentence) => {
  const { says } = (await loadCatalogue('en')).details;
  expect(says.node(summaryOf(about, [about, ...others], true))).toBe(sentence);
});

test.each([
  [node({ slots: [[0, 16_383]] }), 'n1 is the master'],
  [node({ process: 'dead', slots: [[0, 16_383]] }), 'n1 is dead'],
  [node({ ...n4, chosen: true }), 'n4 is chosen to take over'],
])('outside a cluster nobody speaks of slots or votes: %#', async (about, sentence) => {
  const { says } = (await loadCatalogue('en')).details;
  expect(says.node(summaryOf(about, [about], false))).toBe(sentence);
});
