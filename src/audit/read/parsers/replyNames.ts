// The known field names of CLUSTER SHARDS and SENTINEL replies, and the parameter names of redis.conf.
// Parsers use them to tell names from values.
// Source: the replies of Redis 2.8 to 8 and Valkey, and CONFIG GET * of 7.0.

const shardFields =
  'slots nodes id port tls-port ip endpoint hostname role replication-offset health availability-zone';
const sentinelFields =
  'name ip port runid flags pending-commands link-pending-commands link-refcount last-ping-sent last-ok-ping-reply ' +
  'last-ping-reply s-down-time o-down-time down-after-milliseconds info-refresh role-reported role-reported-time ' +
  'config-epoch num-slaves num-other-sentinels quorum failover-timeout parallel-syncs failover-state ' +
  'master-link-down-time master-link-status master-host master-port slave-priority slave-repl-offset ' +
  'replica-priority replica-repl-offset replica-announced last-hello-message voted-leader voted-leader-epoch notification-script client-reconfig-script';
const sentinelNames: ReadonlySet<string> = new Set(sentinelFields.split(' '));
const recordNames: ReadonlySet<string> = new Set([...sentinelNames, ...shardFields.split(' ')]);

export const isSentinelFieldName = (word: string): boolean => sentinelNames.has(word);

export const isReplyFieldName = (word: string): boolean => recordNames.has(word);

/**
 * Whether a word has the form of a field name, such as `last-ping-sent`. Newer sentinels have fields that are
 * not listed here.
 */
export const isDashedName = (word: string): boolean => /^[a-z]{1,40}(?:-[a-z\d]{1,40}){1,8}$/.test(word);

const parameterFamilies =
  'acllog active always aof auto-aof busy client close-on cluster crash disable dynamic enable hash hll ignore io ' +
  'jemalloc latency lazyfree lfu list lua maxmemory min-slaves min-replicas no-appendfsync notify oom proc propagation ' +
  'protected proto rdb repl replica sanitize set shutdown slave slowlog socket stop stream syslog tcp tls tracking zset';
const parameterPrefixes = parameterFamilies.split(' ').map((family) => `${family}-`) as readonly string[];

const redisOnlyParameters: ReadonlySet<string> = new Set(
  'appendfilename appendfsync appendonly dbfilename masterauth primaryauth maxmemory replicaof requirepass slaveof'.split(
    ' ',
  ),
);
const genericParameters: ReadonlySet<string> = new Set(
  (
    'aclfile activedefrag activerehashing aof_rewrite_cpulist appenddirname bgsave_cpulist bind bio_cpulist daemonize ' +
    'databases dir hz logfile loglevel masteruser maxclients pidfile port rdbchecksum rdbcompression save ' +
    'server_cpulist supervised timeout unixsocket unixsocketperm user include loadmodule lookahead primaryuser mptcp unixsocketgroup'
  ).split(' '),
);

/** Whether a word ends in a number, like the title `replica-1`, and so is not a parameter. */
const isNumbered = (word: string): boolean => /-\d+$/.test(word);

/** Whether a word is a parameter that only Redis has. `port` and `timeout` could belong to any program. */
export const isRedisOnlyParameter = (word: string): boolean =>
  redisOnlyParameters.has(word) ||
  (isDashedName(word) &&
    !isNumbered(word) &&
    parameterPrefixes.some((beginning) => word.startsWith(beginning)));

export const isKnownParameter = (word: string): boolean =>
  genericParameters.has(word) || isRedisOnlyParameter(word);

/**
 * Whether a word is a known parameter, or looks like one. Newer versions and modules have names that are not
 * listed here, such as `search-_free-resource-on-thread` and `lua.enable-insecure-api`.
 */
export const mayBeParameter = (word: string): boolean =>
  isKnownParameter(word) ||
  (word.length <= 80 && /^[a-z][a-z\d]*[._-][\w.-]*[a-z][a-z\d]*$/.test(word) && !isNumbered(word));

export const hasSeveralValues = (name: string): boolean =>
  /^(?:save|bind|replicaof|slaveof|client-output-buffer-limit|rename-command|loadmodule|include|oom-score-adj-values|latency-tracking-info-percentiles|shutdown-on-sig\w+|tls-protocols|proc-title-template)$/.test(
    name,
  );
