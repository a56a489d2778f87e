// The application in Korean: what its users see, what became of its orders, and its settings.
import { josa } from '../formatting/josa.ts';
import type { AppNews, AppSummary, AppTexts, OrderNews, OverloadCause } from '../texts/story/app.ts';
import type { HeadlineText } from '../texts/story/situation.ts';
import { length, number } from './format.ts';
import { whyLost } from './lostWrites.ts';
import type { RoleNoun } from './roleNoun.ts';

const causes: Readonly<Record<OverloadCause, string>> = {
  noReads: 'Redis에서 실패한 읽기가 몰려 데이터베이스가 과부하 상태입니다.',
  noWrites: 'Redis가 쓰기를 받지 않아 캐시를 못 채우고, 데이터베이스는 과부하 상태입니다.',
  empty: '데이터베이스 응답이 너무 늦어 빈 캐시를 다시 채우지 못합니다.',
  misses: '캐시 미스가 너무 많고, 데이터베이스 응답이 늦어 캐시를 채우지 못합니다.',
  backlog: '이제 데이터베이스가 감당할 수 있지만, 밀린 쿼리부터 처리해야 합니다.',
};

const ALL_TOO_LATE = '모든 쿼리가 데이터베이스 대기열에서 너무 오래 기다려 앱이 포기합니다.';

const SAFE_TO_REPEAT = '이런 쓰기는 주문 ID를 써서 다시 보내도 안전하게 만드세요.';

const shares = {
  all: '모든 읽기가',
  half: '읽기의 절반이',
  third: '읽기의 3분의 1이',
  some: '일부 읽기가',
} as const;

function news(of: AppNews, roleNoun: RoleNoun): HeadlineText {
  const isCache = of.job === 'cache';
  const noun = isCache ? '페이지 요청' : '주문';
  switch (of.type) {
    case 'healthy':
      return isCache
        ? {
            headline: '사이트가 정상입니다',
            line: '앱은 Redis를 먼저 읽고, 값이 없으면 데이터베이스를 조회합니다.',
          }
        : {
            headline: '앱이 주문을 받고 있습니다',
            line: of.isCluster
              ? `${roleNoun.master}마다 리스트를 하나씩 두고, 주문을 그중 하나에 추가한 뒤 OK 응답을 기다립니다.`
              : '주문마다 orders:1 리스트에 추가하고 OK 응답을 기다립니다.',
          };
    case 'waiting':
      return { headline: `${noun}이 Redis의 응답을 기다립니다`, line: '' };
    case 'unharmed':
      return { headline: `실패한 ${noun}은 없습니다`, line: '' };
    case 'atLimit':
      return { headline: '앱이 주문을 더 받지 않습니다', line: '시뮬레이션의 한도에 이르렀습니다.' };
    case 'spared':
      return {
        headline: `${of.dead ? `${josa(of.dead, '이/가')} 죽었지만 ` : ''}페이지는 아직 열립니다`,
        line: `${shares[of.share]} 데이터베이스로 ${of.isTooMuch ? '몰려 쿼리가 밀립니다' : '갑니다'}.`,
      };
    case 'failing': {
      if (!isCache) return { headline: `${of.isDown ? '' : '일부 '}주문이 실패합니다`, line: '' };
      const still = of.isDown ? '사이트는 여전히 멈춰 있습니다' : '페이지 요청은 여전히 실패합니다';
      const now = of.isDown ? '사이트가 멈췄습니다' : '페이지 요청이 실패합니다';
      return {
        headline: of.isBack ? `Redis는 복구됐지만 ${still}` : now,
        line:
          of.isDown && of.cause === 'noReads'
            ? ALL_TOO_LATE
            : of.cause
              ? causes[of.cause]
              : '데이터베이스가 과부하 상태입니다.',
      };
    }
    case 'leftBehind':
      return {
        headline: `페일오버는 됐지만 ${isCache && of.isDown ? '사이트가 멈췄습니다' : '앱이 따라가지 않았습니다'}`,
        line: `앱은 ${of.node}의 주소를 계속 ${of.state ? `쓰는데, ${josa(of.node, '은/는')} ${of.state === 'dead' ? '죽어 있습니다' : '이제 레플리카입니다'}` : '씁니다'}.${!isCache && of.isDown ? ' 주문이 실패합니다.' : ''}`,
      };
    case 'oldMaster':
      return {
        headline: `주문이 이전 ${roleNoun.master}로 갑니다`,
        line: `${josa(of.node, '을/를')} 대신하는 ${of.heir}에는 전달되지 않습니다.`,
      };
    case 'recovered': {
      const line = `${of.lasted > 0 ? `${length(of.lasted)} 동안 ` : ''}${noun} ${number(of.failed)}건이 실패했습니다.`;
      if (!of.lowered)
        return { headline: isCache ? '페이지가 다시 열립니다' : '주문이 다시 처리됩니다', line };
      return {
        headline: '방문자를 줄이자 페이지가 다시 열립니다',
        line: `트래픽을 초당 ${number(of.lowered.from)}건에서 ${number(of.lowered.to)}건으로 줄였습니다. ${line}`,
      };
    }
  }
}

