// The Settings tab, in Korean.
import type { SettingsTabTexts } from '../texts/stage/menus';
import { names } from './said';

export const settingsTab: SettingsTabTexts = {
  target: '설정 대상',
  allServers: '모든 서버',
  headings: { client: '클라이언트 라이브러리와 앱(redis.conf 아님)', servers: 'Redis' },
  unreachable: (server) => `지금은 ${server}에 명령을 보낼 수 없어 설정을 바꿀 수 없습니다.`,
  notApplied: (present) => `아직 적용하지 않았습니다. 현재 값: ${present}`,
  fromNow: '지금부터 적용',
  sideBySide: '나란히 비교',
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
};
