// What has come of a setting, a change of load or a job, in English.
import type { ActionOutcomeTexts, SettingReach, SlotTransfer } from '../texts/story/actionOutcomes.ts';
import { count, list, number } from './format.ts';
import { size } from './load.ts';
import { capital, does, few, names } from './said.ts';
import type { RoleNoun } from './roleNoun.ts';

const MAX_NAMED_KEYS = 4;
const fractions = ['half', 'a third', 'a quarter', 'a fifth', 'a sixth'];

function holders({ nodes, total, areSentinels }: SettingReach): string {
  const noun = areSentinels ? 'sentinels' : 'servers';
  if (nodes.length === total && total > 2) return `All ${few(total)} ${noun} now have`;
  return nodes.length > 3
    ? `${capital(few(nodes.length))} of ${few(total)} ${noun} now have`
    : does(nodes, 'now has', 'now have');
}

const moved =
  (roleNoun: RoleNoun) =>
  ({ from, to, slotCount: slots }: SlotTransfer): string => {
    const fraction = fractions.find((_, at) => Math.abs(slots - 16_384 / (at + 2)) < 8);
    const taken = from.length > 1 && fraction ? `${fraction} of the slots` : count(slots, 'slot', 'slots');
    return `${names(to, roleNoun.masters)} took ${taken}${from.length === 1 ? ` from ${names(from)}` : ''}`;
  };

function ownKeys(keys: readonly string[]): string {
  const more = keys.length - MAX_NAMED_KEYS;
  const listed = list(more > 0 ? [...keys.slice(0, MAX_NAMED_KEYS), `${number(more)} more`] : keys);
  return `${capital(few(keys.length))} of your keys moved${listed && `: ${listed}`}.`;
}

export const actionOutcomes = (roleNoun: RoleNoun): ActionOutcomeTexts => ({
  allServed: 'All keys are served.',
  setting: {
    named: (name, value) => `You set “${name}” to “${value}”`,
    raw: (pairs) => `You set ${list(pairs.map(([parameter, value]) => `${parameter} to ${value}`))}`,
    reach: (of, parameters) =>
      of.nodes.length === 0 ? 'No answer has come yet.' : `${holders(of)} ${parameters ?? 'this setting'}.`,
    refused: (nodes) => `${names(nodes)} refused the setting`,
    priority: 'Sentinels read it every 10 s, and prefer the lowest.',
    unsaved: 'It lasts until a restart, unless CONFIG REWRITE saves it.',
  },
  load: {
    hotKey: (key, { node, share }) =>
      `The key ${key} is hot: ${node} gets ${share > 0.99 ? 'all' : `${Math.round(share * 100)} % of the`} requests`,
    evenKeys: 'Clients now use all keys evenly',
    readsFrom: {
      master: `Clients now read from ${roleNoun.masters} only`,
      replica: 'Clients now read from replicas',
      any: 'Clients now read from replicas, too',
    },
    speed: (node, capacity) =>
      `${node ?? 'Each server'} can now answer ${count(capacity, 'request', 'requests')} a second`,
    valueSize: (bytes) =>
      `Clients now write ${bytes === 0 ? 'short values' : `values of ${bytes < 1024 ? count(bytes, 'byte', 'bytes') : size(bytes)}`}`,
    demand: ({ node, requests, capacity }) =>
      `${node} gets about ${count(requests, 'request', 'requests')} a second, and can answer ${number(capacity)}.`,
    memory: (of) =>
      of
        ? `${of.node} uses about ${number(of.percent)} % of its ${size(of.limit)}.`
        : `No ${roleNoun.master} has a memory limit.`,
  },
  job: {
    running: 'This is under way.',
    joinsAsReplica: (node, master) => ({
      headline: `${node} joins to become a replica of ${master}`,
      line: `Every new node starts as a ${roleNoun.master} without slots. It follows once it knows the others.`,
    }),
    moved: moved(roleNoun),
    left: (node) => ({
      headline: `${node} has left the cluster`,
      line: `Other ${roleNoun.masters} have taken its slots.`,
    }),
    ownKeys,
    keysFollow: 'The keys in a slot move with it.',
    balanced: (skipped) => ({
      headline: 'The rebalance moved no slots',
      line:
        skipped.length > 0
          ? `It skips ${roleNoun.masters} without slots, such as ${skipped[0]}, unless you add --cluster-use-empty-masters.`
          : `The ${roleNoun.masters} already have their shares.`,
    }),
    finished: (tool) => ({
      headline: `${tool} has finished`,
      line: `No slot has changed its ${roleNoun.master}.`,
    }),
    failed: (tool) => `${tool} has failed`,
    refusals: {
      notEmpty: (tool, node) => `${tool} has failed: ${node} is not empty`,
      unreachable: (tool, node) => `${tool} has failed: ${node} cannot be reached`,
      justJoined: (tool, node) => `${tool} has failed: ${node} had only just joined`,
      tooFewNodes: (tool) => `${tool} has failed: it needs at least three ${roleNoun.masters}`,
      needsReplicas: (tool) => `${tool} has failed: a ${roleNoun.master} has too few replicas to take writes`,
      unhealthy: (tool) => `${tool} has failed: the cluster needs a repair first`,
    },
    newcomerWaits: 'A new node answers CLUSTERDOWN for a few seconds before it serves.',
    stopped: 'You stopped the job',
    meanwhile: {
      failed: 'The move of slots has failed.',
      tooEarly: 'The move failed: the new node had only just joined.',
      running: 'The move of slots is under way.',
    },
  },
  replicated: (replica, master) => ({
    headline: `${replica} keeps a copy of ${master}`,
    line: `It is in sync, and ${master} passes each write on to it.`,
  }),
  upgraded: (node, version) => `${node} now runs ${version}`,
  named: (client, name) => ({
    headline: `The client ${client} has connected as “${name}”`,
    line: 'Click it to type its commands.',
  }),
  chaos: (rate) =>
    rate > 0
      ? {
          headline: 'Random faults are on',
          line: `Expect about ${count(rate, 'fault or repair', 'faults or repairs')} a minute.`,
        }
      : { headline: 'Random faults are off', line: 'No further fault will come by itself.' },
});
