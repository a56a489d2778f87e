// The types of values in an RDB file of Redis 5 or later. Source: RDB_TYPE_… in rdb.h.

export const TYPES = {
  string: 0,
  list: 1,
  set: 2,
  hash: 4,
  zset: 5,
  intset: 11,
  zsetZiplist: 12,
  hashZiplist: 13,
  quicklistOf5: 14,
  streamOf5: 15,
  hashListpack: 16,
  zsetListpack: 17,
  quicklist: 18,
  stream: 19,
  setListpack: 20,
  streamWithActiveTimes: 21,
  streamOf88: 27,
} as const;
