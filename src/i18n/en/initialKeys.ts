// Keys of time 0 that are gone, in English.
import type { SummaryOf } from '../texts/story/chapters';
import type { InitialKeysTexts } from '../texts/story/initialKeys';
import { count, number } from './format';
import { lossOf } from './said';
import type { RoleNoun } from './roleNoun';

/** Says how many of a server's keys were deleted: "42 of its 60 keys". */
function shareOfKeys(deleted: number, loaded: number): string {
  if (deleted < loaded) return `${number(deleted)} of its ${number(loaded)} keys`;
  return loaded === 1 ? 'its only key' : `all ${number(loaded)} keys`;
}

const foreignSlots = (roleNoun: RoleNoun, keys: number): string =>
  keys === 1 ? `Another ${roleNoun.master} owns its slot.` : `Other ${roleNoun.masters} own their slots.`;

export const initialKeys = (roleNoun: RoleNoun): InitialKeysTexts => ({
  incomplete: 'Clients are served, but data is missing',
  headline({ keys, writes }) {
    const parts = [
      (keys > 0 || !writes) && count(keys, 'key', 'keys'),
      writes > 0 && count(writes, 'write', 'writes'),
    ];
    return `${parts.filter(Boolean).join(' and ')} ${keys + writes === 1 ? 'is' : 'are'} lost`;
  },
  lost: lossOf,
  deletedAtStart: ({ node, deleted, loaded }) => ({
    headline: `${node} deleted ${shareOfKeys(deleted, loaded)} at startup`,
    line: foreignSlots(roleNoun, deleted),
  }),
  lacks: (master, holder) => `${master} lacks data that ${holder} still has.`,
  stranded: (holder, { slot, owner, keys }) =>
    `${holder} has ${count(keys, 'key', 'keys')} of slot ${slot}, but clients look for ${keys === 1 ? 'it' : 'them'} on ${owner}.`,
  willLose: (master, holder) =>
    `${holder} has data that ${master} lacks, and will lose it by copying ${master}.`,
});

export const keysLost = {
  title({ keys, isFurther }: SummaryOf<'keysLost'>): string {
    const key = `${isFurther ? 'more ' : ''}initial key`;
    return `${count(keys, `${key} is`, `${key}s are`)} lost`;
  },
  line: ({ node }: SummaryOf<'keysLost'>): string => `${node} had the last copy.`,
};

export const loaded = (roleNoun: RoleNoun) => ({
  title: ({ node, keys, deleted }: SummaryOf<'loaded'>): string =>
    deleted
      ? `${node} loads its data and deletes ${shareOfKeys(deleted, keys)}`
      : `${node} has ${count(keys, 'key', 'keys')} again`,
  line: ({ from, deleted }: SummaryOf<'loaded'>): string =>
    deleted
      ? foreignSlots(roleNoun, deleted)
      : `It has read its ${from === 'rdb' ? 'RDB file, which lacks any write since the save' : 'append-only file, which Redis keeps only with appendonly yes'}.`,
});
