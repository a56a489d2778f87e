// Taking a run or a comparison along, in Korean.
import type { TakeAlongTexts } from '../texts/panels/takeAlong.ts';
import type { RoleNoun } from './roleNoun.ts';

export const takeAlong = (roleNoun: RoleNoun): TakeAlongTexts => ({
  exports: {
    format: '형식',
    formats: {
      picture: ['이미지', '지금 화면을 담은 PNG입니다.'],
      report: ['보고서', '판정, 장애 예측, 해결 방법, 점검 결과를 담은 웹 페이지입니다.'],
      markdown: ['보고서(Markdown)', '판정, 장애 예측, 해결 방법, 점검 결과를 담은 문서입니다.'],
      script: ['해결 스크립트', '실제 서버에 명령을 보냅니다. 내용을 읽어 본 뒤 실행하세요.'],
      loss: ['첫 번째 장애의 실행 기록', 'npx hashslot run FILE 명령으로 이 장애를 재현할 수 있습니다.'],
      transcript: ['실행 기록', 'npx hashslot run FILE 명령으로 같은 해시의 실행을 재현할 수 있습니다.'],
      settings: ['설정', 'redis.conf에 넣을 설정입니다. 센티널이 있으면 sentinel.conf 설정도 담깁니다.'],
      compose: ['compose.yaml', '같은 구성을 실제 서버로 실행하는 docker compose 파일입니다.'],
      commands: ['보낸 명령과 응답', '직접 입력하거나 버튼으로 보낸 명령을 터미널 형식으로 담습니다.'],
      ledger: ['쓰기 내역(CSV)', '쓰기마다 한 행에 그 결과를 담습니다.'],
      notes: ['이벤트 기록(텍스트)', '실행의 모든 이벤트를 시각과 함께 담습니다.'],
      notesJson: ['이벤트 기록(JSON)', '실행의 모든 이벤트를 한 줄에 하나씩 JSON 객체로 담습니다.'],
    },
    copy: '복사',
    copied: '텍스트를 클립보드에 복사했습니다.',
    save: '다운로드',
    needsNames: '실제 주소가 필요하므로 먼저 위의 확인란을 선택하세요.',
  },
  copyPicture: '이미지 복사',
  drawing: '이미지를 만드는 중 …',
  pictureCopied: '이미지를 클립보드에 복사했습니다.',
  pictureSaved: (file) => `이 브라우저에서는 이미지를 복사할 수 없어 ${file} 파일로 저장했습니다.`,
  titlePlaceholder: '제목',
  titleField: (maxLength) => `제목(최대 ${maxLength}자)`,
  copySettings: (letter) => `${letter} 설정 복사`,
  settingsCopied: (letter, files) => `${letter}의 ${files.join(', ')} 설정을 클립보드에 복사했습니다.`,
  comments: {
    only: (names) => `${names.join(', ')}에만 적용:`,
    defaults: '나머지 설정은 모두 기본값입니다.',
    incomplete:
      '비밀번호는 다른 값으로 바꿨고, 서버 이름이나 주소가 들어가는 설정은 뺐습니다. 기존 값을 그대로 쓰세요.',
    replicas: `레플리카마다 실제 ${roleNoun.master} 주소로 추가하세요:`,
    address: `127.0.0.1 6379를 실제 ${roleNoun.master} 주소로 바꾸세요.`,
    clients: '클라이언트의 타임아웃과 재시도는 클라이언트 라이브러리에서 설정하세요.',
  },
  whichSide: '그림과 텍스트에는 한쪽만 담깁니다:',
  ofSide: (label, letter) => `${label}(${letter} 쪽)`,
  oneSide: '파일에는 A 쪽만 들어 있습니다. 양쪽을 합치면 파일 하나에 담기에 너무 큽니다.',
  identity: '시드와 해시',
  seconds: (seconds) => `${seconds}초`,
  worldsAt: (clock) => `양쪽을 한 번씩 실행한 ${clock} 시점`,
  source: (versions) => `${versions} 시뮬레이션 · hashslot`,
});
