// Korean: two worlds side by side.
import type { CompareTexts, Difference } from '../texts/panels/compare.ts';
import { josa } from '../formatting/josa.ts';
import type { RoleNoun } from './roleNoun.ts';

function why(of: Difference): string {
  const { has, lacks } = of;
  switch (of.rule) {
    case 'electionDelay':
      return `페일오버는 ${has}에서 더 빨랐습니다. 주된 이유는 ${lacks}의 선거 전 대기 시간이 더 길기 때문입니다.`;
    case 'limitsReconnects':
      return `페일오버는 ${lacks}에서 더 빨랐습니다. 주된 이유는 ${has}의 재연결 시도 간격이 길어 ${of.node} 장애 의심이 늦었기 때문입니다.`;
    case 'strangerFails':
      if (of.isEmptied)
        return `${josa(has, '은/는')} 다른 ID로 돌아온 ${josa(of.node, '을/를')} 바로 FAIL로 처리해 레플리카가 승격됐습니다. ${lacks}에서는 레플리카가 빈 서버를 복제해 데이터가 유실됐습니다.`;
      return `${josa(has, '은/는')} ${josa(lacks, '과/와')} 달리 다른 ID로 돌아온 ${josa(of.node, '을/를')} 바로 FAIL로 처리하므로 레플리카가 승격됐습니다.`;
    case 'replicatesOpenSlots':
      return `${josa(has, '은/는')} ${josa(lacks, '과/와')} 달리 슬롯 이동 상태를 레플리카에도 복제하므로 ${josa(of.node, '이/가')} 끝나지 않은 이동을 이어받았습니다.`;
    default:
      return `${josa(has, '은/는')} 실패한 마이그레이션을 재시도해 완료했지만, ${josa(lacks, '은/는')} 재시도하지 않습니다.`;
  }
}

export const compare = (roleNoun: RoleNoun): CompareTexts => ({
  lead: '같은 클라이언트를 쓰는 두 구성을 나란히 실행합니다. 한쪽에서 한 조작은 양쪽에 똑같이 적용됩니다.',
  leadServed:
    '프로그램 없이 두 구성을 나란히 실행합니다. 프로그램의 명령까지 비교하려면 공유에서 사본을 저장한 뒤 여세요.',
  pairs: {
    sentinelCluster: {
      title: '센티널과 클러스터',
      text: '둘 다 Redis 기본 타임아웃을 씁니다. 서버를 종료하고 양쪽에서 무엇이 실패하는지 비교해 보세요.',
    },
    clusterGuarded: {
      title: '쓰기 유실과 쓰기 거부',
      text: `${roleNoun.master} 1대가 네트워크에서 차단됩니다. 한쪽은 계속 OK로 응답하고, 다른 쪽은 레플리카 없이는 쓰기를 거부합니다.`,
    },
    aloneSentinel: {
      title: '단일 서버와 센티널',
      text: 'n1을 강제 종료해 보세요. 단일 서버는 재시작할 때까지 복구되지 않습니다.',
    },
    aloneCluster: {
      title: `서버 1대와 ${roleNoun.master} 3대`,
      text: '양쪽에 같은 트래픽을 보냅니다. 트래픽을 늘려 어느 쪽이 먼저 한계에 닿는지 확인하세요.',
    },
    reshardAtomic: {
      title: '키 단위 리샤딩과 원자적 마이그레이션',
      text: '같은 읽기 요청이 한쪽에서는 ASK와 TRYAGAIN을, 다른 쪽에서는 MOVED 한 번만 받습니다.',
    },
    rdbAof: {
      title: 'RDB와 AOF',
      text: 'n1을 강제 종료하고 재시작해 보세요. 디스크에서 키가 몇 개나 복구될까요?',
    },
  },
  branch: '이 실행의 다른 분기와 비교',
  version: '다른 버전에서 같은 장애 재현',
  setting: '설정 하나만 바꿔 비교',
  settingHelp: '지금까지 한 조작이 그대로 적용됩니다.',
  variants: {
    guarded: '레플리카가 없으면 쓰기 거부',
    patient: '응답이 15초 없으면 장애 의심',
    hasty: '응답이 1초 없으면 장애 의심',
    noReplicas: '레플리카 없음',
    twoReplicas: `${roleNoun.master}마다 레플리카 2대`,
    partial: '일부 슬롯이 없어도 서비스 유지',
    distant: '서버 간 지연 50ms',
    logged: '모든 쓰기를 디스크에 기록(AOF)',
  },
  defaultMark: '(Redis 기본값)',
  withReplica: ['레플리카 없음', '레플리카 있음'],
  changed: { before: '이전 설정', after: '새 설정' },
  byDefault: (name) => `${name} 기본값`,
  others: '다른 구성과 비교',
  world: '구성',
  start: '비교',
  metrics: '두 구성의 클라이언트 지표',
  metric: '항목',
  whose: '이벤트를 볼 구성',
  seconds: (count) => `${count}초`,
  deployments: { standalone: '단일 서버', replication: '복제', sentinel: '센티널', cluster: '클러스터' },
  result: {
    name: '비교 결과',
    needsAction: '장애를 일으켜 보세요. 양쪽에 똑같이 적용되고 결과가 여기에 나옵니다.',
    onItsWay: '곧 결과가 나옵니다.',
    skip: '결과로 건너뛰기',
    show: '결과 보기',
    close: '이벤트로 돌아가기',
    continueWith: (letter) => `${josa(letter, '으로/로')} 계속하기`,
    basis: '이 결과의 전제',
    share: '공유',
  },
  equal: 'A와 B는 버전, 설정, 조작이 모두 같은 구성입니다.',
  sameFailover: '두 버전의 페일오버 시간은 거의 같습니다.',
  why,
});
