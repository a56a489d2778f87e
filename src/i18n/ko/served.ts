// What the page says while it shows the run of `hashslot serve`, and of real programs in any run.
import type { ServedTexts } from '../texts/panels/served.ts';
import { number } from './format.ts';

export const served: ServedTexts = {
  mark: { live: '실시간', behind: '지연 중', goLive: '실시간으로', ended: '실행 끝', tooLong: '중단됨' },
  catchingUp: {
    headline: '서버를 따라잡는 중',
    ofCopy: '실행을 다시 계산하는 중',
    ofComparison: '비교를 여는 중',
    reading: (percent) => `먼저 파일을 읽는 중입니다(${percent} %). 화면은 아직 이전 실행입니다.`,
    line: (at, now) => `${now} 중 ${at}까지 계산했습니다. 화면은 아직 지난 시점입니다.`,
  },
  over: {
    ended: '서버가 종료됐습니다. 지난 기록은 계속 보고 공유할 수 있습니다.',
    missed: '서버가 종료됐습니다. 다른 화면으로 이동하기 전까지의 기록만 있고, 그 뒤의 명령은 빠져 있습니다.',
    tooLong:
      '세션이 너무 길거나 16 MiB가 넘는 명령이 있어 더 이상 표시할 수 없습니다. 서버는 계속 실행 중입니다. 다시 보려면 hashslot serve를 재시작하세요.',
    absent: '이 주소에서 실행 중인 서버가 없습니다. hashslot serve를 실행하고 출력된 주소를 여세요.',
  },
  notSent: {
    past: '지난 시점을 보고 있어 서버에 보내지 않았습니다.',
    behind: '이 탭이 서버를 따라잡는 중이어서 보내지 않았습니다.',
    over: '서버와 연결이 끊어져 보내지 않았습니다.',
  },
  repointed: (master) =>
    `이제 ${master} 기준으로 서비스 상태를 측정합니다. 프로그램의 접속 주소는 바뀌지 않으므로 직접 변경하세요.`,
  programs: {
    heading: '연결된 프로그램',
    waiting: '아직 연결한 프로그램이 없습니다.',
    unnamed: '이름 없음',
    connections: (n) => (n === 0 ? '연결 끊김' : `연결 ${number(n)}개`),
    counts: (commands, redirects, errors) =>
      [
        `명령 ${number(commands)}개`,
        ...(redirects > 0 ? [`리다이렉트 ${number(redirects)}회`] : []),
        ...(errors > 0 ? [`오류 ${number(errors)}건`] : []),
      ].join(' · '),
    more: (n) => `외 ${number(n)}개`,
    stalled: (n, servers) =>
      `연결 ${number(n)}개가 아직 ${servers.length > 1 ? `서버 ${servers.length}대` : servers.join('')}의 응답을 기다립니다.`,
    refused: (n, replicas) =>
      `연결 ${number(n)}개가 쓰기를 거부하는 ${replicas.length > 1 ? `레플리카 ${replicas.length}대` : replicas.join('')}에 아직 연결돼 있습니다.`,
    errorReplies: '오류 응답',
    errorReply: '오류 응답',
  },
  share: {
    copy: '사본을 공유하며 서버는 계속 실행됩니다.',
    data: '실행 기록에는 보낸 명령이 데이터까지 그대로 들어 있습니다.',
    names: '서버의 이름과 주소도 들어 있습니다.',
    waiting: (at, now) => `이 탭이 서버를 따라잡으면 사본을 만듭니다. ${now} 중 ${at}까지 계산했습니다.`,
    earlier: (at, now) =>
      `이 사본은 ${at} 시점이지만 서버는 ${now}까지 진행했습니다. 그 사이의 명령은 빠져 있을 수 있습니다.`,
    present: '최신 상태 공유',
    link: '이 링크는 hashslot serve가 실행 중일 때 이 컴퓨터에서만 열립니다. 파일은 어느 Hashslot 페이지에서나 열 수 있습니다.',
    tooLarge: '파일이 너무 커서 페이지에서는 열 수 없습니다. hashslot run으로 재생하세요.',
  },
};
