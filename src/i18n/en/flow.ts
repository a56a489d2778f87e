// Flow, in English.
import type { FlowTexts } from '../texts/stage/flow.ts';
import { count, length, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const someOrders = (orders: number, latest: number): string =>
  orders === 1 ? `order ${latest}` : `${number(orders)} orders`;

/** `write` is the word for what a tile stands for. */
export const flow = (roleNoun: RoleNoun, write = 'write', plural = `${write}s`): FlowTexts => ({
  clients: 'clients',
  cut: (oneWay) => (oneWay ? 'network cut one way' : 'network cut'),
  wasCut: 'network was cut',
  scale: (writes) => `1 tile = up to ${count(writes, write, plural)}`,
  delay: (us) => [`link delay ${length(us)}`, `delay ${length(us)}`],
  packetLoss: (percent) => [`link drops ${percent}% of packets`, `${percent}% packet loss`, 'lossy link'],
  initial: [`older ${plural}`, 'earlier', '…'],
  backlog: 'backlog',
  catchUp: {
    behind: (writes) => [`${count(writes, write, plural)} behind`, `${number(writes)} behind`],
    needsPartial: (writes) => [
      `${number(writes)} missing, still in the backlog`,
      'still in the backlog',
      'in the backlog',
    ],
    pastBacklog: () => ['the gap reaches beyond the backlog', 'gap beyond the backlog', 'gap too long'],
    needsFull: () => ['needs a full copy', 'needs all'],
    gotPartial: (writes) => [
      `caught up: only ${count(writes, `${write} was`, `${plural} were`)} sent`,
      `caught up: ${number(writes)} sent`,
      `${number(writes)} sent`,
    ],
    gotFull: () => ['full copy: everything was sent', 'full copy'],
  },
  storage: {
    memory: ['memory: the keys as they are now', 'memory'],
    titles: { rdb: ['snapshot (RDB)', 'RDB'], aof: ['log (AOF)', 'AOF'] },
    written: { rdb: 'now and then', aof: 'every write' },
    loaded: ['loaded at restart', 'loaded'],
    noFile: 'no file',
    age: (seconds) => (seconds < 120 ? `${seconds} s old` : `${number(Math.floor(seconds / 60))} min old`),
    base: (keys) => `base: ${count(keys, 'key', 'keys')}`,
    earlier: (commands) => `${number(commands)} earlier`,
    more: (keys) => `${number(keys)} more`,
    unsynced: (commands) => [
      `${number(commands)} not fsynced: at risk in a power cut`,
      `${number(commands)} not fsynced yet`,
      'not fsynced',
    ],
    unsaved: (writes) => [
      `up to ${count(writes, write, plural)} not on disk`,
      `${number(writes)} not on disk`,
    ],
    sinceRestart: (writes) => [
      `${count(writes, `new ${write}`, `new ${plural}`)} since restart`,
      `${number(writes)} since restart`,
      count(writes, `new ${write}`, `new ${plural}`),
    ],
  },
  orders: {
    same: 'the same order',
    lost: (order) => `order ${order} lost`,
    doubled: (orders, latest) => [`${someOrders(orders, latest)} placed twice`, 'placed twice', 'twice'],
    placedAnyway: (orders, latest) => [
      orders === 1
        ? `order ${latest} failed, but was placed`
        : `${number(orders)} failed orders placed anyway`,
      'failed, but placed',
    ],
  },
  promoted: (leader) => `promoted by ${leader}`,
  strip: (server) => `${plural} on ${server}`,
  bundle: (writes, keys, isOpen) =>
    [
      ...(keys > 0 ? [count(keys, 'initial key', 'initial keys')] : []),
      ...(writes > 0 ? [`${isOpen ? 'at least ' : ''}${count(writes, write, plural)}`] : []),
    ].join(', '),
  states: {
    copied: 'copied',
    'only-here': 'only here',
    'at-risk': 'at risk',
    lost: 'lost',
    dropped: 'lost here, too',
    moved: 'moved away',
    missing: 'not here',
  },
  sentinels: (sentinels) => (sentinels === 1 ? 'sentinel' : 'sentinels'),
  watches: (master) => `watches ${master}`,
  lostPlace: (place) => `${place} is down`,
  outside: 'not in the cluster',
  noClients: ['no clients', 'here'],
  others: (others, areMasters) =>
    areMasters
      ? count(others, `other ${roleNoun.master}`, `other ${roleNoun.masters}`)
      : count(others, 'other server', 'other servers'),
  othersBriefly: 'others',
  report: (from, about) => `${from} reports ${about} as down`,
  inZones: (zones) => `in ${zones.length > 1 ? 'zones' : 'zone'} ${zones.join(', ')}`,
  shown: (shown) => `${number(shown)} shown`,
});
