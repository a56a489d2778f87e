// What is said when Hashslot cannot start.
import type { StartTexts } from '../start';

export const start: StartTexts = {
  tooOld: ({ safari, firefox, chrome }) =>
    `Hashslot 실행에는 Safari ${safari}, Firefox ${firefox} 또는 Chrome ${chrome} 이상의 브라우저가 필요합니다.`,
  failed: 'Hashslot을 시작하지 못했습니다. 네트워크 연결을 확인하고 새로고침해 주세요.',
  blocked: {
    index: '페이지를 시작하지 못했습니다. 로컬 파일이나 샌드박스 프레임에서는 단일 파일 버전을 여세요.',
    embed:
      '그림을 실행하지 못했습니다. 샌드박스 프레임에는 allow-same-origin이 필요합니다. 허용할 수 없거나 로컬 파일로 열 때는 단일 파일 버전을 사용하세요.',
  },
};
