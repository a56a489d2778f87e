// Korean: writes, and what became of them.
import { josa } from '../formatting/josa.ts';
import type { WritesTexts } from '../texts/panels/writes.ts';
import { number } from './format.ts';

const failures: ReadonlyMap<string, string> = new Map([
  ['timeout', '시간 안에 응답 없음'],
  ['unreachable', '연결되는 서버 없음'],
  ['pool', '커넥션 풀 대기 시간 초과'],
  ['hops', '리다이렉트 횟수 초과'],
]);

export const writes: WritesTexts = {
  none: '아직 OK를 받은 쓰기가 없습니다.',
  safe: (n) => `OK를 받은 쓰기 ${number(n)}개 중 유실된 것은 없습니다.`,
  replaced: (n, isMore) =>
    `${isMore ? '그 밖에' : '다만'} ${number(n)}개는 마스터에 없는 채로 대체되거나 만료됐습니다.`,
  lost: (n) => `OK를 받고도 유실된 쓰기가 ${number(n)}개 있습니다.`,
  atRisk: (n) => `OK를 받은 쓰기 ${number(n)}개가 유실될 수 있습니다.`,
  metrics: {
    requests: () => '요청',
    acknowledged: 'OK 받은 쓰기',
    lost: '유실된 쓰기',
    redirects: () => '리다이렉트',
  },
  tally: {
    byKey: '키별',
    byConnection: '연결별',
    byClient: '클라이언트별',
    others: (n) => `그 외 ${number(n)}개`,
    eachKey: '여러 키를 바꾼 쓰기는 키마다 세므로 합계가 전체보다 클 수 있습니다.',
    forgotten: (n) => `유실된 쓰기 중 오래된 ${number(n)}개는 이 집계와 목록에 없습니다.`,
  },
  places: '쓰기가 반영된 곳',
  place: {
    everywhere: '마스터와 실행 중인 모든 레플리카',
    someReplicas: '마스터와 다른 서버 일부',
    masterOnly: '마스터에만',
    otherMaster: '키를 담당하지 않는 마스터',
    elsewhere: '실행 중인 마스터에 없음',
    superseded: '마스터에 없지만 이미 대체·만료됨',
    lost: '유실',
    durable: 'OK를 받았고 디스크에서 복구 가능',
    outdated: '이후 덮어쓰기·삭제·만료됨',
    othersOutdated: '그 밖에 이후 덮어쓰기·삭제·만료된 쓰기',
    failed: 'OK를 받지 못함',
  },
  superseded:
    '대체·만료된 쓰기는 마스터에 없지만, 나중에 그 키를 덮어썼거나 키가 삭제·만료됐기 때문에 유실로 세지 않습니다. 그래도 문제가 됐을 수 있습니다. 락을 잡은 쓰기였다면 새 마스터가 같은 락을 다른 클라이언트에도 줬을 수 있습니다.',
  supersededList: '대체·만료된 쓰기 목록',
  others: '기타 집계',
  forgotten: (n) =>
    `가장 오래된 쓰기 ${number(n)}개는 유실된 것만 목록에 남습니다. 나머지는 마지막으로 확인한 위치로 집계하며, 덮어쓰기·삭제·만료 수에는 넣지 않습니다.`,
  since: {
    overwritten: '이후 덮어씀',
    gone: '키 없음: 삭제, 만료, 축출 또는 이름 변경',
    superseded: '이후 덮어쓰기·삭제·만료됨',
  },
  list: '쓰기 목록',
  shown: (shown, all) => `전체 ${all}개 중 최근 ${shown}개`,
  more: '더 보기',
  lostOnly: '유실된 쓰기만',
  columns: {
    time: '시각',
    key: '키',
    on: '지금 있는 노드',
    client: '클라이언트',
    by: '응답한 노드',
    sentAt: '보낸 시각',
    durable: '디스크',
  },
  nobody: '없음',
  acknowledgedBy: (server) => `${server}에서 OK 응답`,
  acknowledgedWhile: {
    cutOff: (server, successor) => `${josa(successor, '과/와')} 단절된 ${server}에서 OK 응답`,
    replaced: (server, successor) => `${successor} 승격 후에 ${server}에서 OK 응답`,
  },
  lostBecause: (why) => `유실: ${why}`,
  failed: (why) => `OK를 받지 못함: ${failures.get(why) ?? `${why} 오류`}`,
};
