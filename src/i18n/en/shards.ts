// Shards, in English.
import { megabytes, perSecond, roughSize } from '../texts/stage/shards.ts';
import type { ShardsTexts } from '../texts/stage/shards.ts';
import { count, length, number, percent } from './format.ts';

const requestNouns = { cache: 'page', orders: 'order' };
const failedShares = {
  some: 'some',
  quarter: 'a quarter of the',
  third: 'a third of the',
  half: 'half of the',
  twoThirds: 'two thirds of the',
  most: 'most',
  all: 'all',
};

export const shards: ShardsTexts = {
  unserved: 'not served',
  slow: 'overloaded',
  wasOverloaded: 'was overloaded',
  noOwner: 'no owner',
  unassigned: 'not all slots are assigned',
  bar: '16,384 hash slots',
  takes: (slot) => [`takes slot ${slot}`, 'takes the slot', 'takes it'],
  gives: (slot) => [`still owns slot ${slot}`, 'still owns it', 'owns it'],
  copies: ['gets a copy first', 'gets a copy'],
  new: 'new',
  more: (keys) => [`+${number(keys)} more`, `+${number(keys)}`],
  load: (us) => [
    ...(us > 0
      ? [`load · up to ${number(perSecond(us))} a second`, `load · max ${number(perSecond(us))}/s`]
      : []),
    'load',
  ],
  memory: (limit, isEvicting) => [
    ...(isEvicting ? [`memory · ${number(megabytes(limit))} MB · evicts keys`] : []),
    `memory · ${number(megabytes(limit))} MB`,
    `${number(megabytes(limit))} MB`,
  ],
  percent,
  answersIn: (us) => [`answers in ${length(us)}`, length(us)],
  noReads: ['gets no reads', 'no reads'],
  waiting: (requests) => [`${number(requests)} waiting`],
  holds: (keys) => `holds ${keys.join(', ')}`,
  lost: (keys) => `has lost ${keys.join(', ')}`,
  oldLimit: 'old limit',
  wereWaiting: (requests) => [`${number(requests)} were waiting`, `was ${number(requests)}`],
  gave: (keys) => [`gave ${count(keys, 'key', 'keys')}`, `gave ${number(keys)}`, `−${number(keys)}`],
  got: (keys) => [`got ${count(keys, 'key', 'keys')}`, `got ${number(keys)}`, `+${number(keys)}`],
  scale(keys, firstKeys) {
    const wordings = [`1 square = ${count(keys, 'key', 'keys')}`, `■ = ${count(keys, 'key', 'keys')}`];
    return keys === firstKeys ? wordings : [`${wordings[0]} (at first ${number(firstKeys)})`, ...wordings];
  },
  byteScale(bytes) {
    const { amount, unit } = roughSize(bytes);
    return [`1 square ≈ ${number(amount)} ${unit}`, `■ ≈ ${number(amount)} ${unit}`];
  },
  moved: (keys) => [`□ ${count(keys, 'key', 'keys')} moved`, `□ ${number(keys)} moved`],
  wasHere: (name) => [`${name} was here`, name],
  modulo: (divisor, keys) => [
    `For comparison: mod ${divisor} would move the ${count(keys, 'hollow key', 'hollow keys')}`,
    `Hollow: mod ${divisor} would move ${count(keys, 'key', 'keys')}`,
    `□ mod ${divisor} would move ${number(keys)}`,
  ],
  evicted: (keys, missRatio) => [
    `${count(keys, 'key', 'keys')} evicted${missRatio > 0 ? ` · ${percent(missRatio)} of reads find nothing` : ''}`,
    `${number(keys)} evicted${missRatio > 0 ? ` · ${percent(missRatio)} misses` : ''}`,
    `${number(keys)} evicted`,
  ],
  down: 'down',
  hidden: (nodes) => `+${count(nodes, 'node', 'nodes')}`,
  users: {
    name: 'users',
    idle: 'no requests',
    served: { cache: ['all pages load'], orders: ['no order has failed', 'none failed'] },
    recovered: (n) => [
      `all pages load again · ${number(n)} had failed`,
      `${count(n, 'page', 'pages')} had failed`,
      `${number(n)} had failed`,
    ],
    turnedAway: (share) => [`${share} of the visitors are turned away`, `${share} turned away`],
    ordersRecovered: ['orders go through again', 'confirmed again'],
    waiting: (job, n) => count(n, `${requestNouns[job]} waits`, `${requestNouns[job]}s wait`),
    failing: (job, share, percentage) => [
      `${failedShares[share]} ${requestNouns[job]}s fail`,
      `${percentage} fail`,
    ],
    failedOf: (job, failed, n) => [
      n === 1
        ? `the last ${requestNouns[job]} failed`
        : `${failed} of the last ${n} ${requestNouns[job]}s failed`,
      `${failed} of ${n} failed`,
    ],
  },
  cache: 'Redis cache',
  database: 'database',
  queries: (rate) => [`${number(rate)} a second`, `${number(rate)}/s`],
  hits: (share) => `${percent(share)} hits`,
  refusesWrites: 'refuses writes',
};
