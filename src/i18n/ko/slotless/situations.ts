// What is going on in a world without slots, in Korean: a short sentence, and a quieter line below it.
import type { SlotlessSituationTexts, Keeps } from '../../slotless';
import { josa } from '../../josa';
import { number } from '../format';
import {
  atRisk,
  costOf,
  isAway,
  lineIsCut,
  lossOf,
  repeatedCopy,
  names,
  replicaIsAway,
  waiting,
} from '../said';

const keeping: Readonly<Record<Keeps, string>> = {
  nothing: '디스크에 저장하지 않아, 비정상 종료되면 모든 데이터가 유실됩니다.',
  rdb: '비정상 종료되면 마지막 RDB 저장 이후의 쓰기가 유실됩니다.',
  aof: '비정상 종료돼도 모든 쓰기가 AOF에 남습니다. 전원이 끊기면 마지막 1초의 쓰기가 유실될 수 있습니다.',
  aofAlways: '비정상 종료돼도 모든 쓰기가 AOF에 남습니다.',
};

const STEADY = '마스터는 계속 동작했습니다.';

/** By Redis's name of the step. */
const steps = (state: string, replica: string): string => {
  switch (state) {
    case 'select_slave':
      return '승격할 레플리카를 고릅니다.';
    case 'send_slaveof_noone':
    case 'wait_promotion':
      return `${josa(replica, '을/를')} 마스터로 승격합니다.`;
    case 'reconf_slaves':
      return `${josa(replica, '이/가')} 마스터가 됐습니다. 나머지 레플리카를 연결합니다.`;
    default:
      return `${josa(replica, '이/가')} 마스터가 됐습니다. 다른 센티널에 알립니다.`;
  }
};

const hopes = (timeout: number | null) => ({
  restart: '대신할 서버가 없어, 재시작할 때까지 클라이언트가 기다립니다.',
  hand: '레플리카는 스스로 승격하지 않습니다. REPLICAOF NO ONE 명령으로 승격합니다.',
  sentinels: `센티널이 아직 감지하지 못했습니다. ${timeout === null ? '응답이 계속' : `${waiting(timeout)} 넘게 응답이`} 없으면 다운으로 판단합니다.`,
});

