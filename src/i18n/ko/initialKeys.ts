// Keys of time 0 that are gone, in Korean.
import type { SummaryOf } from '../chapters';
import type { InitialKeysTexts } from '../initialKeys';
import { number } from './format';
import { lossOf } from './said';

export const initialKeys: InitialKeysTexts = {
  incomplete: '서비스는 되지만 일부 데이터가 없습니다',
  headline({ keys, writes }) {
    const parts = [(keys > 0 || !writes) && `키 ${number(keys)}개`, writes > 0 && `쓰기 ${number(writes)}개`];
    return `${parts.filter(Boolean).join(', ')}가 유실됐습니다`;
  },
  lost: lossOf,
  lacks: (master, holder) => `${holder}에 남아 있는 데이터가 ${master}에는 없습니다.`,
  stranded: (holder, { slot, owner, keys }) =>
    `슬롯 ${slot}의 키 ${number(keys)}개가 ${holder}에 있지만, 클라이언트는 ${owner}에서 찾습니다.`,
  willLose: (master, holder) => `${holder}에 남아 있는 데이터는 ${master}의 데이터를 복사하면 유실됩니다.`,
};

export const keysLost = {
  title: ({ keys, isFurther }: SummaryOf<'keysLost'>): string =>
    `초기 키 ${number(keys)}개가 ${isFurther ? '추가로 ' : ''}유실됐습니다`,
  line: ({ node }: SummaryOf<'keysLost'>): string => `마지막까지 ${node}에 남아 있던 키입니다.`,
};