function orders({ fate, count, latest, reason }: OrderNews, roleNoun: RoleNoun): HeadlineText {
  const who = count === 1 ? `${latest}번 주문` : `주문 ${number(count)}건`;
  return {
    lost: {
      headline: `${who}이 유실됐습니다`,
      line: reason ? whyLost(roleNoun, [reason]) : 'Redis가 OK로 응답했지만 지금은 어느 서버에도 없습니다.',
    },
    doubled: {
      headline: `${who}이 중복 접수됐습니다`,
      line: 'OK 응답이 도착하지 않아 앱이 다시 보냈습니다.',
    },
    placedAnyway: {
      headline:
        count === 1 ? `${who}은 실패했지만 접수됐습니다` : `실패한 주문 중 ${number(count)}건은 접수됐습니다`,
      line: 'OK 응답은 도착하지 않았지만 Redis에는 저장됐습니다.',
    },
  }[fate];
}

function chapter(event: AppSummary['event'], roleNoun: RoleNoun): HeadlineText {
  if ('fate' in event) {
    const { headline, line } = orders(event, roleNoun);
    return { headline, line: event.fate === 'doubled' ? `${line} ${SAFE_TO_REPEAT}` : line };
  }
  if (event.type === 'atLimit') return news(event, roleNoun);
  // The chapter is dated some seconds after the last failure, so a duration would not match the dates.
  if (event.type === 'recovered') return news({ ...event, lasted: 0 }, roleNoun);
  if (event.type === 'overloaded')
    return {
      headline: '데이터베이스에 과부하가 걸렸습니다',
      line: '제때 처리할 수 있는 것보다 많은 쿼리가 들어옵니다.',
    };
  return event.job === 'cache'
    ? {
        headline: '페이지 요청이 실패하기 시작합니다',
        line: '앱이 데이터베이스 응답을 받지 못해 캐시에 넣을 값도 없습니다.',
      }
    : { headline: '주문이 실패하기 시작합니다', line: '' };
}

export const appChapter = (roleNoun: RoleNoun) => ({
  title: ({ event }: AppSummary) => chapter(event, roleNoun).headline,
  line: ({ event }: AppSummary) => chapter(event, roleNoun).line,
});

export const app = (roleNoun: RoleNoun): AppTexts => ({
  news: (of) => news(of, roleNoun),
  orders: (of) => orders(of, roleNoun),
  changes: (note) =>
    [
      note.app && { none: '앱 없음', cache: '캐시 앱', orders: '주문 앱' }[note.app],
      note.clientTimeout && `클라이언트 타임아웃 ${length(note.clientTimeout)}`,
      note.clientRetry !== undefined && `재시도 ${note.clientRetry ? '켬' : '끔'}`,
      note.clientDiscovery &&
        (note.clientDiscovery === 'fixed' ? '주소 고정' : `새 ${roleNoun.master} 따라가기`),
      note.cacheTtl && `캐시 TTL ${length(note.cacheTtl)}`,
      note.databaseRate && `데이터베이스 초당 쿼리 ${number(note.databaseRate)}개`,
      note.databaseTimeout && `데이터베이스 타임아웃 ${length(note.databaseTimeout)}`,
    ].filter((phrase) => typeof phrase === 'string'),
  counters: {
    pagesFailed: () => '페이지 요청 실패',
    ordersFailed: () => '주문 실패',
    ordersLost: () => '주문 유실',
    ordersDoubled: () => '주문 중복',
    databaseLoad: '데이터베이스 부하',
    unserved: 'Redis 중단',
  },
});
