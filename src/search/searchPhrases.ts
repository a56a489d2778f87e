// The words in which visitors search for a scenario by its symptom, and for a task of the manual. The pages
// themselves use other words, or none. Only the searches use these phrases.
import type { Language } from '../runs/languages.ts';
import type { PresetName } from '../runs/scenarios/index.ts';

/** Phrases by language. Each string is a list, separated by commas. */
type Phrases = Readonly<Record<Language, string>>;

const listOf = (phrases: string): string[] => phrases.split(', ');

const symptoms: Readonly<Partial<Record<PresetName, Phrases>>> = {
  alone: {
    en: 'all keys gone after a restart, empty after a reboot, no persistence',
    ko: '재시작 후 데이터 전부 사라짐, 재부팅 후 키가 비어 있음',
  },
  'alone-rdb': {
    en: 'recent writes missing after a crash, data rolled back to the last snapshot, old dump.rdb',
    ko: '장애 후 최근 데이터 유실, 마지막 스냅샷으로 돌아감',
  },
  'alone-aof': {
    en: 'last second lost in a crash or power failure, appendfsync everysec, AOF',
    ko: 'AOF를 켰는데 마지막 1초 유실, 정전',
  },
  replicas: {
    en: 'no automatic failover without Sentinel, promote a replica manually, REPLICAOF NO ONE',
    ko: '센티널 없이 자동 승격 안 됨, 레플리카 수동 승격',
  },
  'stale-reads': {
    en: 'read after write returns an old value, outdated or inconsistent data on a replica',
    ko: '방금 쓴 값이 안 보임, 레플리카에서 읽으면 예전 값, 옛날 데이터 조회',
  },
  chain: {
    en: 'cascading replication, sub-replica gets no updates, intermediate replica down',
    ko: '체인 복제, 중간 레플리카 장애, 하위 레플리카 갱신 안 됨',
  },
  'min-replicas': {
    en: 'NOREPLICAS Not enough good replicas to write, writes rejected while the replica is offline',
    ko: 'NOREPLICAS, 레플리카가 죽으면 쓰기 거부',
  },
  'catching-up': {
    en: 'replica keeps doing a full sync after a short disconnect, backlog too small, PSYNC fails',
    ko: '잠깐 끊겼는데 전체 동기화 반복, 풀 싱크, 백로그 부족',
  },
  sentinel: {
    en: 'how long a Sentinel failover takes, sdown and odown',
    ko: '센티널 페일오버 시간, 센티널 자동 승격',
  },
  'two-masters': {
    en: 'both servers claim to be master, data diverges',
    ko: '마스터가 두 개, 양쪽 데이터가 다름',
  },
  'split-brain': {
    en: 'app keeps writing to the old master after a failover, writes vanish when the network returns',
    ko: '페일오버 후에도 예전 마스터에 계속 쓰기, 네트워크 복구 후 데이터 유실',
  },
  'split-brain-limited': {
    en: 'prevent split brain, stop an isolated master from accepting writes',
    ko: '스플릿 브레인 방지, 고립된 마스터의 쓰기 막기',
  },
  'too-few-sentinels': {
    en: 'Sentinel does not fail over, are 2 sentinels enough, failover-abort-not-elected, no quorum',
    ko: '센티널 2대, 센티널이 페일오버를 안 함, 리더 선출 실패',
  },
  'sentinel-zones': {
    en: 'Sentinel across availability zones or data centers, AZ outage',
    ko: '가용 영역에 센티널 배치, AZ 장애',
  },
  'lost-writes': {
    en: 'OK but the key is gone after a Sentinel failover, lose data, data loss, asynchronous replication',
    ko: 'OK를 받았는데 센티널 페일오버 후 키가 없음, 비동기 복제',
  },
  snapshot: {
    en: 'which keys are in dump.rdb, keys written since the last save',
    ko: 'dump.rdb에 저장된 키, 마지막 저장 이후에 쓴 키',
  },
  'promote-replica': {
    en: 'hot standby, switch the application to the replica',
    ko: '예비 서버, 애플리케이션을 레플리카로 전환',
  },
  'sentinel-failover': {
    en: 'where clients write after a Sentinel failover',
    ko: '센티널 페일오버 후 클라이언트가 쓰는 서버',
  },
  'three-masters': {
    en: 'cluster returns errors for some seconds, downtime during a failover',
    ko: '클러스터 마스터 장애 때 몇 초 동안 오류, 페일오버 다운타임',
  },
  'six-masters-two-replicas': {
    en: 'which replica wins the election and gets promoted, wrong replica promoted',
    ko: '여러 레플리카 중 누가 승격, 선출 순위',
  },
  smallest: {
    en: 'whole cluster down when one node dies, CLUSTERDOWN without replicas, hash slot not served',
    ko: '노드 하나가 죽었는데 클러스터 전체 중단, 레플리카 없는 CLUSTERDOWN',
  },
  'lagging-replica': {
    en: 'acknowledged writes missing after a failover, SET returned OK but the key is gone',
    ko: '페일오버 후 데이터 유실, OK를 받았는데 키가 없음',
  },
  partition: {
    en: 'network partition in a cluster, isolated master stops accepting writes, nodes unreachable',
    ko: '클러스터 네트워크 단절, 네트워크 파티션, 고립된 노드',
  },
  zones: {
    en: 'cluster survives an availability zone outage, multi-AZ, rack or data center down',
    ko: '가용 영역 장애, 멀티 AZ, 데이터 센터 장애',
  },
  'spare-replica': {
    en: 'replica switched to another master by itself, replica migration, orphaned master',
    ko: '레플리카가 저절로 다른 마스터로 이동, 레플리카 마이그레이션',
  },
  upgrade: {
    en: "older replica cannot sync after an upgrade to Valkey, Can't handle RDB format version, mixed versions",
    ko: '업그레이드 후 구버전 레플리카 동기화 실패, RDB 버전 오류',
  },
  'hash-tags': {
    en: 'CROSSSLOT error, multi-key command or transaction fails, put keys on the same node',
    ko: 'CROSSSLOT 오류, 여러 키 명령 실패, 키를 같은 노드에 저장',
  },
  reshard: {
    en: 'errors and redirects during resharding or rebalancing, TRYAGAIN, open slot, interrupted migration, --cluster fix',
    ko: '리샤딩 중 오류, 슬롯 이동 중 TRYAGAIN',
  },
  'atomic-migration': {
    en: 'move slots without ASK redirects or client errors',
    ko: '오류 없이 슬롯 이동, ASK 없는 마이그레이션',
  },
  'too-busy': {
    en: 'high latency and timeouts under load, CPU at 100 %, traffic spike, slow responses',
    ko: '트래픽이 몰리면 응답 느림, 타임아웃, CPU 100 %, 지연 증가',
  },
  'too-big': {
    en: 'out of memory, OOM, maxmemory full, keys disappear without a TTL, evictions, cache misses',
    ko: '메모리 부족, OOM, maxmemory, 키가 저절로 사라짐',
  },
  'scale-out': {
    en: 'all shards overloaded, need more capacity or throughput, add a node under load',
    ko: '모든 마스터 과부하, 노드 추가, 샤드 증설',
  },
  'hot-key': {
    en: 'one shard or node uses much more CPU than the others, uneven load, hotspot, adding nodes does not help',
    ko: '특정 노드 하나만 CPU 높음, 부하 쏠림, 불균형, 핫키',
  },
  cache: {
    en: 'site stays down after a Redis restart, cold cache, cache stampede, thundering herd, database overloaded',
    ko: '캐시 서버 재시작 후 DB 과부하, 캐시 스탬피드, 콜드 캐시',
  },
  orders: {
    en: 'duplicate writes after a failover, command ran twice, retry is not idempotent',
    ko: '페일오버 후 중복 처리, 재시도로 명령이 두 번 실행, 멱등성',
  },
  'fixed-address': {
    en: 'client does not reconnect to the new master, READONLY errors after a failover',
    ko: '페일오버 후 READONLY 오류, 클라이언트가 새 마스터에 연결하지 않음',
  },
  grow: {
    en: 'migrate from a single instance to a cluster, convert standalone to cluster',
    ko: '단일 서버를 클러스터로 전환',
  },
};

