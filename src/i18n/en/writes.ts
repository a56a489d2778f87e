// English: writes, and what became of them.
import type { WritesTexts } from '../texts/panels/writes.ts';
import { count, number } from './format.ts';

const failures: ReadonlyMap<string, string> = new Map([
  ['timeout', 'no answer came in time'],
  ['unreachable', 'no server could be reached'],
  ['pool', 'no connection became free in time'],
  ['hops', 'it was redirected too often'],
]);

export const writes: WritesTexts = {
  none: 'No write has been acknowledged yet.',
  safe: (n) =>
    n === 1
      ? 'The one acknowledged write has not been lost.'
      : `None of the ${number(n)} acknowledged writes has been lost.`,
  replaced: (n, isMore) =>
    `${isMore ? `${number(n)} more` : `But ${number(n)}`} ${n === 1 ? 'is' : 'are'} not on the master, and ${n === 1 ? 'was' : 'were'} replaced or ${n === 1 ? 'has' : 'have'} expired.`,
  lost: (n) => `${count(n, 'acknowledged write is', 'acknowledged writes are')} lost.`,
  atRisk: (n) =>
    `${count(n, 'acknowledged write is', 'acknowledged writes are')} at risk: as things stand, the master will not have ${n === 1 ? 'it' : 'them'} in the end.`,
  metrics: {
    requests: (n) => (n === 1 ? 'request' : 'requests'),
    acknowledged: 'acknowledged',
    lost: 'lost',
    redirects: (n) => (n === 1 ? 'redirect' : 'redirects'),
  },
  tally: {
    byKey: 'By key',
    byConnection: 'By connection',
    byClient: 'By client',
    others: (n) => count(n, 'other', 'others'),
    eachKey: 'A write to several keys counts for each, so the sum can exceed the total.',
    forgotten: (n) =>
      `These counts and the list leave out ${count(n, 'older lost write', 'older lost writes')}.`,
  },
  places: 'Where they have been applied',
  place: {
    everywhere: 'On the master and all its running replicas',
    someReplicas: 'On the master and some other servers',
    masterOnly: 'On the master only',
    otherMaster: 'On a master that is not in charge of the key',
    elsewhere: 'Not on a running master',
    superseded: 'Not on the master, but replaced or expired anyway',
    lost: 'Lost',
    durable: 'Acknowledged and safe on a disk',
    outdated: 'Overwritten, deleted or expired since',
    othersOutdated: 'Other writes that were overwritten, deleted or expired since',
    failed: 'Never acknowledged',
  },
  superseded:
    'Replaced or expired writes are not on the master. They do not count as lost, because their key was later overwritten or deleted, or has expired. They may still matter: a lock can have had two holders.',
  supersededList: 'Replaced or expired, one by one',
  others: 'Other counts',
  forgotten: (n) =>
    `The list leaves out the oldest writes (${number(n)} so far), except lost ones. Those left out are counted where they were last seen, and not as overwritten, deleted or expired.`,
  since: {
    overwritten: 'Overwritten since',
    gone: 'The key is gone: deleted, expired, evicted or renamed',
    superseded: 'Overwritten, deleted or expired since',
  },
  list: 'One by one',
  shown: (shown, all) => `The last ${shown} of ${all}`,
  more: 'Show more',
  lostOnly: 'Lost only',
  columns: {
    time: 'time',
    key: 'key',
    on: 'now on',
    client: 'client',
    by: 'answered by',
    sentAt: 'sent at',
    durable: 'on disk of',
  },
  nobody: 'none',
  acknowledgedBy: (server) => `Acknowledged by ${server}`,
  acknowledgedWhile: {
    cutOff: (server, successor) => `Acknowledged by ${server} while cut off from ${successor}`,
    replaced: (server, successor) => `Acknowledged by ${server} after ${successor} had become master`,
  },
  lostBecause: (why) => `Lost: ${why}`,
  failed: (why) => `Not acknowledged: ${failures.get(why) ?? `the answer was ${why}`}`,
};
