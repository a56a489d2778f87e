// The words of a level in each language. They load with its page, and not with the other texts of the lessons.
import type { Fault } from '../../../design/faults.ts';
import type { Limit } from '../../../design/goal.ts';
import { count, number } from '../../../i18n/en/format.ts';
import type { Language } from '../../../runs/languages.ts';
import { useWords } from '../../../web/ui/words.tsx';

interface LevelTexts {
  title(level: number, title: string): string;
  readonly faults: Readonly<Record<Fault, string>>;
  readonly limits: Readonly<Record<Limit['count'], (max: number) => string>>;
  /** The hint for a design that only has too many servers. */
  readonly tooManyServers: string;
  readonly moreHelp: string;
  /** The headline of a design that meets the goal. A goal may allow much harm, so it claims no more. */
  readonly met: string;
  readonly solved: string;
  readonly allSolved: string;
  stillLost(orders: number): string;
  /** The goal that a friend's link adds. `counts` are the totals of the friend's design, or null until they are known. */
  beat(counts: string | null): string;
  readonly beaten: string;
  readonly next: string;
  readonly share: string;
}

const atMost = (max: number, one: string, many: string): string =>
  max === 0 ? `none ${one}` : `at most ${number(max)} ${max === 1 ? one : many}`;

const en: LevelTexts = {
  title: (level, title) => `Level ${level}: ${title}`,
  faults: { crash: 'All crashes', power: 'All power cuts', split: 'All splits', rush: 'The rush' },
  limits: {
    failed: (max) => atMost(max, 'fails', 'fail'),
    lost: (max) => atMost(max, 'lost', 'lost'),
    doubled: (max) => atMost(max, 'twice', 'twice'),
    servers: (max) => (max === 1 ? 'One server' : `At most ${max} servers`),
  },
  tooManyServers: 'You have too many servers. Masters and replicas count, and sentinels do not.',
  moreHelp: 'Another hint',
  met: 'Your design meets the goals',
  solved: 'Solved!',
  allSolved: 'The last level is solved!',
  stillLost: (orders) => `${count(orders, 'order was', 'orders were')} still lost. Can you do better?`,
  beat: (counts) => `Beat your friend’s design${counts ? `: ${counts} in total` : ''}`,
  beaten: 'You beat your friend’s design!',
  next: 'Next level',
  share: 'Share my design',
};

const upTo = (what: string) => (max: number) =>
  max === 0 ? `${what} 없음` : `${what} ${number(max)}건 이하`;

const ko: LevelTexts = {
  title: (level, title) => `레벨 ${level}: ${title}`,
  faults: { crash: '비정상 종료 합계', power: '정전 합계', split: '존 단절 합계', rush: '주문 폭주' },
  limits: {
    failed: upTo('실패'),
    lost: upTo('유실'),
    doubled: upTo('중복'),
    servers: (max) => (max === 1 ? '서버 1대' : `서버 ${max}대 이하`),
  },
  tooManyServers: '서버가 너무 많습니다. 마스터와 레플리카만 세고, 센티널은 세지 않습니다.',
  moreHelp: '힌트 더 보기',
  met: '목표를 모두 달성한 설계입니다',
  solved: '성공!',
  allSolved: '마지막 레벨 성공!',
  stillLost: (orders) => `그래도 주문 ${number(orders)}건이 유실됐습니다. 더 줄일 수 있을까요?`,
  beat: (counts) => `친구의 설계 이기기${counts ? `: 합계 ${counts}` : ''}`,
  beaten: '친구의 설계를 이겼습니다!',
  next: '다음 레벨',
  share: '내 설계 공유',
};

const byLanguage: Readonly<Record<Language, LevelTexts>> = { en, ko };

export const useLevelTexts = (): LevelTexts => byLanguage[useWords().language];
