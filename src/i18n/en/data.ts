// Data in the picture, in English.
import type { DataTexts } from '../data';
import { count, number } from './format';

export const data: DataTexts = {
  keys: (keys) => count(keys, 'key', 'keys'),
  unreplicated: (writes, plus) => [
    [`${number(writes)}${plus} ${writes === 1 && !plus ? 'write' : 'writes'} only here`],
    [`${number(writes)}${plus} only here`],
    [`${number(writes)}${plus} only`, 'here'],
  ],
  atRisk: (writes, isOnDisk) => [
    [`${count(writes, 'write', 'writes')} at risk${isOnDisk ? ' on its disk' : ''}`],
    [count(writes, 'write', 'writes'), 'at risk'],
    [`${number(writes)} at risk`],
    [number(writes), 'at risk'],
  ],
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
  inAll: ([first = '', ...rest]) => [first, [...rest, 'in all'].join(' ')],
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
        'Dots and red crosses',
        'Filled dots are the clients’ writes, and hollow ones their reads. Crosses stand at the server that makes requests fail. At a red bar, none gets through.',
      ],
      [
        'A triangle at the ring',
        'The slot of a hot key, which the workload asks for far more often than for any other.',
      ],
      [
        '“Only here” and “at risk”',
        'Only here: acknowledged writes that no replica has yet. At risk: writes that will be lost if things go on as they are.',
      ],
      [
        '“Lost”',
        'Lost writes and initial keys (those that the run began with), at the server that had the last copy. It stays for a minute after the last loss.',
      ],
      [
        'Memory and disk',
        'A single server’s keys, and those in the file that it would read after a crash. Changes that are not saved are lost in a crash. Changes that are not fsynced are lost in a power cut.',
      ],
    ],
  },
};
