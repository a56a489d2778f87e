// Fixed English texts for tests of the picture, so that editing a catalogue changes no test.
import { clients } from '../../i18n/en/clients.ts';
import { data } from '../../i18n/en/data.ts';
import { flow } from '../../i18n/en/flow.ts';
import { roleNouns } from '../../i18n/en/roleNoun.ts';
import { stage } from '../../i18n/en/stage.ts';
import type { StageTexts } from '../diagram/input.ts';

const { pin, olderKey } = stage(roleNouns.master);

export const plainTexts: StageTexts = {
  language: 'en',
  stage: 'The cluster',
  data: data(),
  flow: flow(roleNouns.master),
  ofOrders: { data: data('order'), flow: flow(roleNouns.master, 'order') },
  clients,
  pin,
  olderKey,
  serverName: (node) => `${node.name}, ${node.role}, ${node.state}, ${node.address}`,
  role: ({ master }, standing) => (standing === 'replica' ? `replica of ${master ?? '?'}` : standing),
  wasReplica: ['was a replica'],
  wasMaster: ['was master'],
  state({ slots, election }, { kind, doubt }) {
    const owned = slots.map(([first, last]) => `${first}–${last}`).join(' ');
    if (['up', 'serves', 'keepsUp', 'empty'].includes(kind)) return owned === '' ? [] : [`slots ${owned}`];
    if (kind === 'unserved') return [`slots ${owned} not served`, 'not served'];
    if (kind === 'suspected') return [`suspected ${doubt?.have ?? 0}/${doubt?.need ?? 0}`];
    return kind === 'waitingVotes' ? [`needs ${election?.needed ?? 0} votes`] : [kind];
  },
  sentinel: {
    name: ({ name, follows }) => `${name}, sentinel, watches ${follows}`,
    role: () => 'sentinel',
    state: (_, { kind }) => (kind === 'watches' ? [] : [kind]),
  },
  segment: ([first, last], owner) => `slots ${first} to ${last}, ${owner ?? 'nobody'}`,
  partly: { readOnly: 'writes fail', writeOnly: 'reads fail' },
  client: (name) => `client ${name}`,
  link: (master, replica) => `${master} to ${replica}`,
  slot: (slot) => `slot ${slot}`,
  ringCaption: ['16384', 'slots'],
  idle: 'idle',
  hop: (how) => ({ timeout: 'no answer', refused: 'refused', disconnected: 'connection lost' })[how],
  refused: 'refused',
  scriptFailed: 'script failed',
  wroteAndFailed: 'wrote, failed',
  stale: (from) => `from ${from}: old`,
  seeks: 'who is master?',
  migrationEnds: ['gives slots', 'gets slots'],
  redirectTo: (server, how) => (how === 'moved' ? `to ${server}` : server),
  says: (kind) => [kind],
  refusing: ['refuses'],
  voteShortage: ({ have, need }) => [`${have} of ${need} voters`],
  replaces: (master) => `replaces ${master}`,
  suspicion: ['suspects'],
  missingVote: ['no vote'],
  unfit: (why) => [why],
  arrowTo: (receiver, words) => `to ${receiver}: ${words}`,
  rank: (rank) => `rank ${rank}`,
  epoch: (epoch) => `epoch ${epoch}`,
  failing: (requests) => [`${requests}/s fail`],
  place: (zone, host) => `zone ${zone ?? '-'} host ${host ?? '-'}`,
  cut: (oneWay) => (oneWay ? 'one way' : ''),
};
