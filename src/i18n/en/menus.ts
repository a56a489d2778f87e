// Menus, Settings and the guide, in English.
import type { MenuTexts } from '../texts/stage/menus';
import { zoneName } from '../texts/stage/stage';
import { does, names } from './said';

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
  dragHint: 'Drag a line across the picture to cut the network.',
  cannotJoin: 'A server can join once the cluster is healthy and no slots are moving.',
  key: { read: 'Read it', expire: 'Let it expire in 5 s', delete: 'Delete it' },
  value: {
    label: 'Value',
    place: (type, slot, server) => `${type}${slot === null ? '' : ` in slot ${slot}`} on ${server}`,
    missing: 'No running server has this key.',
    shortened: 'This is only the beginning. Read it in the terminal.',
  },
  cannotMove: {
    busy: 'Slots can move once the current move has ended.',
    unhealthy: 'Slots can move once all nodes are well and agree.',
  },
  toWorld: 'Act on everything',
  typeAs: 'Type its commands',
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
      backlog: 'Writes kept for replicas',
      disk: 'On disk',
      fsync: 'Sync the log',
      memory: 'Memory',
      speed: 'Speed of a server',
    },
    target: 'Settings of',
    allServers: 'All servers',
    unreachable: (server) => `${server} takes no commands now, so its settings cannot be changed.`,
    priority: { 0: 'never promoted', 1: 'promoted first', 100: 'the default' },
    notApplied: (present) => `It is still “${present}”. Apply the change:`,
    fromNow: 'From now on',
    sideBySide: 'Side by side',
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
    memoryHint: 'To fill it, click the clients and let them write large values.',
    differing: (servers) => `${does(servers, 'has', 'have', 'servers')} another value.`,
    applyToAll: 'Apply to all servers',
    unsaved: (servers) => `A restart of ${names(servers, 'servers')} undoes this: it is not in redis.conf.`,
    withOldFile: (servers) =>
      `${does(servers, 'has', 'have', 'servers')} an old file, which a restart loads. SAVE and a replica’s full copy still write one.`,
    deleteFiles: 'Delete old files',
  },
};
