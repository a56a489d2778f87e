// The Settings tab, in Korean.
import type { SettingsTabTexts } from '../texts/stage/menus.ts';
import { names } from './said.ts';

export const settingsTab: SettingsTabTexts = {
  target: '설정 대상',
  allServers: '모든 서버',
  headings: { client: '클라이언트 라이브러리와 앱(redis.conf 아님)', servers: 'Redis' },
  unreachable: (server) => `지금은 ${server}에 명령을 보낼 수 없어 설정을 바꿀 수 없습니다.`,
  onlySide: (side) => `${side}만`,
  bothSides: 'A와 B',
  replays: '설정을 바꾸면 양쪽을 처음부터 다시 재생합니다.',
  mayLoseData: '네트워크 단절이나 지연, 프로세스 정지 중에 설정을 바꾸면 데이터가 유실될 수 있습니다.',
  enterApplies: 'Enter를 누르면 적용됩니다.',
  default: '기본값',
  other: '직접 입력…',
  otherFor: (setting) => `직접 입력: ${setting}`,
  range: {
    time: (min, max) => `${min}부터 ${max}까지의 시간을 입력하세요. 예: 7.5초`,
    seconds: (min, max) => `${min}부터 ${max}까지 초 단위 정수로 입력하세요.`,
    size: (min, max) => `${min}부터 ${max}까지의 크기를 입력하세요. 예: 100mb`,
    count: (min, max) => `${min}부터 ${max}까지의 정수를 입력하세요.`,
  },
  memoryHint: '메모리를 채우려면 클라이언트를 클릭하고 ‘큰 값 쓰기’를 선택하세요.',
  differing: (servers) => `${names(servers, '서버')}의 설정값은 다릅니다.`,
  applyToAll: '모든 서버에 적용',
  unsaved: (servers) =>
    `${names(servers, '서버')}의 redis.conf에는 저장되지 않아 재시작하면 원래 값으로 돌아갑니다.`,
  withOldFile: (servers) =>
    `${names(servers, '서버')}에 예전 파일이 남아 있어 재시작할 때 불러옵니다. SAVE를 실행하거나 레플리카가 전체 동기화를 하면 이 설정에서도 파일이 생깁니다.`,
  deleteFiles: '남은 파일 삭제',
  deletesFiles: (choice) => `‘${choice}’ 설정을 적용하면 기존 데이터 파일도 삭제됩니다.`,
  deleteAndApply: '삭제하고 적용',
  cancel: '취소',
};
