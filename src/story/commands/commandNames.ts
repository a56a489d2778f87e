// The names of Redis's commands, so that the field can tell a command from a key without asking the worker.
// Source: the engine's table for Redis 7.0, which the page does not load. A test compares the two.

export const commandNames: ReadonlySet<string> = new Set(
  `
  acl append asking auth bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove blmpop blpop
  brpop brpoplpush bzmpop bzpopmax bzpopmin client cluster command config copy dbsize debug decr decrby del
  discard dump echo eval eval_ro evalsha evalsha_ro exec exists expire expireat expiretime failover fcall
  fcall_ro flushall flushdb function geoadd geodist geohash geopos georadius georadius_ro georadiusbymember
  georadiusbymember_ro geosearch geosearchstore get getbit getdel getex getrange getset hdel hello hexists
  hget hgetall hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hscan hset hsetnx hstrlen hvals incr
  incrby incrbyfloat info keys lastsave latency lcs lindex linsert llen lmove lmpop lolwut lpop lpos lpush
  lpushx lrange lrem lset ltrim memory mget migrate module monitor move mset msetnx multi object persist
  pexpire pexpireat pexpiretime pfadd pfcount pfdebug pfmerge pfselftest ping psetex psubscribe psync pttl
  publish pubsub punsubscribe quit randomkey readonly readwrite rename renamenx replconf replicaof reset
  restore restore-asking role rpop rpoplpush rpush rpushx sadd save scan scard script sdiff sdiffstore
  select set setbit setex setnx setrange shutdown sinter sintercard sinterstore sismember slaveof slowlog
  smembers smismember smove sort sort_ro spop spublish srandmember srem sscan ssubscribe strlen subscribe
  substr sunion sunionstore sunsubscribe swapdb sync time touch ttl type unlink unsubscribe unwatch wait
  watch xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup xrevrange xsetid
  xtrim zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore zlexcount zmpop zmscore
  zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex
  zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
  zunionstore`
    .trim()
    .split(/\s+/),
);

export const isCommandName = (name: string): boolean => commandNames.has(name.toLowerCase());

/** Whether one letter that is added, dropped, changed or swapped with the next turns `a` into `b`. */
function isOneEditApart(a: string, b: string): boolean {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const restsMatch = (inA: number, inB: number): boolean => a.slice(at + inA) === b.slice(at + inB);
  const isSwap = a[at] === b[at + 1] && a[at + 1] === b[at] && restsMatch(2, 2);
  return isSwap || restsMatch(1, 0) || restsMatch(0, 1) || restsMatch(1, 1);
}

/** Returns the command of which an unknown word is a likely misspelling, in upper case. The shortest wins. */
export function closestCommandName(word: string): string | undefined {
  if (word.length < 3 || isCommandName(word)) return undefined;
  return [...commandNames]
    .filter((name) => isOneEditApart(word.toLowerCase(), name))
    .toSorted((a, b) => a.length - b.length)[0]
    ?.toUpperCase();
}
