// Handing a run on, in Korean.
import { PICTURE } from '../../runs/transcript/fileKinds.ts';
import type { ShareTexts } from '../texts/panels/share.ts';
import type { LineHint, NotTextReason } from '../../runs/share/refusal.ts';
import { josa } from '../formatting/josa.ts';
import { number } from './format.ts';
import { allowedInKorean } from './trouble.ts';

const notText = (reason: NotTextReason): string =>
  reason.why === 'notText'
    ? reason.likely === PICTURE
      ? '이미지에는 실행 기록이 없습니다. 원본 링크나 코드, 텍스트를 사용하세요.'
      : '일반 텍스트 파일이 아닙니다. 일반 텍스트로 저장하세요.'
    : `${reason.name} 파일이 아닙니다. UTF-8로 저장하세요. 스프레드시트는 “CSV UTF-8” 형식을 선택하세요.`;

function hint({ line, why, what, more, within, instead }: LineHint): string {
  const neverRan = `${line}행${more ? ` 외 ${more}줄` : ''}이 실행되지 않았습니다.`;
  switch (why) {
    case 'command':
      return `${line}행의 명령이 실패했습니다(${what}).`;
    case 'operator':
      return `${line}행의 operator 작업이 중단됐습니다(${what}).`;
    case 'mark':
      return `${line}행의 mark에 ${what}행의 동작이 이미 반영되어 보입니다. 두 줄 사이에 run for=500ms처럼 시간을 두세요.`;
    case 'missed':
      return `${line}행에서 ${within} 동안 기다렸지만 “${what}” 이벤트가 발생하지 않았습니다.${instead ? ` 이 구성에서는 until=${instead} 조건을 쓰세요.` : ''}`;
    case 'behind':
      return `${what}행의 명령이 끝나지 않아 ${neverRan}`;
    case 'unclosed':
      return `따옴표나 블록, here-document가 닫히지 않아 ${neverRan}`;
    case 'late':
      return `${what} 시점에 끝나므로 ${neverRan}`;
    case 'outputBuffer':
      return '구독자에게 보낼 메시지가 쌓이고 있습니다. 실제 서버와 달리 maxmemory와 client-output-buffer-limit에 반영되지 않습니다.';
    case 'outputLimit':
      return `client-output-buffer-limit의 ${what} 한도는 시뮬레이션 클라이언트에 적용되지 않습니다.`;
    case 'remark':
      return `${line}행의 “${what}”도 명령의 일부로 전송됩니다. 주석은 별도의 줄에 적으세요.`;
    case 'show':
      return `${line}행의 “${what}” 항목은 줄 끝에 있지 않아 명령의 일부로 전송됩니다.`;
    case 'quote':
      return `${line}행의 ${what} 기호는 그대로 전송됩니다. 단어를 묶으려면 " 또는 '를 쓰세요.`;
    case 'dash':
      return `${line}행의 ${what} 기호는 그대로 전송됩니다. 옵션은 -로 시작합니다.`;
    case 'ignored':
      return `${line}행의 ${what} 설정은 이 구성에서 쓰이지 않습니다.`;
    case 'masterauth':
      return `${what} 값이 requirepass와 다릅니다. 실제 레플리카라면 동기화하지 못합니다. 여기서는 동기화된 상태로 시작하지만, 연결이 끊기면 다시 연결하지 못합니다.`;
    case 'blank':
      return `${line}행에서 보이지 않는 문자(${what})가 그대로 전송됩니다.`;
  }
}

