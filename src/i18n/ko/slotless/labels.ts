// The fixed texts of worlds without slots, in Korean.
import type { SlotlessLabels } from '../../texts/stage/slotless.ts';
import type { RoleNoun } from '../roleNoun.ts';

export const labels = (roleNoun: RoleNoun): SlotlessLabels => ({
  deployments: {
    standalone: {
      name: '단일 서버(Standalone)',
      survives: '대신할 서버가 없고, 디스크에 저장하지 않은 데이터는 유실됩니다',
    },
    replication: {
      name: '복제(Replication)',
      survives: `레플리카가 데이터를 복제합니다. ${roleNoun.master}에 장애가 나면 사람이 직접 전환해야 합니다`,
    },
    sentinel: {
      name: '센티널(Sentinel)',
      survives: `센티널이 ${roleNoun.master} 장애를 감지하고 합의해 몇 초 안에 레플리카를 승격합니다`,
    },
    cluster: {
      name: '클러스터(Cluster)',
      survives: `여러 ${roleNoun.master}가 키를 나눠 맡습니다. 장애가 난 ${roleNoun.master}는 몇 초 안에 레플리카가 대신합니다`,
    },
  },
  version: {
    ofA: '구성 A의 버전',
    twoWorlds:
      '버전을 바꾸면 두 구성을 처음부터 다시 실행하며, B의 버전은 그대로입니다. 시나리오를 고르면 비교가 끝납니다.',
    twoBranches: '버전이나 시나리오를 고르면 비교가 끝납니다.',
    upgrade: '이 시나리오는 Redis 7.0에서 시작합니다. 업그레이드할 버전을 선택하세요.',
    atomic: '이 시나리오에는 원자적 슬롯 마이그레이션이 필요한데, Redis 7.0에는 이 기능이 없습니다.',
    changed: (actions, version) => `이 실행의 조작 ${actions}개를 ${version}에 맞게 바꿨습니다.`,
  },
  tools: {
    terminal: '모든 서버에서 redis-cli 실행',
    writes: '쓰기별 결과 확인',
    figures: '초당 요청, 오류, 응답 시간, 복제 지연',
    compare: '두 구성에 같은 장애 재현',
  },
  distributions: {
    uniform: '균등',
    zipf: 'Zipf(일부 키에 집중)',
    hot: '핫 키 1개에 요청 절반',
    tagged: '해시 태그별 그룹',
    alphabet: 'a, b, c 순서대로',
    gapless: 'a, b, c 순서, 실패한 키는 재시도',
  },
  verdicts: '다운으로 판단',
  vote: '투표',
  epoch: '에포크',
  votedFor: (name, epoch) => `${name}(에포크 ${epoch})`,
  failover: '페일오버',
  watches: '감시 대상',
  knows: '발견한 서버',
  known: (replicas, sentinels) => `레플리카 ${replicas}대, 다른 센티널 ${sentinels}대`,
  none: '없음',
  memory: '메모리',
  zone: '존',
  said: {
    title: '보낸 명령과 응답',
    interrupt: '중단',
    ended: (ok) => (ok ? '— 완료' : '— 오류로 종료'),
    older: '이전 줄은 생략됐습니다. 전체는 공유에서 복사하세요',
    shortened: '일부만 표시했습니다. 전체는 공유에서 복사하세요',
    answeredBy: (server) => `${server}의 응답`,
  },
  memoryOf: (copies) => `서버 ${copies}대의 메모리`,
});
