// Menus, Settings and the guide, in Korean.
import type { MenuTexts } from '../texts/stage/menus.ts';
import { zoneName } from '../texts/stage/stage.ts';

export const menus: MenuTexts = {
  titles: {
    key: (name) => `키 ${name}`,
    disk: (name) => `${name}의 디스크`,
    zone: (name) => `존 ${zoneName(name)}`,
    slots: (range) => `슬롯 ${range}`,
    cut: (names) => `${names} 쪽과 나머지 사이의 네트워크`,
    world: () => '전체',
    add: () => '추가',
  },
  toWorld: '전체에 대한 작업',
  cancel: '취소',
  guide: '안내',
  settings: {
    names: {
      nodeTimeout: '장애 의심까지의 시간',
      coverage: '샤드 하나가 다운되면',
      downAfter: '장애 의심까지의 시간',
      quorum: '동의해야 하는 센티널 수',
      priority: '승격 우선순위',
      minReplicas: '쓰기에 필요한 레플리카 수',
      maxLag: '레플리카 지연 허용 시간',
      backlog: '복제 백로그 크기',
      disk: '디스크 저장',
      fsync: 'AOF 동기화',
      memory: '메모리',
      speed: '서버 처리 속도',
      clientTimeout: '클라이언트 타임아웃',
      clientRetry: '오류가 나면 클라이언트는',
      clientDiscovery: '페일오버 후 클라이언트는',
      cacheTtl: '캐시 만료 시간',
      databaseRate: '데이터베이스 초당 쿼리 수',
      databaseTimeout: '데이터베이스 타임아웃',
    },
    priority: { 0: '승격 안 함', 1: '가장 먼저 승격' },
    client: { yes: '재시도', no: '즉시 실패', auto: '새 주소로 전환', fixed: '기존 주소 유지' },
    coverage: { yes: '전체 중단', no: '나머지는 서비스' },
    disk: { nothing: '저장 안 함', snapshots: '가끔 스냅샷', often: '5초마다 스냅샷', log: '모든 쓰기(AOF)' },
    fsync: { always: '응답 전에 매번', everysec: '1초에 한 번', no: '운영체제에 맡김' },
    noLimit: '제한 없음',
    evicts: (limit) => `${limit}, 키 축출`,
    refuses: (limit) => `${limit}, 쓰기 거부`,
    realSpeed: '실제 속도',
  },
};
