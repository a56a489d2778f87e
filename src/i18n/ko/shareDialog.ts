// The dialogs for sharing, in Korean.
import type { ShareDialogTexts } from '../texts/panels/shareDialog.ts';
import { number } from './format.ts';

export const shareDialog: ShareDialogTexts = {
  title: '이 실행 공유',
  what: (clock, actions, seed) =>
    `${clock} 시점의 실행입니다(시드 ${seed}, ${actions === 0 ? '조작 없음' : `조작 ${number(actions)}회`}). 어디에서 열어도 비트 단위까지 똑같이 재현됩니다.`,
  computing: '링크 생성 중…',
  hash: (hash, rules) => `해시 ${hash}, 규칙 ${rules}`,
  names: '내 서버의 이름과 주소도 함께 공유',
  keep: { names: '내 서버의 이름과 주소, 비밀번호도 함께 공유', passwords: '비밀번호도 함께 공유' },
  replaced: '선택하지 않으면 다른 값으로 바꿉니다. 오타가 있는 명령의 비밀번호는 남을 수 있습니다.',
  composeKeeps: 'compose.yaml에는 항상 실제 비밀번호가 들어갑니다.',
  verdict: {
    loss: '링크를 열면 클러스터를 중단시키는 장애가 재생됩니다. 판정, 다른 장애, 해결 방법은 보고서에만 있습니다.',
    servers: '링크에는 서버 구성만 있고 판정은 없습니다. 판정은 보고서에 있습니다.',
  },
  local: '이 주소는 이 컴퓨터에서만 열립니다. 다른 사람에게 보내려면 공개된 사이트에서 공유하세요.',
  figure: { make: '그림 만들기', hint: '제목을 직접 붙여 PNG, GIF, SVG나 삽입 코드로 내보냅니다.' },
  link: {
    heading: '링크',
    field: '이 실행의 링크',
    copy: '링크 복사',
    copied: '링크를 클립보드에 복사했습니다.',
    length: (characters) => `${number(characters)}자`,
    long: '8,000자가 넘는 링크는 일부 프로그램에서 잘릴 수 있습니다. 파일로 공유하는 편이 안전합니다.',
    tooLong: '조작이 너무 많아 링크에 담을 수 없습니다. 파일로 저장하세요.',
    plays: '열면 바로 재생',
    oneBranch: (count) =>
      `링크에는 화면에 보이는 분기만 담깁니다. 분기 ${number(count)}개를 모두 보관하려면 파일로 저장하세요.`,
  },
  lesson: {
    what: '링크 대상',
    lesson: '레슨',
    run: '레슨 없이 이 실행만',
    field: '이 레슨의 링크',
    withoutRun: '링크를 열면 레슨의 첫 단계부터 시작합니다. 지금의 실행은 링크에 포함되지 않습니다.',
    numbered: '학생이 번호를 입력해야 시작',
    long: '8,000자가 넘는 링크는 일부 프로그램에서 잘릴 수 있습니다. Markdown 파일로 공유하는 편이 안전합니다.',
  },
  file: {
    heading: '파일',
    save: '파일로 저장',
    saving: '파일 저장 중',
    open: '파일 열기…',
    hint: '저장한 실행이나 실행 기록은 페이지에 끌어다 놓거나 텍스트로 붙여 넣어도 열립니다.',
    oneBranch: '모든 분기를 한 파일에 담기에는 너무 커서 현재 분기만 저장했습니다.',
  },
};
