// Korean: handing in a run, and the table of a class.
import type { ClassTexts } from '../class';

export const classTexts: ClassTexts = {
  handIn: {
    heading: '제출',
    copy: '제출용 링크 복사',
    copied: '링크를 클립보드에 복사했습니다. 실행 내용과 예측만 담기고 이름은 담기지 않습니다.',
    tooLong: '조작이 너무 많아 링크에 담을 수 없습니다. 과제를 다시 시작하세요.',
    number: '내 번호',
    numberHelp: '선생님에게 받은 번호가 있으면 그 번호로 과제를 다시 시작하세요.',
    wrongNumber: (most) => `0부터 ${most}까지의 정수를 입력하세요.`,
    begin: '다시 시작',
  },
  handed: {
    title: '제출된 과제 확인',
    lead: '받은 링크를 모두 붙여 넣으세요. 링크 옆에 이름이 있어도 됩니다. 모든 실행은 이 브라우저에서 재현합니다.',
    links: '링크',
    numbers: '나눠 준 번호',
    numbersHelp: '예: 1-30. 비워 두면 번호를 확인하지 않습니다.',
    wrongNumbers: '1-30처럼 숫자 두 개를 입력하세요.',
    none: '링크를 찾을 수 없습니다.',
    progress: (done, all) => `${all}개 중 ${done}개 확인`,
    copy: '표로 복사',
    copied: '표를 클립보드에 복사했습니다. 스프레드시트에 붙여 넣을 수 있습니다.',
    open: '이 실행 열기',
    failed: '실행을 재현하지 못했습니다. 페이지를 새로 고친 뒤 다시 시도하세요.',
  },
  columns: {
    row: '번호',
    beside: '링크 옆 내용',
    goal: '목표',
    predictions: '맞힌 예측',
    actions: '조작',
    seed: '받은 번호',
    remarks: '비고',
  },
  goal: { reached: '달성', missed: '미달성', unknown: '판정 불가', none: '과제 없음' },
  predictions: (right, all) => `${right}/${all}`,
  unjudged: (verdict) => {
    switch (verdict.kind) {
      case 'refused':
        return verdict.refusal.why === 'cutShort' ? '링크가 중간에 잘림' : '링크 손상';
      case 'noLesson':
        return '레슨 과제가 아닌 실행';
      case 'unknownLesson':
        return `다른 레슨의 과제(${verdict.lesson}, ${verdict.part}${typeof verdict.part === 'number' ? '부' : ''})`;
      case 'unknownVersion':
        return `판정 불가(레슨 버전 ${verdict.version} 필요)`;
      case 'tooLong':
        return '실행 시간 1시간 초과';
      case 'broken':
        return '재현 불가';
    }
  },
  remark: (remark) => {
    switch (remark.kind) {
      case 'copied':
        return `${remark.row}행과 같은 실행`;
      case 'sameSeed':
        return `${remark.row}행과 같은 번호`;
      case 'notOnList':
        return '나눠 주지 않은 번호';
      case 'otherTask':
        return '다른 제출물과 다른 과제';
      case 'otherWorld':
        return '과제와 다른 구성에서 시작';
      case 'otherBeginning':
        return '과제와 다르게 시작';
      case 'otherHash':
        return '해시 불일치(링크가 수정됨)';
      case 'otherMeaning':
        return '목표의 측정 기준이 다른 버전의 Hashslot에서 만든 실행';
      case 'otherRules':
        return '다른 버전의 Hashslot에서 만들어 결과가 다를 수 있음';
    }
  },
};
