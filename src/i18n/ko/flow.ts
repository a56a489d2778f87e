// Flow, in Korean.
import type { FlowTexts } from '../flow';
import { number } from './format';

export const flow: FlowTexts = {
  clients: '클라이언트',
  cut: (oneWay) => (oneWay ? '네트워크 단방향 단절' : '네트워크 단절'),
  scale: (writes) => (writes === 1 ? '한 칸에 쓰기 1개' : `한 칸에 쓰기 최대 ${number(writes)}개`),
  inMemory: '메모리',
  promoted: ['승격 후 받은 쓰기', '승격 후'],
  strip: (server, isDisk) => (isDisk ? `${server} 디스크에 있는 쓰기` : `${server}에 있는 쓰기`),
  bundle: (writes, keys, isOpen) =>
    [
      ...(keys > 0 ? [`초기 키 ${number(keys)}개`] : []),
      ...(writes > 0 ? [`쓰기 ${number(writes)}개${isOpen ? ' 이상' : ''}`] : []),
    ].join(', '),
  states: {
    copied: '다른 곳에도 있음',
    'only-here': '여기에만 있음',
    'at-risk': '유실 위험',
    lost: '유실',
    missing: '여기에는 없음',
  },
  watches: (master) => `${master} 감시 중`,
  lostPlace: (place) => `${place} 장애`,
  outside: '클러스터 밖',
  noClients: ['클라이언트', '없음'],
  others: (others, areMasters) => `다른 ${areMasters ? '마스터' : '서버'} ${number(others)}대`,
  shown: (shown) => `${number(shown)}대만 표시`,
};