/**
 * The search phrases for each task of the manual, keyed by the task's URL. Korean phrases lead to English
 * pages, too.
 */
export const tasks: Readonly<Record<string, string>> = {
  'editor.html#make-a-figure':
    'export PNG, export a picture or image, save a diagram as SVG or animated GIF, screenshot for a blog or slide, transparent background',
  'ko/editor.html#그림-만들기': '이미지 저장, 그림 내보내기, PNG GIF 다운로드, 캡처, 투명 배경',
  'reference/element.html#row:theme': 'dark mode, light mode, change colours, 다크 모드, 테마 변경',
  'reference/element.html#row:lang': 'change the interface language, switch to Korean, 언어 변경, 한국어',
  'reference/element.html#in-slides': 'reveal.js deck, figure in a talk',
  'embedding.html#embed-a-figure': 'put the simulation in my blog or website, 블로그에 삽입, 임베드',
  'articles.html#say-primary':
    'primary instead of master, terminology, inclusive wording, rename master in a figure, 프라이머리, 용어 변경',
  'guide.html#rewind-and-branch': 'undo, go back in time, save my run',
  'guide.html#keyboard-shortcuts': 'hotkeys',
  'tutorial.html#share-it': 'send a link to a colleague or coworker, permalink',
  'ko/tutorial.html#공유하기': '링크 보내기',
  'class.html#in-a-class': 'assign and grade homework, collect results of students',
  'class.html#on-a-projector': 'presentation mode, lecture with a clicker, fullscreen for a conference talk',
  'ko/class.html#프로젝터로-발표하기': '강의실 빔프로젝터, 전체 화면, 크게 띄우기',
  'load.html#remedies': 'scale-in, remove a node without downtime, shrink a cluster, 노드 제거, 스케일 인',
  'application.html#in-your-client-library':
    'Lettuce, Jedis, ioredis, node-redis, redis-py, go-redis, master_for, client timeout and retry options, 클라이언트 라이브러리 설정',
  'install.html#install': 'npm package, command line setup, run locally, 설치',
  'publishing.html#publish-the-site': 'self-host, deploy my own copy, 배포, 호스팅',
  'publishing.html#offline-use': 'without internet, 오프라인',
  'clients.html#test-your-client':
    'connect my app, integration test of failover handling, mock Redis in CI, 클라이언트 테스트, 앱 연결',
  'your-cluster.html#check-your-cluster':
    'what if, which failure stops my design, check my production cluster, single point of failure, paste CLUSTER NODES, 운영 클러스터 점검',
  'your-cluster.html#read-your-logs':
    'analyze log files, timeline of an incident, why did my failover happen, post-mortem, 로그 분석',
  'your-cluster.html#fail-the-build': 'check the topology in CI, fail a GitHub Actions job',
  'study.html#study-a-failover': 'tune the node timeout, try different values, statistics over many runs',
  'docker-compose.html#export-to-docker-compose':
    'reproduce on real Redis in containers, docker-compose.yml, 도커',
  'lessons.html#write-a-lesson': 'create my own quiz or exercise, 레슨 만들기',
  'transcripts.html#set-up-the-world': 'name a client, name or rename a server, 클라이언트 이름, 서버 이름',
  'transcripts.html#write-a-transcript': 'script a custom scenario, 시나리오 작성',
};

export function symptomsOf(scenario: PresetName, language: Language): readonly string[] {
  const phrases = symptoms[scenario]?.[language];
  return phrases ? listOf(phrases) : [];
}

/** Returns the phrases for a passage of the manual, whose `href` is relative to the site's root. */
export function tasksAt(href: string): readonly string[] | undefined {
  const phrases = tasks[href.replace(/^docs\//, '')];
  return phrases ? listOf(phrases) : undefined;
}
