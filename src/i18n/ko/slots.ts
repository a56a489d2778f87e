// Korean: what is said around the slot map.
import type { SlotTexts } from '../slots';

export const slots: SlotTexts = {
  map: '슬롯 맵',
  summary: (all, masters, open) =>
    `마스터 ${masters}대의 슬롯 ${all}개, ${open === 0 ? '이동 미완료 슬롯 없음' : `이동 미완료 ${open}개`}. 아래 표와 같은 내용입니다.`,
  hint: '같은 색 슬롯을 드래그해 고른 뒤 다른 색으로 끌어 옮기세요.',
  slot: (slot, owner, keys) =>
    `슬롯 ${slot} · ${owner}${keys === null ? '' : keys === '0' ? ' · 키 없음' : ` · 키 ${keys}개`}`,
  dead: (owner) => `${owner}(종료됨)`,
  claims: (master, own) => `${master}의 자체 슬롯 테이블 기준 담당 슬롯: ${own}`,
  nobody: '담당 노드 없음',
  key: '키가 속한 슬롯',
  keyHelp: 'user:{7}:name',
  hashed: '이 부분만 해시됩니다',
  lives: (slot, owner) => `슬롯 ${slot}, ${owner ?? '담당 노드 없음'}`,
  heldBy: (names) => `메모리에 있는 노드: ${names}`,
  heldByNobody: '지금은 이 키가 저장된 서버가 없습니다.',
  legend: '진할수록 키가 많은 슬롯, 빗금은 이동이 끝나지 않은 슬롯입니다.',
  table: '담당 노드별 슬롯',
  columns: { owner: '노드', slots: '슬롯', count: '개수', keys: '키' },
  open: (slot, from, to) => `슬롯 ${slot} 이동 미완료: ${from} → ${to}`,
  reshard: '슬롯 옮기기',
  from: '보내는 노드',
  to: '받는 노드',
  count: '개수',
  move: '옮기기',
  atomically: '두 서버가 지원하면 원자적으로 이동(링에서 드래그할 때도 적용)',
  cancel: (from, to) => `${from} → ${to} 마이그레이션 취소`,
  moving: (count, from, to) => `슬롯 ${count}개: ${from} → ${to}`,
  chosen: (count, from) =>
    `${from}의 슬롯 ${count}개를 골랐습니다. 다른 색으로 끌거나 아래에서 받는 노드를 고르세요.`,
  lowest: 'redis-cli --cluster reshard처럼 번호가 낮은 슬롯부터 옮깁니다.',
  wrongCount: (most) => `1부터 ${most}까지의 정수`,
  sent: '명령:',
  sentEach: (range, from) => `${range} 중 ${from}의 슬롯마다 보내는 명령:`,
  which: '또는 슬롯 범위',
  whichHelp: '100-690',
  named: (from) =>
    `입력한 범위에서 ${from}의 슬롯만 옮깁니다. redis-cli에는 개수만 지정할 수 있어 명령을 하나씩 보냅니다.`,
  wrongRange: (owned) => `${owned} 안의 슬롯 또는 범위`,
};