export const share: ShareTexts = {
  file: {
    drop: '파일을 놓으면 실행을 엽니다',
    refused: (name) =>
      `${name === '' ? '붙여 넣은 텍스트를' : `${name} 파일을`} 열 수 없습니다. 현재 실행은 그대로입니다.`,
  },
  assumed: '붙여넣은 텍스트에 없어서 가정한 내용:',
  copyThis: '브라우저에서 복사가 차단됐습니다. 아래 내용을 직접 복사하세요.',
  banner: {
    withoutVerdict:
      '이 링크에는 붙여 넣은 클러스터의 서버 구성만 있고 판정은 없습니다. 판정은 보고서에서 확인하세요.',
    rules: (made, today) =>
      `Hashslot 규칙 버전 ${made}에서 만든 실행을 버전 ${josa(today, '으로/로')} 계산합니다.`,
    differs: '해시가 달라 저장된 실행과 다를 수 있습니다.',
    otherTranscript:
      '첫 줄에 적힌 해시와 실행 결과가 다릅니다. 파일이 수정됐거나 다른 버전의 Hashslot에서 만든 파일입니다.',
    idle: ({ number: place, text, missing }) =>
      `${josa(missing, '이/가')} 없어 ${number(place)}번째 조작을 건너뛰었습니다(“${text}”).`,
    changed: '이 실행은 저장된 해시와 일치하지 않습니다. 공유된 뒤에 수정됐습니다.',
  },
  refused: {
    title: '링크를 열 수 없음',
    nothingRan: '링크의 내용은 실행하지 않았습니다.',
    instead: '대신 열 수 있는 구성',
    usual: '기본 클러스터',
  },
  why: (refusal) => {
    switch (refusal.why) {
      case 'cutShort':
        return refusal.need > 0
          ? `링크의 끝부분이 없습니다(${number(refusal.need)}자 중 ${number(refusal.have)}자). 전체 링크나 파일을 다시 받으세요.`
          : '링크의 끝부분이 없습니다. 전체 링크나 파일을 다시 받으세요.';
      case 'damaged':
        return '내용이 손상돼 체크섬이 맞지 않습니다. 다시 받으세요.';
      case 'unknownCodec':
        return `지원하지 않는 형식(${refusal.codec})입니다. 더 최신 버전의 Hashslot에서 만든 링크일 수 있습니다.`;
      case 'noUnpacking':
        return '이 브라우저에서는 압축을 풀 수 없습니다. 최신 브라우저에서 여세요.';
      case 'noTranscript':
        return '이 코드에는 실행 기록이 없습니다. 코드에 지정된 시나리오나 파일을 여세요.';
      case 'severalFigures':
        return `그림이 ${refusal.count}개 들어 있습니다. 하나씩 여세요.`;
      case 'notARun':
        return 'Hashslot 실행이 아닙니다. .hashslot.json 파일이나 “cluster masters=3”처럼 시작하는 실행 기록만 열 수 있습니다.';
      case 'notText':
        return notText(refusal.reason);
      case 'unreadable':
        return '브라우저에서 읽을 수 없습니다. 폴더는 열 수 없습니다.';
      case 'wrongJson':
        return `${refusal.line}행 ${refusal.column}열에서 JSON 형식이 어긋납니다.`;
      case 'wrongLine':
        return `${refusal.line}행 ${refusal.column}열을 해석할 수 없습니다(“${refusal.text}”). ${refusal.expected}.`;
      case 'tooLarge':
        return `크기가 한도를 넘었습니다(최대 ${number(refusal.limit / 1024)} kB).`;
      case 'tooManyActions':
        return `조작이 ${number(refusal.count)}회로 한도(${number(refusal.limit)}회)를 넘었습니다.`;
      case 'tooManyNodes':
        return `노드가 ${number(refusal.count)}대로 한도(${number(refusal.limit)}대)를 넘었습니다.`;
      case 'wrongValue':
        return `${refusal.field} 값이 올바르지 않습니다(${refusal.value || '없음'}). 허용 값: ${allowedInKorean(refusal.allowed)}.`;
      case 'wrongAction':
        return `${number(refusal.number)}번째 조작을 해석할 수 없습니다(“${refusal.text}”). ${refusal.expected}.`;
    }
  },
  transcript: {
    computing: '실행 기록을 실행하는 중…',
    hint,
    more: (rest) => `이런 줄이 ${number(rest)}개 더 있습니다.`,
  },
};
