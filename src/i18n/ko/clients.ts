// Clients in the picture, in Korean.
import type { ClientTexts } from '../texts/stage/clients.ts';

export const clients: ClientTexts = {
  cli: 'redis-cli',
  app: '내 앱',
  unnamed: '클라이언트',
  from: (reply, server) => `${server}의 응답 ${reply}`,
  gets: (message) => `${message} 수신`,
  holdsLock: '락 보유 중',
  lostLock: (client) => `유실됨, ${client} 쪽에서는 모름`,
  table: '슬롯 테이블',
  stale: (server) => `${server}: 이전 값`,
  streams: { reads: '읽기', writes: '쓰기', both: '읽기, 쓰기' },
};
