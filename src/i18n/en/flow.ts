// Flow, in English.
import type { FlowTexts } from '../flow';
import { count, number } from './format';

export const flow: FlowTexts = {
  clients: 'clients',
  cut: (oneWay) => (oneWay ? 'network cut one way' : 'network cut'),
  scale: (writes) => (writes === 1 ? 'a tile is 1 write' : `a tile is up to ${number(writes)} writes`),
  inMemory: 'in memory',
  promoted: ['since its promotion', 'new'],
  strip: (server, isDisk) => (isDisk ? `writes on the disk of ${server}` : `writes on ${server}`),
  bundle: (writes, keys, isOpen) =>
    [
      ...(keys > 0 ? [count(keys, 'initial key', 'initial keys')] : []),
      ...(writes > 0 ? [`${isOpen ? 'at least ' : ''}${count(writes, 'write', 'writes')}`] : []),
    ].join(', '),
  states: {
    copied: 'copied',
    'only-here': 'only here',
    'at-risk': 'at risk',
    lost: 'lost',
    missing: 'not here',
  },
  watches: (master) => `watches ${master}`,
  lostPlace: (place) => `${place} is lost`,
  outside: 'not in the cluster',
  noClients: ['no clients', 'here'],
  others: (others, areMasters) =>
    areMasters
      ? count(others, 'other master', 'other masters')
      : count(others, 'other server', 'other servers'),
  shown: (shown) => `${number(shown)} shown`,
};
