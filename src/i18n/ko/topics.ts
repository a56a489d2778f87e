// The catalogue and the legend, in Korean.
import type { TopicTexts } from '../topics';
import { roleNoun } from './roleNoun';

export const topics: TopicTexts = {
  title: '무엇이 궁금한가요?',
  questions: {
    get failover() {
      return `${roleNoun.master}가 죽으면 어떻게 될까?`;
    },
    loss: '쓰기가 유실될 수 있을까?',
    slots: '내 키는 어느 서버에 저장될까?',
    load: '서버 1대로 부족하면?',
    growth: '클러스터는 어떻게 확장할까?',
    partition: '네트워크가 갈라지면?',
    persistence: '재시작하면 무엇이 남을까?',
    replication: '레플리카는 왜 필요할까?',
    resync: '레플리카는 어떻게 따라잡을까?',
    sentinel: '센티널은 무슨 일을 할까?',
    get splitBrain() {
      return `${roleNoun.master}가 둘이 될 수 있을까?`;
    },
    operations: '클러스터를 멈추지 않고 운영하려면?',
  },
  next: (question) => `다음: ${question}`,
  nextQuestion: '다음 질문',
  tour: '3분 투어',
  course: '전체 과정 순서대로 보기',
  counts: { lessons: (n) => `레슨 ${n}개`, puzzles: (n) => `퍼즐 ${n}개`, variants: (n) => `변형 ${n}개` },
  puzzle: '퍼즐',
  article: '읽을거리',
  sequenceSigns: {
    lane: '프로세스(시간은 아래로 흐름)',
    dead: '종료된 구간',
    message: '메시지',
    lost: '도착하지 못한 메시지',
  },
  signs: {
    get master() {
      return roleNoun.master;
    },
    replica: '레플리카',
    dead: '종료된 서버',
    sentinel: '센티널',
    get replication() {
      return `복제(${roleNoun.master} → 레플리카)`;
    },
    requests: '요청(빈 점은 읽기)',
    failures: '실패한 요청',
    cut: '네트워크 단절',
    arc: '샤드 하나의 슬롯',
    unserved: '서비스가 중단된 슬롯',
    bar: '샤드 하나의 슬롯',
    key: '내가 저장한 키',
    squares: '여러 개의 키',
    load: '서버의 부하',
    queue: '대기 중인 요청',
    copied: '다른 서버에도 있는 쓰기',
    onlyHere: '이 서버에만 있는 쓰기',
    missing: '아직 도착하지 않은 쓰기',
    atRisk: '유실 위험이 있는 쓰기',
    lost: '유실된 쓰기',
  },
};
