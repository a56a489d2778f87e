// Data in the picture, in English.
import type { DataTexts } from '../data';
import { count, number } from './format';

export const data: DataTexts = {
  keys: (keys) => count(keys, 'key', 'keys'),
  unreplicated: (writes, master, plus) => [
    [`${number(writes)}${plus} ${writes === 1 && !plus ? 'write' : 'writes'}`, `only on ${master}`],
    [`${number(writes)}${plus} only`, `on ${master}`],
  ],
  atRisk: (writes, server, isOnDisk) => [
    [count(writes, 'write', 'writes'), `at risk on ${server}${isOnDisk ? '’s disk' : ''}`],
    [number(writes), 'at risk'],
    [`${number(writes)} at risk`],
  ],
  atRiskNarrow: (writes, server) => [number(writes), 'at risk', `on ${server}`],
  lost(writes, keys) {
    const [some, initial] = [count(writes, 'write', 'writes'), count(keys, 'initial key', 'initial keys')];
    if (keys === 0) return [[`${some} lost`], [some, 'lost'], [`${number(writes)} lost`]];
    if (writes === 0) return [[`${initial} lost`], [initial, 'lost'], [count(keys, 'key', 'keys'), 'lost']];
    return [
      [initial, `and ${some} lost`],
      [`${count(keys, 'key', 'keys')},`, some, 'lost'],
    ];
  },
  hot: 'hot key',
  hotKey: (key, slot, percent) => `hot key ${key} in slot ${slot}: about ${percent} % of the workload`,
  spike: (keys, first, last) => `${count(keys, 'key', 'keys')} in slots ${first} to ${last}`,
  inAll: ([first = '', ...rest]) => [first, [...rest, 'in all'].join(' ')],
  at: (lines, server) => [...lines, `on ${server}`],
  memory: 'memory',
  disk: 'disk',
  empty: 'empty',
  file: { rdb: 'snapshot', aof: 'append-only file' },
  unsaved: (changes) => `${count(changes, 'change', 'changes')} not saved`,
  unsynced: (changes) => `${count(changes, 'change', 'changes')} not fsynced`,
  legend: {
    title: 'Data in the picture',
    marks: [
      [
        'Tiles in Flow',
        'A server’s writes, oldest first; old ones take less room. Filled: it has them. Outlined: only here. Framed: in the backlog. Dashed: not here yet. Amber: at risk. Struck out: lost. Pale: in a dead process. With a dot: written after a promotion.',
      ],
      ['Keys beside a master', 'The keys in its memory: what DBSIZE answers, added up over all databases.'],
      [
        'Fine bars in the ring',
        'Where the keys are. Each bar stands for 64 slots, so many keys with one hash tag make a spike. Without slots, the bars only show that there are keys.',
      ],
      [
        'A triangle at the ring',
        'The slot of a hot key, which the workload asks for far more often than for any other.',
      ],
      [
        'A pile at an arrow',
        'Grey, “only on”: acknowledged writes that no replica has yet. Amber, “at risk”: writes that will be lost if things go on as they are. Only the amber piles add up to the writes at risk.',
      ],
      [
        'An empty red pile',
        'Lost writes and initial keys (those that the run began with), at the server that had the last copy. It stays for a minute after the last loss.',
      ],
      [
        'Memory and disk',
        'A single server’s keys, and those in the file that it would read after a crash. Changes that are not saved are lost in a crash. Changes that are not fsynced are lost in a power cut.',
      ],
    ],
  },
};
