// Korean: two worlds side by side.
import type { CompareTexts } from '../compare';

export const compare: CompareTexts = {
  lead: '같은 클라이언트를 쓰는 두 구성을 나란히 실행합니다. 한쪽에서 한 조작은 양쪽에 똑같이 적용됩니다.',
  pairs: {
    sentinelCluster: {
      title: '센티널과 클러스터',
      text: '양쪽의 n1을 강제 종료하고 어느 쪽이 먼저 복구되는지 비교해 보세요.',
    },
    clusterGuarded: {
      title: '쓰기 유실과 쓰기 거부',
      text: '마스터 1대가 네트워크에서 차단됩니다. 한쪽은 계속 OK로 응답하고, 다른 쪽은 레플리카 없이는 쓰기를 거부합니다.',
    },
    aloneSentinel: {
      title: '단일 서버와 센티널',
      text: 'n1을 강제 종료해 보세요. 단일 서버는 재시작할 때까지 복구되지 않습니다.',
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
  version: '다른 버전에서 같은 장애 재현',
  setting: '설정 하나만 바꿔 비교',
  settingHelp: '지금까지 한 조작이 그대로 적용됩니다.',
  variants: {
    guarded: '레플리카가 없으면 쓰기 거부',
    patient: '응답이 15초 없으면 장애 의심',
    hasty: '응답이 1초 없으면 장애 의심',
    noReplicas: '레플리카 없음',
    twoReplicas: '마스터마다 레플리카 2대',
    partial: '일부 슬롯이 없어도 서비스 유지',
    distant: '서버 간 지연 50ms',
    logged: '모든 쓰기를 디스크에 기록(AOF)',
  },
  others: '다른 구성과 비교',
  world: '구성',
  start: '비교',
  running: '한쪽에서 한 조작은 양쪽에 똑같이 적용됩니다.',
  stop: '비교 끝내기',
  metrics: '두 구성의 클라이언트 지표',
  metric: '항목',
  whose: '이벤트를 볼 구성',
};
