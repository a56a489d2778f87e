// Shards, in English.
import type { ShardsTexts } from '../shards';
import { count, number } from './format';

export const shards: ShardsTexts = {
  unserved: 'not served',
  noOwner: 'no owner',
  pin(hashed, slot, owner) {
    const found = `slot ${slot}${owner === null ? '' : ` → ${owner}`}`;
    return [`CRC16(${hashed}) mod 16384 = ${found}`, `CRC16 → ${found}`, found, `slot ${slot}`, `${slot}`];
  },
  bar: '16,384 hash slots',
  takes: (slot) => [`takes slot ${slot}`, 'takes the slot', 'takes it'],
  gives: (slot) => [`still owns slot ${slot}`, 'still owns it', 'owns it'],
  copies: ['gets a copy first', 'gets a copy'],
  more: (keys) => [`+${number(keys)} more`, `+${number(keys)}`],
  holds: (keys) => `holds ${keys.join(', ')}`,
  down: 'down',
  hidden: (nodes) => `+${count(nodes, 'node', 'nodes')}`,
};
