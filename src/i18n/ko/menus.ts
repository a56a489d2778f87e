// Menus, Settings and the guide, in Korean.
import type { MenuTexts } from '../texts/stage/menus';
import { zoneName } from '../texts/stage/stage';
import { names } from './said';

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
  dragHint: '화면을 가로질러 선을 그으면 네트워크를 차단할 수 있습니다.',
  cannotJoin: '클러스터가 정상이고 이동 중인 슬롯이 없을 때 서버를 합류시킬 수 있습니다.',
  key: { read: '읽기', expire: '5초 후 만료', delete: '삭제' },
  value: {
    label: '값',
    place: (type, slot, server) => `${type} · ${slot === null ? '' : `슬롯 ${slot} · `}${server}`,
    missing: '실행 중인 서버 어디에도 이 키가 없습니다.',
    shortened: '앞부분만 표시했습니다. 전체는 터미널에서 읽을 수 있습니다.',
  },
  cannotMove: {
    busy: '진행 중인 이동이 끝나면 슬롯을 옮길 수 있습니다.',
    unhealthy: '모든 노드가 정상이고 구성이 일치하면 슬롯을 옮길 수 있습니다.',
  },
  toWorld: '전체에 대한 작업',
  typeAs: '이 클라이언트로 명령 입력',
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
      backlog: '복제 백로그 크기',
      disk: '디스크 저장',
      fsync: 'AOF 동기화',
      memory: '메모리',
      speed: '서버 처리 속도',
    },
    target: '설정 대상',
    allServers: '모든 서버',
    unreachable: (server) => `지금은 ${server}에 명령을 보낼 수 없어 설정을 바꿀 수 없습니다.`,
    priority: { 0: '승격 안 함', 1: '가장 먼저 승격', 100: '기본값' },
    notApplied: (present) => `아직 적용하지 않았습니다. 현재 값: ${present}`,
    fromNow: '지금부터 적용',
    sideBySide: '나란히 비교',
    coverage: { yes: '전체 중단', no: '나머지는 서비스' },
    disk: { nothing: '저장 안 함', snapshots: '가끔 스냅샷', often: '5초마다 스냅샷', log: '모든 쓰기(AOF)' },
    fsync: { always: '응답 전에 매번', everysec: '1초에 한 번', no: '운영체제에 맡김' },
    noLimit: '제한 없음',
    evicts: (limit) => `${limit}, 키 축출`,
    refuses: (limit) => `${limit}, 쓰기 거부`,
    realSpeed: '실제 속도',
    lagHint: '응답이 없는 레플리카도 min-replicas-max-lag(기본값 10초)가 지날 때까지는 개수에 포함됩니다.',
    memoryHint: '메모리를 채우려면 클라이언트를 클릭하고 ‘큰 값 쓰기’를 선택하세요.',
    differing: (servers) => `${names(servers, '서버')}의 설정값은 다릅니다.`,
    applyToAll: '모든 서버에 적용',
    unsaved: (servers) =>
      `${names(servers, '서버')}의 redis.conf에는 저장되지 않아 재시작하면 원래 값으로 돌아갑니다.`,
    withOldFile: (servers) =>
      `${names(servers, '서버')}에 예전 파일이 남아 있어 재시작할 때 불러옵니다. SAVE를 실행하거나 레플리카가 전체 동기화를 하면 이 설정에서도 파일이 생깁니다.`,
    deleteFiles: '남은 파일 삭제',
    deletesFiles: '적용하면 기존 데이터 파일도 삭제됩니다.',
    reminder: (setting) => `‘${setting}’ 설정 변경을 아직 적용하지 않았습니다.`,
    showPending: '보기',
  },
};
