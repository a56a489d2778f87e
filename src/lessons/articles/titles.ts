// The <title> of each lesson's static page: the question that a person would type into a search engine.
import type { Language } from '../../runs/languages.ts';

export const pageTitles: Readonly<Record<string, Readonly<Record<Language, string>>>> = {
  alone: {
    en: 'What does Redis keep after a crash? RDB and AOF',
    ko: 'Redis가 죽으면 무엇이 남을까? RDB와 AOF',
  },
  replica: { en: 'How does Redis replication work?', ko: 'Redis 복제는 어떻게 동작할까?' },
  sentinels: { en: 'How does Redis Sentinel fail over?', ko: 'Redis 센티널은 어떻게 페일오버할까?' },
  scaling: { en: 'Should Redis scale up or scale out?', ko: 'Redis, 스케일 업할까 스케일 아웃할까?' },
  slots: {
    en: 'How does Redis Cluster shard keys into hash slots?',
    ko: 'Redis 클러스터는 키를 해시 슬롯에 어떻게 나눌까?',
  },
  moved: { en: 'What does MOVED mean in Redis Cluster?', ko: 'Redis 클러스터의 MOVED는 무슨 뜻일까?' },
  failover: {
    en: 'What happens when a Redis Cluster master dies?',
    ko: 'Redis 클러스터의 마스터가 죽으면 어떻게 될까?',
  },
  cache: {
    en: 'Why does a site stay down after its Redis cache is back?',
    ko: 'Redis 캐시가 복구됐는데 왜 사이트는 계속 멈춰 있을까?',
  },
  orders: {
    en: 'Does my app survive a Redis failover? Timeouts and retries',
    ko: 'Redis 페일오버 때 내 앱은 괜찮을까? 타임아웃과 재시도',
  },
  lost: { en: 'Can Redis lose a write after it says OK?', ko: 'Redis는 OK로 응답한 쓰기도 유실할까?' },
  'catching-up': {
    en: 'When does a Redis replica need a full resync?',
    ko: 'Redis 레플리카는 언제 전체 재동기화를 할까?',
  },
  majority: {
    en: 'Why does Redis Cluster need three masters?',
    ko: 'Redis 클러스터에는 왜 마스터가 3대 필요할까?',
  },
  partition: {
    en: 'How does a network partition cause split brain in Redis?',
    ko: 'Redis의 스플릿 브레인은 어떻게 생길까?',
  },
  lock: {
    en: 'Can two clients hold the same Redis lock?',
    ko: 'Redis 분산 락을 두 클라이언트가 동시에 잡을 수 있을까?',
  },
  build: {
    en: 'How do you create a Redis Cluster with redis-cli?',
    ko: 'redis-cli로 Redis 클러스터를 어떻게 구축할까?',
  },
  growing: {
    en: 'How do you add a master to Redis Cluster and reshard?',
    ko: 'Redis 클러스터에 마스터를 추가하고 리샤딩하려면?',
  },
  spare: {
    en: 'What is replica migration in Redis Cluster?',
    ko: 'Redis 클러스터의 레플리카 마이그레이션이란?',
  },
  gossip: {
    en: 'How do gossip and config epochs work in Redis Cluster?',
    ko: 'Redis 클러스터의 가십과 config epoch는 어떻게 동작할까?',
  },
  upgrade: {
    en: 'How do you upgrade Redis Cluster without downtime?',
    ko: 'Redis 클러스터를 무중단으로 업그레이드하려면?',
  },
  night: {
    en: 'How do you recover Redis from CLUSTERDOWN?',
    ko: 'Redis CLUSTERDOWN 장애는 어떻게 복구할까?',
  },
  'case-night': {
    en: 'Why do a third of the writes to Redis fail?',
    ko: 'Redis 쓰기의 3분의 1이 왜 실패할까?',
  },
  'case-change': {
    en: 'Why does Redis return errors after a change?',
    ko: '설정 작업 뒤에 Redis가 왜 오류를 낼까?',
  },
  'case-outage': { en: 'Why does Redis not fail over?', ko: 'Redis 페일오버가 왜 일어나지 않을까?' },
};