export const situations: SlotlessSituationTexts = {
  alone: ({ node, keeps }) => ({
    headline: `${josa(node, '이/가')} 모든 키를 맡습니다`,
    line: keeps ? keeping[keeps] : '서버가 멈추면 클라이언트는 기다려야 합니다.',
  }),
  copied: ({ node, replicas, chained }) =>
    replicas === 0
      ? { headline: `${node}에 레플리카가 없습니다`, line: '서버가 멈추면 클라이언트는 기다려야 합니다.' }
      : {
          headline: `레플리카 ${number(replicas)}대가 마스터 ${josa(node, '을/를')} 복제합니다`,
          line:
            chained > 0
              ? `그중 ${number(chained)}대는 ${node} 대신 다른 레플리카에서 복제합니다.`
              : `메모리를 ${number(replicas + 1)}배로 씁니다. ${josa(node, '이/가')} 종료되면 레플리카를 직접 승격해야 합니다.`,
        },
  watched: ({ node, sentinels, need }) => ({
    headline: `센티널 ${number(sentinels)}대가 마스터 ${josa(node, '을/를')} 감시합니다`,
    line: `${josa(node, '이/가')} 종료되면 ${sentinels === 1 ? '레플리카를 승격합니다' : `센티널 ${number(need)}대가 동의해야 레플리카가 승격됩니다`}.`,
  }),
  silent: ({ node, away, hope, timeout, atRisk: open }) => ({
    headline: isAway([node], away),
    line: open > 0 ? `아직 쓰기를 받고 있습니다. ${atRisk(open)}` : hopes(timeout)[hope],
  }),
  starting: ({ node }) => ({
    headline: `${josa(node, '이/가')} 재시작됐습니다`,
    line: '디스크에 저장된 데이터만 남아 있습니다.',
  }),
  returning: ({ node, master }) => ({
    headline: `${josa(node, '이/가')} 복귀했습니다`,
    line: `아직 자신을 마스터로 인식합니다. 곧 센티널이 ${master}의 레플리카로 바꿉니다.`,
  }),
  back: ({ node, from, keys, ...cost }) => ({
    headline:
      keys > 0
        ? `${josa(node, '이/가')} 키 ${number(keys)}개를 복구했습니다`
        : `${josa(node, '이/가')} 데이터 없이 시작됐습니다`,
    line: `${keys > 0 ? `${from === 'rdb' ? 'RDB 파일' : 'AOF'}에서 읽었습니다.` : '디스크에 저장된 데이터가 없습니다.'} ${lossOf(cost)}`.trim(),
  }),
  stale: ({ nodes, seen }) =>
    seen
      ? {
          headline: `클라이언트가 ${names(nodes)}에서 오래된 값을 읽었습니다`,
          line: `${josa(names(nodes), '이/가')} 아직 최신 쓰기를 복제하지 못했습니다.`,
        }
      : {
          headline: `${josa(names(nodes, '레플리카'), '이/가')} 마스터보다 뒤처져 있습니다`,
          line: '여기서 읽으면 오래된 값(stale read)이 나올 수 있습니다.',
        },
  copying: ({ node, master }) => ({
    headline: `${josa(node, '이/가')} ${master}의 데이터를 모두 복사하고 있습니다`,
    line: '복사가 끝나면 이후의 쓰기를 이어서 복제합니다.',
  }),
  replicaAway: ({ nodes, away, master, alone, behind }) => ({
    headline: replicaIsAway(nodes, away),
    line:
      behind.length > 0
        ? `${josa(names(behind, '레플리카'), '이/가')} 새 쓰기를 받지 못합니다.`
        : `서비스 영향은 없지만, ${master}${alone ? '에 남은 레플리카가 없습니다' : '의 레플리카가 줄었습니다'}.`,
  }),
  refusing: ({ nodes }) => ({
    headline: `${josa(names(nodes), '이/가')} 쓰기를 거부합니다`,
    line: '연결된 레플리카가 min-replicas-to-write 설정보다 적습니다.',
  }),
  twoMasters: ({ nodes, refusing, atRisk: open }) => ({
    headline: `${josa(names(nodes), '이/가')} 동시에 마스터로 동작합니다`,
    line:
      open === 0 && refusing.length > 0
        ? `${josa(names(refusing), '은/는')} 연결된 레플리카가 적어 쓰기를 거부합니다.`
        : `결국 한쪽의 쓰기만 남습니다. ${open > 0 ? atRisk(open) : ''}`.trim(),
  }),
  byHand: ({ node, others, ...cost }) => ({
    headline: `${josa(node, '이/가')} 새 마스터가 됐습니다`,
    line:
      others.length > 0
        ? `${josa(names(others, '레플리카'), '은/는')} 아직 연결되지 않았습니다. REPLICAOF 명령으로 연결합니다.`
        : costOf(cost, STEADY),
  }),
  sdown: ({ node, have, need }) => ({
    headline: `${josa(node, '이/가')} 센티널에 응답하지 않습니다`,
    line: `센티널 ${number(have)}대가 다운으로 판단했습니다. ${have < need ? `${number(need)}대가 동의해야 합니다.` : '서로 확인하면 다운으로 확정됩니다.'}`,
  }),
  odown: ({ node }) => ({
    headline: `센티널이 ${node} 다운에 합의했습니다`,
    line: '곧 센티널 1대가 페일오버 리더 투표를 요청합니다.',
  }),
  tooFew: ({ node, have, need }) => ({
    headline: `${node} 페일오버가 불가능합니다`,
    line: `센티널 ${number(need)}대가 필요한데, 동작하는 센티널${have === 0 ? '이 없습니다' : `은 ${number(have)}대뿐입니다`}.`,
  }),
  noReplica: ({ node }) => ({
    headline: `${josa(node, '을/를')} 대신할 레플리카가 없습니다`,
    line: '복구될 때까지 클라이언트가 기다립니다.',
  }),
  leader: ({ node, sentinel, have, need }) => ({
    headline: `센티널이 ${node} 다운에 합의했습니다`,
    line:
      have < need
        ? `${josa(sentinel, '이/가')} 페일오버 리더가 되려면 ${number(need)}표가 필요합니다. 지금은 ${number(have)}표입니다.`
        : `${josa(sentinel, '이/가')} 필요한 표를 모두 얻었습니다.`,
  }),
  leads: ({ sentinel, state, promoted }) => ({
    headline: `${josa(sentinel, '이/가')} 페일오버를 진행합니다`,
    line: steps(state, promoted ?? '레플리카'),
  }),
  switched: ({ node, ...cost }) => ({
    headline: `${josa(node, '이/가')} 새 마스터가 됐습니다`,
    line: costOf(cost, STEADY),
  }),
  sentinelAway: ({ node, away, have, need }) => ({
    headline: `센티널 ${isAway([node], away)}`,
    line:
      have >= need
        ? `남은 ${number(have)}대로 페일오버가 가능합니다.`
        : `페일오버에 ${number(need)}대가 필요한데, ${have === 0 ? '남은 센티널이 없습니다' : `${number(have)}대만 남았습니다`}.`,
  }),
  tilt: ({ sentinel }) => ({
    headline: `${josa(sentinel, '이/가')} TILT 모드로 들어갔습니다`,
    line: '시스템 시간이 비정상이어서 30초 동안 감시만 합니다.',
  }),
  follows: ({ node, master, ...cost }) => ({
    headline: `${josa(node, '이/가')} ${master}의 레플리카가 됐습니다`,
    line: cost.lost || cost.atRisk > 0 ? lossOf(cost) : `${master}의 데이터를 복제합니다.`,
  }),
  cutLine: lineIsCut,
  repeatedCopy,
  well: (cost) => ({ headline: '모든 서버가 복귀했습니다', line: costOf(cost, STEADY) }),
};
