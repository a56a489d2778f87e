// Menus, Settings and the guide, in English.
import type { MenuTexts } from '../texts/stage/menus.ts';
import { zoneName } from '../texts/stage/stage.ts';

export const menus: MenuTexts = {
  titles: {
    key: (name) => `key ${name}`,
    disk: (name) => `disk of ${name}`,
    zone: (name) => `zone ${zoneName(name)}`,
    slots: (range) => `slots ${range}`,
    cut: (names) => `The network between ${names} and the rest`,
    world: () => 'Everything',
    add: () => 'Add',
  },
  toWorld: 'Act on everything',
  cancel: 'Cancel',
  guide: 'Guide',
  settings: {
    names: {
      nodeTimeout: 'Suspect a node after',
      coverage: 'If a shard is down',
      downAfter: 'Suspect a server after',
      quorum: 'Sentinels that must agree',
      priority: 'Priority as a replica',
      minReplicas: 'Replicas needed to write',
      maxLag: 'A silent replica counts for',
      backlog: 'Writes kept for replicas',
      disk: 'On disk',
      fsync: 'Sync the log',
      memory: 'Memory',
      speed: 'Speed of a server',
      clientTimeout: 'The client gives up after',
      clientRetry: 'After an error, the client',
      clientDiscovery: 'After a failover, it',
      cacheTtl: 'Cached keys expire after',
      databaseRate: 'Database queries a second',
      databaseTimeout: 'A query times out after',
    },
    priority: { 0: 'never promoted', 1: 'promoted first' },
    client: { yes: 'retries', no: 'fails at once', auto: 'follows', fixed: 'keeps its address' },
    coverage: { yes: 'stop all', no: 'serve the rest' },
    disk: {
      nothing: 'nothing',
      snapshots: 'rare snapshots',
      often: 'snapshot every 5 s',
      log: 'every write (AOF)',
    },
    fsync: { always: 'before each reply', everysec: 'once a second', no: 'when the OS does' },
    noLimit: 'no limit',
    evicts: (limit) => `${limit}, evict keys`,
    refuses: (limit) => `${limit}, refuse writes`,
    realSpeed: 'real',
  },
};
