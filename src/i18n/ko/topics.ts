// The catalogue, in Korean.
import { josa } from '../formatting/josa.ts';
import type { TopicTexts } from '../texts/panels/topics.ts';
import type { RoleNoun } from './roleNoun.ts';

export const topics = (roleNoun: RoleNoun): TopicTexts => ({
  title: '무엇이 궁금한가요?',
  questions: {
    failover: `${roleNoun.master}가 죽으면 어떻게 될까?`,
    cache: '캐시가 죽으면 어떻게 될까?',
    app: '내 앱은 페일오버를 견딜까?',
    loss: '쓰기가 유실될 수 있을까?',
    slots: '내 키는 어느 서버에 저장될까?',
    load: '서버 1대로 부족하면?',
    growth: '클러스터는 어떻게 확장할까?',
    partition: '네트워크가 갈라지면?',
    persistence: '재시작하면 무엇이 남을까?',
    replication: '레플리카는 왜 필요할까?',
    sentinel: '센티널은 무슨 일을 할까?',
    operations: '클러스터를 멈추지 않고 운영하려면?',
  },
  answers: {
    load: '서버 성능을 높여 과부하가 풀렸습니다',
    growth: `새 ${roleNoun.master}가 슬롯을 나눠 맡았습니다`,
    replication: (heir) => `데이터를 복제해 둔 ${josa(heir, '이/가')} 승격됐습니다`,
    sentinel: (heir) => `센티널이 ${josa(heir, '을/를')} 새 ${roleNoun.master}로 승격했습니다`,
    operations: (replica, master) =>
      `예비 레플리카 ${josa(replica, '이/가')} ${josa(master, '을/를')} 보호합니다`,
  },
  next: (question) => `다음: ${question}`,
  nextQuestion: '다음 질문',
  lastQuestion: '마지막 질문이었습니다',
  tour: '3분 투어',
  sentinelOrCluster: '센티널과 클러스터',
  designYourOwn: '직접 설계하기',
  course: '전체 과정 순서대로 보기',
  counts: { lessons: (n) => `레슨 ${n}개`, puzzles: (n) => `퍼즐 ${n}개`, variants: (n) => `변형 ${n}개` },
  puzzle: '퍼즐',
  article: '읽을거리',
});
