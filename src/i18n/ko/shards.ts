// Shards, in Korean.
import type { ShardsTexts } from '../shards';
import { number } from './format';

export const shards: ShardsTexts = {
  unserved: '서비스 중단',
  noOwner: '미할당',
  pin(hashed, slot, owner) {
    const found = `슬롯 ${slot}${owner === null ? '' : ` → ${owner}`}`;
    return [`CRC16(${hashed}) mod 16384 = ${found}`, `CRC16 → ${found}`, found, `슬롯 ${slot}`, `${slot}`];
  },
  bar: '해시 슬롯 16,384개',
  takes: (slot) => [`슬롯 ${slot} 받는 중`, '슬롯 받는 중', '받는 중'],
  gives: (slot) => [`아직 슬롯 ${slot} 담당`, '아직 담당'],
  copies: ['먼저 복사하는 중', '복사 중'],
  more: (keys) => [`외 ${number(keys)}개`, `+${number(keys)}`],
  holds: (keys) => `저장된 키 ${keys.join(', ')}`,
  down: '장애',
  hidden: (nodes) => `노드 ${number(nodes)}대 생략`,
};
