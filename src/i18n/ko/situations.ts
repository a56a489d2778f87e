// What is going on in a cluster, in Korean: a short sentence, and a quieter line below it.
import type { SituationTexts } from '../catalogue';
import { rangeText } from '../format';
import { josa } from '../josa';
import type { Refused, SituationOf } from '../situation';
import { number } from './format';
import { outage } from './outages';
import { atRisk, costOf, isAway, lineIsCut, lossOf, names, replicaIsAway, waiting } from './said';

const STEADY = '서비스 중단은 없었습니다.';

/** 그때까지 클러스터는 모든 키의 읽기와 쓰기를 거부합니다. */
function refusal(until: string, refused: Refused, gone: readonly string[]): string {
  if (refused === 'none') return '';
  return refused === 'all'
    ? `${until} 클러스터는 모든 키의 읽기와 쓰기를 거부합니다.`
    : `${until} ${josa(names(gone, '마스터'), '이/가')} 맡던 키는 읽고 쓸 수 없습니다.`;
}

function sharing({ masters, replicas, each }: SituationOf<'quiet'>): string {
  if (replicas === 0) return '레플리카가 없어, 마스터가 멈추면 그 키는 읽고 쓸 수 없습니다.';
  return each === null || masters === 1
    ? `레플리카 ${number(replicas)}대가 데이터를 복제합니다.`
    : `마스터마다 레플리카 ${each}대가 데이터를 복제합니다.`;
}

function missing({ timeout, atRisk: open }: SituationOf<'unnoticed'>): string {
  const soon =
    timeout === null
      ? '응답이 계속 없으면 장애를 의심합니다.'
      : `${waiting(timeout)} 넘게 응답이 없으면 장애를 의심합니다.`;
  return `다른 노드는 아직 감지하지 못했습니다. ${open > 0 ? atRisk(open) : soon}`;
}

function suspicion({ have, need, reached, atRisk: open }: SituationOf<'suspected'>): string {
  if (reached && open > 0) return `클라이언트 연결은 유지됩니다. ${atRisk(open)}`;
  return have < need
    ? `마스터 ${need}대가 장애로 판단하면 FAIL로 확정됩니다.`
    : `마스터 ${have}대가 장애로 판단했습니다. 서로 확인하면 FAIL로 확정됩니다.`;
}

function voting({ nodes, masters, need, yes, refused }: SituationOf<'asksVotes'>): string {
  const rule = `${nodes.length > 1 ? '각각 ' : ''}마스터 ${need}대의 표가 필요합니다.`;
  if (yes.length === 0 || nodes.length > 1) return `${rule} ${refusal('그때까지', refused, masters)}`;
  return yes.length === 1
    ? `${rule} ${josa(yes[0] ?? '', '이/가')} 방금 찬성했습니다.`
    : `${rule} 지금까지 ${yes.length}표를 받았습니다.`;
}

const returns = {
  claims: '아직 자신을 마스터로 인식합니다. 곧 다른 노드에서 최신 정보를 받습니다.',
  doubted: '다른 노드가 아직 장애 표시를 해제하지 않았습니다.',
  waits: '다른 노드의 최신 정보를 받은 뒤 서비스를 재개합니다.',
} as const;

