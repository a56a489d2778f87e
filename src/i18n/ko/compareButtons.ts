// The story's buttons that begin and end a comparison, in Korean.
import type { CompareButtonTexts } from '../texts/panels/compare.ts';
import type { RoleNoun } from './roleNoun.ts';

export const compareButtons = (roleNoun: RoleNoun): CompareButtonTexts => ({
  wouldHelp: {
    minReplicas: 'min-replicas-to-write를 켰다면?',
    maxLag: 'min-replicas-max-lag를 줄였다면?',
    appendOnly: 'AOF를 켰다면?',
    fsyncAlways: 'appendfsync always였다면?',
    shorterTimeout: '타임아웃이 더 짧았다면?',
    followMaster: `앱이 새 ${roleNoun.master}를 따라갔다면?`,
    noRetry: '재시도하지 않았다면?',
    longerTimeout: '클라이언트 타임아웃이 더 길었다면?',
    lessTraffic: '트래픽이 더 적었다면?',
    replica: '레플리카가 있었다면?',
    withChange: '설정 변경 전과 비교',
    withoutChange: '설정 변경 전과 비교',
  },
  noSettingHelps: '이런 유실을 완전히 막는 설정은 없습니다.',
  waitWouldTell: 'WAIT로 모든 레플리카를 기다렸다면 클라이언트는 이 쓰기가 안전하지 않음을 알았을 것입니다.',
  stop: '비교 끝내기',
});
