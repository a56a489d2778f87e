// Keys of time 0 that are gone, in English.
import type { SummaryOf } from '../chapters';
import type { InitialKeysTexts } from '../initialKeys';
import { count } from './format';
import { lossOf } from './said';

export const initialKeys: InitialKeysTexts = {
  incomplete: 'Clients are served, but data is missing',
  headline({ keys, writes }) {
    const parts = [
      (keys > 0 || !writes) && count(keys, 'key', 'keys'),
      writes > 0 && count(writes, 'write', 'writes'),
    ];
    return `${parts.filter(Boolean).join(' and ')} ${keys + writes === 1 ? 'is' : 'are'} lost`;
  },
  lost: lossOf,
  lacks: (master, holder) => `${master} lacks data that ${holder} still has.`,
  stranded: (holder, { slot, owner, keys }) =>
    `${holder} has ${count(keys, 'key', 'keys')} of slot ${slot}, but clients look for ${keys === 1 ? 'it' : 'them'} on ${owner}.`,
  willLose: (master, holder) =>
    `${holder} has data that ${master} lacks, and will lose it by copying ${master}.`,
};

export const keysLost = {
  title({ keys, isFurther }: SummaryOf<'keysLost'>): string {
    const key = `${isFurther ? 'more ' : ''}initial key`;
    return `${count(keys, `${key} is`, `${key}s are`)} lost`;
  },
  line: ({ node }: SummaryOf<'keysLost'>): string => `${node} had the last copy.`,
};