export const situations: SituationTexts = {
  quiet: (world) => ({
    headline:
      world.masters === 1
        ? '마스터 1대가 모든 키를 맡습니다'
        : `마스터 ${number(world.masters)}대가 모든 키를 나눠 맡습니다`,
    line: sharing(world),
  }),
  unformed: ({ nodes }) => ({
    headline: `서버 ${number(nodes)}대가 아직 클러스터로 묶이지 않았습니다`,
    line: 'redis-cli --cluster create 명령으로 클러스터를 만들고 슬롯을 나눕니다.',
  }),
  unowned: ({ count, range, refused }) => ({
    headline: `${range ? `슬롯 ${josa(rangeText(range), '을/를')}` : `슬롯 ${number(count)}개를`} 맡은 마스터가 없습니다`,
    line:
      refused === 'all'
        ? '모든 슬롯을 할당할 때까지 클러스터는 모든 키의 읽기와 쓰기를 거부합니다.'
        : '이 슬롯의 키는 읽고 쓸 수 없습니다.',
  }),
  lagging: ({ replicas, masters }) => ({
    headline: `${josa(names(replicas, '레플리카'), '이/가')} ${names(masters, '마스터')}보다 뒤처져 있습니다`,
    line: `지금 ${masters.length === 1 ? masters[0] : '마스터'}에 장애가 나면 최근 쓰기가 유실될 수 있습니다.`,
  }),

  unfed: ({ node, master }) => ({
    headline: `${josa(node, '이/가')} ${master}의 메시지를 받지 못합니다`,
    line: `${josa(master, '이/가')} 계속 응답하므로 클라이언트에는 이상이 드러나지 않습니다.`,
  }),
  cutLine: lineIsCut,
  outage,

  unnoticed: (gone) => ({ headline: isAway(gone.nodes, gone.away), line: missing(gone) }),
  suspected: (suspect) => ({
    headline: `${josa(suspect.node, '이/가')} ${suspect.reached ? '다른 노드에 ' : ''}응답하지 않습니다`,
    line: suspicion(suspect),
  }),
  failed: ({ nodes, candidate }) => ({
    headline: `${names(nodes)} 장애가 FAIL로 확정됐습니다`,
    line: `${josa(candidate ? `레플리카 ${candidate}` : '레플리카', '이/가')} 곧 투표를 요청합니다.`,
  }),
  asksVotes: (election) => ({
    headline: `${josa(names(election.nodes, '레플리카'), '이/가')} 투표를 요청합니다`,
    line: voting(election).trim(),
  }),
  noQuorum: ({ nodes, have, need, refused }) => ({
    headline: `${names(nodes, '마스터')} 페일오버가 불가능합니다`,
    line: [
      `과반수인 마스터 ${need}대의 표가 필요한데, 투표할 수 있는 마스터${have === 0 ? '가 없습니다' : `는 ${have}대뿐입니다`}.`,
      refused === 'all' ? '클러스터는 모든 키의 읽기와 쓰기를 거부합니다.' : '',
    ]
      .join(' ')
      .trim(),
  }),
  noReplica: ({ nodes, refused }) => ({
    headline: `${josa(names(nodes, '마스터'), '을/를')} 대신할 레플리카가 없습니다`,
    line: refusal('복구될 때까지', refused, nodes) || '장애가 나면 복구될 때까지 키를 읽고 쓸 수 없습니다.',
  }),
  dataTooOld: ({ node, replica, never }) => ({
    headline: `${josa(replica ?? '레플리카', '은/는')} ${josa(node, '을/를')} 대신할 수 없습니다`,
    line: never
      ? `시작한 뒤로 ${node}에 연결된 적이 없어 데이터가 오래됐을 수 있습니다.`
      : `${josa(node, '과/와')} 연결이 너무 오래 끊겨 최신 데이터가 없습니다.`,
  }),
  forbidden: ({ node, replica }) => ({
    headline: `${josa(replica ?? '레플리카', '은/는')} ${josa(node, '을/를')} 대신할 수 없습니다`,
    line: 'cluster-replica-no-failover 설정 때문에 투표를 요청하지 않습니다.',
  }),
  retry: ({ replica, have, need }) => ({
    headline: `${josa(replica ?? '레플리카', '이/가')} 과반수를 얻지 못했습니다`,
    line: `필요한 ${need}표 중 ${have === 0 ? '한 표도 받지 못했습니다' : `${have}표만 받았습니다`}. 곧 다시 투표를 요청합니다.`,
  }),

  promoted: ({ nodes, open, ...cost }) => ({
    headline: `${josa(names(nodes, '레플리카'), '이/가')} 새 마스터가 됐습니다`,
    line: open ? '다른 마스터도 승격 알림을 받으면 서비스를 재개합니다.' : costOf(cost, STEADY),
  }),
  returning: ({ node, how }) => ({ headline: `${josa(node, '이/가')} 복귀했습니다`, line: returns[how] }),
  rejoined: ({ node, master, ...cost }) => ({
    headline: `${josa(node, '이/가')} ${master}의 레플리카가 됐습니다`,
    line: `그사이 ${josa(master, '이/가')} 마스터로 승격됐습니다. ${cost.lost || cost.atRisk > 0 ? lossOf(cost) : `${master}의 데이터를 복제합니다.`}`,
  }),
  recovered: (cost) => ({ headline: '모든 키를 읽고 쓸 수 있습니다', line: costOf(cost, STEADY) }),

  manualFailover: ({ node, master, how }) => ({
    headline: `${josa(node, '이/가')} ${master}의 마스터 역할을 넘겨받습니다`,
    line:
      how === 'FAILOVER'
        ? `${josa(node, '이/가')} 이전 쓰기를 모두 복제할 때까지 ${josa(master, '은/는')} 새 쓰기를 보류합니다.`
        : `명령에 따라 ${josa(master, '을/를')} 기다리지 않고 진행합니다.`,
  }),
  handedOver: ({ node, master, ...cost }) => ({
    headline: `${josa(node, '이/가')} 새 마스터가 됐습니다`,
    line: `명령에 따라 ${master}의 역할을 넘겨받았습니다. ${lossOf(cost)}`.trim(),
  }),
  moving: ({ from, to }) => ({
    headline:
      from && to
        ? `슬롯이 ${from}에서 ${josa(to, '으로/로')} 이동하고 있습니다`
        : '슬롯이 마스터 사이에서 이동하고 있습니다',
    line: '그동안에도 모든 키를 읽고 쓸 수 있습니다. 이미 옮겨진 키는 ASK로 안내합니다.',
  }),
  reset: ({ node, how, heirs: [heir] }) => ({
    headline:
      how === 'hard'
        ? `${josa(node, '이/가')} 새 노드로 초기화됐습니다`
        : `${josa(node, '이/가')} 클러스터 정보를 지웠습니다`,
    line: [
      how === 'hard'
        ? 'ID가 새로 바뀌었고 맡은 슬롯이 없습니다.'
        : '맡은 슬롯이 없지만 다른 노드는 아직 마스터로 인식합니다.',
      heir
        ? `${josa(heir, '은/는')} CLUSTER FAILOVER FORCE 명령을 실행해야 마스터가 됩니다.`
        : '대신할 레플리카가 없습니다.',
    ].join(' '),
  }),
  newcomer: ({ node, known }) => ({
    headline: known
      ? `${josa(node, '이/가')} 클러스터에 추가됐습니다`
      : `${josa(node, '은/는')} 클러스터에 속해 있지 않습니다`,
    line: known
      ? '아직 맡은 슬롯이 없어 처리할 키가 없습니다.'
      : '데이터도, 연결된 노드도 없습니다. CLUSTER MEET 명령으로 추가합니다.',
  }),
  follows: ({ node, master, left }) => ({
    headline: `${josa(node, '이/가')} ${master}의 레플리카가 됐습니다`,
    line: left
      ? `${master}에 남은 레플리카가 없어, 레플리카가 여럿인 ${left}에서 옮겨 왔습니다.`
      : `명령에 따라 ${master}의 데이터를 복제합니다.`,
  }),
  redirected: ({ by, to, how, learns }) =>
    how === 'ASK'
      ? {
          headline: `이 키는 ${josa(to, '으로/로')} 옮겨졌습니다`,
          line: `슬롯이 이동하는 중이라 ${josa(by, '이/가')} ASK로 ${josa(to, '을/를')} 알려 줍니다. 클라이언트는 이번 요청만 ${to}에 보냅니다.`,
        }
      : {
          headline: `이 키는 ${josa(by, '이/가')} 아니라 ${to} 담당입니다`,
          line: `${josa(by, '이/가')} MOVED로 ${josa(to, '을/를')} 알려 줍니다. ${learns ? `클라이언트는 이를 기억해 다음부터 ${to}에 바로 요청합니다.` : `클러스터 클라이언트는 ${to}에 다시 요청합니다.`}`,
        },

  stale: ({ node }) => ({
    headline: `클라이언트가 ${node}에서 오래된 값을 읽었습니다`,
    line: `${josa(node, '이/가')} 아직 최신 쓰기를 복제하지 못했습니다.`,
  }),
  copying: ({ node, master }) => ({
    headline: `${josa(node, '이/가')} ${master}의 데이터를 모두 복사하고 있습니다`,
    line: '복사가 끝나면 이후의 쓰기를 이어서 복제합니다.',
  }),
  replicaAway: ({ nodes, away, masters, alone }) =>
    masters.length === 0
      ? { headline: isAway(nodes, away), line: '맡은 슬롯이 없어 서비스 영향은 없습니다.' }
      : {
          headline: replicaIsAway(nodes, away),
          line: `서비스 영향은 없지만, ${names(masters, '마스터')}${alone ? '에 남은 레플리카가 없습니다' : '의 레플리카가 줄었습니다'}.`,
        },
  refusing: ({ nodes }) => ({
    headline: `${josa(names(nodes, '마스터'), '이/가')} 쓰기를 거부합니다`,
    line: '연결된 레플리카가 min-replicas-to-write 설정보다 적습니다.',
  }),
  clusterDown: ({ why, nodes, everywhere }) => ({
    headline: `${josa(everywhere ? '클러스터' : names(nodes, '마스터'), '이/가')} 모든 키의 읽기와 쓰기를 거부합니다`,
    line:
      why === 'uncovered'
        ? '정상 마스터가 없는 슬롯이 있습니다.'
        : '마스터는 과반수와 통신할 수 없으면 서비스를 멈춥니다.',
  }),
};
