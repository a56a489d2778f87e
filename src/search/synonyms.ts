// Synonyms of the glossary's terms, and the errors that the terms explain. The glossary's page and both
// searches use them.
import type { TermId } from '../i18n/glossary/terms.ts';
import type { Language } from '../runs/languages.ts';

type PhrasesByTerm = Readonly<Partial<Record<TermId, readonly string[]>>>;

export const synonyms: Readonly<Record<Language, PhrasesByTerm>> = {
  en: {
    master: ['primary'],
    replica: ['secondary', 'read replica'],
    replication: ['master-slave replication', 'asynchronous replication'],
    shard: ['partitioning'],
    slot: ['16384 slots', 'CRC16', 'key distribution'],
    clusterBus: ['bus port'],
    nodeTimeout: ['failure detection', 'failover time'],
    quorum: ['majority'],
    failover: ['high availability', 'master failure'],
    rank: ['replica selection'],
    promotion: ['slave promotion'],
    lag: ['replication lag', 'replication delay'],
    fullResync: ['full sync'],
    acknowledged: ['data loss', 'consistency'],
    moved: ['redirect', 'redirection'],
    minority: ['network partition', 'netsplit'],
    replicaof: ['SLAVEOF'],
    stale: ['eventual consistency', 'old value'],
    wait: ['synchronous replication'],
    rdb: ['snapshot', 'persistence', 'BGSAVE'],
    aof: ['AOF', 'persistence', 'durability'],
    splitBrain: ['two masters'],
    scaleUp: ['vertical scaling'],
    scaleOut: ['horizontal scaling', 'add a node'],
    maxmemory: ['eviction', 'out of memory'],
    hotKey: ['hotspot', 'hot shard', 'uneven load'],
    cacheAside: ['look-aside cache', 'cache miss', 'hit ratio'],
    metastable: ['cache stampede', 'thundering herd', 'cold cache'],
    idempotent: ['idempotency', 'duplicate write', 'at least once'],
    zone: ['availability zone'],
    hashTag: ['hashtag', 'curly braces', 'same slot'],
    crossslot: ['multi-key command'],
    backlog: ['replication backlog'],
    partialResync: ['PSYNC', 'partial sync'],
    resharding: ['rebalancing', 'slot migration'],
    manualFailover: ['switchover', 'planned failover'],
    replicaMigration: ['spare replica', 'orphaned master'],
  },
  ko: {
    master: ['프라이머리'],
    replica: ['슬레이브', '복제본'],
    replication: ['리플리케이션', '이중화', '비동기 복제'],
    shard: ['파티셔닝'],
    slot: ['키 분산'],
    nodeTimeout: ['장애 감지'],
    failover: ['장애 조치', '고가용성', '절체'],
    promotion: ['슬레이브 승격'],
    fullResync: ['풀 싱크', '전체 동기화'],
    acknowledged: ['데이터 유실', '일관성'],
    moved: ['리다이렉트'],
    minority: ['네트워크 파티션', '네트워크 단절'],
    sentinel: ['센티넬'],
    sentinelQuorum: ['정족수'],
    rdb: ['스냅샷', '영속성'],
    aof: ['영속성'],
    scaleUp: ['수직 확장'],
    scaleOut: ['수평 확장', '노드 추가'],
    maxmemory: ['메모리 부족'],
    cacheAside: ['룩 어사이드', '캐시 미스', '캐시 히트율'],
    metastable: ['캐시 스탬피드'],
    idempotent: ['중복 쓰기'],
    zone: ['가용 영역'],
    hashTag: ['중괄호'],
    crossslot: ['멀티 키 명령'],
    partialResync: ['부분 동기화'],
    resharding: ['리밸런싱', '슬롯 이동'],
  },
};

/**
 * The errors that each term explains: codes, and distinctive fragments of messages from servers and client
 * libraries.
 */
const errorsByTerm: PhrasesByTerm = {
  moved: ['too many cluster redirections', 'cluster attempts left'],
  ask: ['ASKING'],
  crossslot: ['hash to the same slot', 'same key slot'],
  readonly: ['read only replica', 'read only slave'],
  clusterdown: ['cluster is down', 'hash slot not served'],
  fullCoverage: ['slots are covered', 'slots are not covered', 'hash slot not served'],
  slotTable: ['refresh slots cache'],
  minReplicas: ['NOREPLICAS', 'not enough good replicas'],
  maxmemory: ['OOM'],
  stale: ['MASTERDOWN'],
  rdb: ['loading the dataset', 'MISCONF'],
  standalone: ['cluster support disabled'],
  sentinel: [
    'no master found',
    'no such master',
    'sentinels are unreachable',
    'NOGOODSLAVE',
    'no-good-slave',
    '+switch-master',
  ],
  sdown: ['+sdown'],
  odown: ['+odown'],
  sentinelQuorum: ['NOQUORUM'],
  leader: ['failover-abort-not-elected'],
  backlog: ['lack of backlog'],
  partialResync: ['partial resynchronization'],
  resharding: ['slots are open'],
};

/** Returns the errors that a term explains. A term whose word is in capitals is an error's code itself. */
export const errorsOf = (id: TermId, word: string): string[] => [
  ...(/^[A-Z]+$/.test(word) ? [word] : []),
  ...(errorsByTerm[id] ?? []),
];
