// The fixed texts of worlds without slots, in English.
import type { SlotlessLabels } from '../../texts/stage/slotless.ts';
import { count } from '../format.ts';
import type { RoleNoun } from '../roleNoun.ts';

export const distributions = {
  uniform: 'all alike',
  zipf: 'Zipf: few often, many rarely',
  hot: 'one hot key takes half',
  tagged: 'groups with a hash tag',
  alphabet: 'a, b, c in turn',
  gapless: 'a, b, c, retrying a failed key',
};

export const labels = (roleNoun: RoleNoun): SlotlessLabels => ({
  deployments: {
    standalone: {
      name: 'Standalone',
      survives: 'No server takes over, and data that was not on disk is lost',
    },
    replication: {
      name: 'Replication',
      survives: `Replicas keep a copy. If the ${roleNoun.master} fails, a person has to switch to one`,
    },
    sentinel: {
      name: 'Sentinel',
      survives: `Sentinels notice a dead ${roleNoun.master}, agree, and promote a replica within seconds`,
    },
    cluster: {
      name: 'Cluster',
      survives: `Keys are spread over many ${roleNoun.masters}. If one fails, its replica takes over within seconds`,
    },
  },
  version: {
    ofA: 'Version of world A',
    twoWorlds:
      'Another version starts both worlds again, and B keeps its own. Choosing a scenario ends the comparison.',
    twoBranches: 'Choosing a version or a scenario ends the comparison.',
    upgrade: 'This scenario begins on Redis 7.0. Choose the version that it upgrades to.',
    atomic: 'This scenario needs atomic migration, which Redis 7.0 does not have.',
    changed: (actions, version) =>
      `${count(actions, 'action of this run was', 'actions of this run were')} changed to fit ${version}.`,
  },
  tools: {
    terminal: 'redis-cli, on any server',
    writes: 'What became of each write',
    figures: 'Requests, errors, response time and lag',
    compare: 'Two worlds with the same faults',
  },
  distributions,
  verdicts: 'Says down',
  vote: 'Vote',
  epoch: 'Epoch',
  votedFor: (name, epoch) => `${name} in epoch ${epoch}`,
  failover: 'Failover',
  watches: 'Watches',
  knows: 'Knows',
  known: (replicas, sentinels) =>
    `${count(replicas, 'replica', 'replicas')}, ${count(sentinels, 'other sentinel', 'other sentinels')}`,
  none: 'none',
  memory: 'Memory',
  zone: 'Zone',
  said: {
    title: 'Sent and answered',
    interrupt: 'Interrupt',
    ended: (ok) => (ok ? '— done' : '— ended with an error'),
    older: 'Older lines are not shown; Share has all',
    shortened: 'Shortened; Share has all',
    answeredBy: (server) => `answered by ${server}`,
  },
  memoryOf: (copies) => `memory of ${count(copies, 'copy', 'copies')}`,
});
