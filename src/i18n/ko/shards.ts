// Shards, in Korean.
import { megabytes, perSecond, roughSize } from '../texts/stage/shards.ts';
import type { ShardsTexts } from '../texts/stage/shards.ts';
import { length, number, percent } from './format.ts';

const requestNouns = { cache: '페이지 요청', orders: '주문' };
const failedShares = {
  some: '일부',
  quarter: '4분의 1',
  third: '3분의 1',
  half: '절반',
  twoThirds: '3분의 2',
  most: '대부분',
  all: '모두',
};

export const shards: ShardsTexts = {
  unserved: '슬롯 사용 불가',
  slow: '과부하',
  wasOverloaded: '앞서 과부하 발생',
  noOwner: '미할당',
  unassigned: '할당되지 않은 슬롯이 있음',
  bar: '해시 슬롯 16,384개',
  takes: (slot) => [`슬롯 ${slot} 받는 중`, '슬롯 받는 중', '받는 중'],
  gives: (slot) => [`아직 슬롯 ${slot} 담당`, '아직 담당'],
  copies: ['먼저 복사하는 중', '복사 중'],
  new: '신규',
  more: (keys) => [`외 ${number(keys)}개`, `+${number(keys)}`],
  load: (us) => [...(us > 0 ? [`부하 · 초당 최대 ${number(perSecond(us))}개`] : []), '부하'],
  memory: (limit, isEvicting) => [
    ...(isEvicting ? [`메모리 · ${number(megabytes(limit))} MB · 키 축출 중`] : []),
    `메모리 · ${number(megabytes(limit))} MB`,
    `${number(megabytes(limit))} MB`,
  ],
  percent,
  answersIn: (us) => [`응답 시간 ${length(us)}`, `응답 ${length(us)}`, length(us)],
  noReads: ['읽기 요청 없음', '읽기 없음'],
  waiting: (requests) => [`${number(requests)}개 대기`],
  holds: (keys) => `저장된 키 ${keys.join(', ')}`,
  lost: (keys) => `유실된 키 ${keys.join(', ')}`,
  oldLimit: '이전 한도',
  wereWaiting: (requests) => [`대기하던 요청 ${number(requests)}개 해소`, `이전 대기 ${number(requests)}개`],
  gave: (keys) => [`키 ${number(keys)}개 넘김`, `키 −${number(keys)}`, `−${number(keys)}`],
  got: (keys) => [`키 ${number(keys)}개 받음`, `키 +${number(keys)}`, `+${number(keys)}`],
  scale(keys, firstKeys) {
    const wordings = [`한 칸 = 키 ${number(keys)}개`];
    return keys === firstKeys ? wordings : [`${wordings[0]}(처음에는 ${number(firstKeys)}개)`, ...wordings];
  },
  byteScale(bytes) {
    const { amount, unit } = roughSize(bytes);
    return [`한 칸 ≈ ${number(amount)} ${unit}`];
  },
  moved: (keys) => [`□ 옮겨 간 키 ${number(keys)}개`, `□ ${number(keys)}개 이동`],
  wasHere: (name) => [`${name}의 이전 자리`, name],
  modulo: (divisor, keys) => [
    `비교: mod ${divisor} 방식이라면 빈 칸의 키 ${number(keys)}개 이동`,
    `□ mod ${divisor} 사용 시 ${number(keys)}개 이동`,
  ],
  evicted: (keys, missRatio) => [
    `축출된 키 ${number(keys)}개${missRatio > 0 ? ` · 캐시 미스 ${percent(missRatio)}` : ''}`,
    `축출 ${number(keys)}개${missRatio > 0 ? ` · 미스 ${percent(missRatio)}` : ''}`,
    `축출 ${number(keys)}개`,
  ],
  down: '장애',
  hidden: (nodes) => `노드 ${number(nodes)}대 생략`,
  users: {
    name: '사용자',
    idle: '요청 없음',
    served: { cache: ['페이지 요청 모두 성공', '모두 성공'], orders: ['실패한 주문 없음', '실패 없음'] },
    recovered: (n) => [`지금은 모두 성공 · 앞서 페이지 요청 ${number(n)}건 실패`, `앞서 ${number(n)}건 실패`],
    turnedAway: (share) => [`방문자의 ${share} 받지 않음`, `${share} 받지 않음`],
    ordersRecovered: ['주문 접수 재개'],
    waiting: (job, n) => `${requestNouns[job]} ${number(n)}건 대기`,
    failing: (job, share, percentage) => [
      `${requestNouns[job]} ${failedShares[share]} 실패`,
      `${percentage} 실패`,
    ],
    failedOf: (job, failed, n) => [
      `최근 ${requestNouns[job]} ${n === 1 ? '' : `${n}건 중 `}${failed}건 실패`,
      `${n}건 중 ${failed}건 실패`,
    ],
  },
  cache: 'Redis 캐시',
  database: '데이터베이스',
  queries: (rate) => [`초당 ${number(rate)}건`, `${number(rate)}/초`],
  hits: (share) => `히트율 ${percent(share)}`,
  refusesWrites: '쓰기 거부',
};
