// English: writes, and what became of them.
import type { WritesTexts } from '../writes';
import { count, number } from './format';

const failures: ReadonlyMap<string, string> = new Map([
  ['timeout', 'no answer came in time'],
  ['unreachable', 'no server could be reached'],
  ['hops', 'it was redirected too often'],
]);

export const writes: WritesTexts = {
  none: 'No write has been acknowledged yet.',
  safe: (n) =>
    n === 1
      ? 'The one acknowledged write is still there.'
      : `All ${number(n)} acknowledged writes are still there.`,
  lost: (n) => `${count(n, 'acknowledged write is', 'acknowledged writes are')} lost.`,
  atRisk: (n) =>
    `${count(n, 'acknowledged write is', 'acknowledged writes are')} at risk: as things stand, the master will not have ${n === 1 ? 'it' : 'them'} in the end.`,
  metrics: {
    requests: 'requests',
    acknowledged: 'acknowledged',
    lost: 'lost',
    redirects: 'redirects',
  },
  places: 'Where they are',
  place: {
    everywhere: 'On the master and all its replicas',
    someReplicas: 'On the master and some replicas',
    masterOnly: 'On the master only',
    elsewhere: 'Not on a running master',
    superseded: 'Overwritten or deleted since',
    lost: 'Lost',
    durable: 'Of these, safe on a disk',
    failed: 'Never acknowledged',
  },
  list: 'One by one',
  shown: (shown, all) => `The last ${shown} of ${all}`,
  lostOnly: 'Lost only',
  save: 'Save as CSV',
  columns: {
    time: 'time',
    key: 'key',
    on: 'in memory of',
    client: 'client',
    by: 'answered by',
    sentAt: 'sent at',
    durable: 'on disk of',
  },
  nobody: 'none',
  failed: (why) => `Not acknowledged: ${failures.get(why) ?? `the answer was ${why}`}`,
};
