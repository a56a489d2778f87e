// English: two worlds side by side.
import type { CompareTexts, Difference } from '../texts/panels/compare.ts';
import type { RoleNoun } from './roleNoun.ts';

function why(of: Difference): string {
  const { has, lacks } = of;
  switch (of.rule) {
    case 'electionDelay':
      return `The failover was faster on ${has}, mainly because ${lacks} has a longer delay before an election.`;
    case 'limitsReconnects':
      return `The failover was faster on ${lacks}, mainly because ${has} pauses between attempts to reconnect, and suspected ${of.node} later.`;
    case 'strangerFails':
      return `${has} marked ${of.node} as failed when it came back with another ID, so its replica took over${of.isEmptied ? `. On ${lacks} the replica copied the empty server, and data was lost` : `; ${lacks} has no such rule`}.`;
    case 'replicatesOpenSlots':
      return `${has} tells replicas of an open slot, so ${of.node} inherited the unfinished move; on ${lacks} it knew nothing of it.`;
    default:
      return `The migration failed on both. ${has} tried again and has finished it, while ${lacks} does not try again.`;
  }
}

export const compare = (roleNoun: RoleNoun): CompareTexts => ({
  lead: 'Two worlds side by side, with the same clients. What you do to one happens to both.',
  leadServed:
    'Two worlds side by side, without your program. To compare with its commands, save a copy in Share and open that.',
  pairs: {
    sentinelCluster: {
      title: 'Sentinel or Cluster?',
      text: 'Both have Redis’s default timeouts. Kill a server, and see what fails in each.',
    },
    clusterGuarded: {
      title: 'Lose writes, or refuse them?',
      text: `A ${roleNoun.master} is cut off. In one world it still answers OK, in the other it refuses writes without a replica.`,
    },
    aloneSentinel: {
      title: 'One server, or a watched group?',
      text: 'Kill n1: the single server stays down until you restart it.',
    },
    aloneCluster: {
      title: `One server, or three ${roleNoun.masters}?`,
      text: 'Both get the same traffic. Drag it up, and see which one is overloaded first.',
    },
    reshardAtomic: {
      title: 'Move a slot key by key, or atomically?',
      text: 'The same reads meet both moves: ASK and TRYAGAIN in one world, one MOVED in the other.',
    },
    rdbAof: {
      title: 'Snapshots, or a log?',
      text: 'Kill n1 and restart it: how many keys come back from the disk?',
    },
  },
  branch: 'Another branch of this run',
  version: 'The same faults on another version',
  setting: 'This world with another setting',
  settingHelp: 'Everything that you did is repeated there.',
  variants: {
    guarded: 'No write without a replica',
    patient: '15 s until a silent node is suspected',
    hasty: '1 s until a silent node is suspected',
    noReplicas: 'No replicas',
    twoReplicas: `Two replicas for each ${roleNoun.master}`,
    partial: 'Keep serving when some slots are lost',
    distant: '50 ms from machine to machine',
    logged: 'Every write logged on disk',
  },
  defaultMark: ' (Redis’s default)',
  withReplica: ['without a replica', 'with a replica'],
  changed: { before: 'the old setting', after: 'the new setting' },
  byDefault: (name) => `default ${name}`,
  others: 'Any other world',
  world: 'World',
  start: 'Compare',
  metrics: 'What clients saw in both worlds',
  metric: 'Metric',
  whose: 'Which story to show',
  seconds: (count) => `${count} s`,
  deployments: {
    standalone: 'One server',
    replication: 'Replication',
    sentinel: 'Sentinel',
    cluster: 'Cluster',
  },
  result: {
    name: 'Result',
    needsAction: 'Cause a fault. It happens in both worlds, and the result appears here.',
    onItsWay: 'The result is on its way.',
    skip: 'Skip to the result',
    show: 'Show the result',
    close: 'Back to the story',
    continueWith: (letter) => `Continue with ${letter}`,
    basis: 'What this rests on',
    share: 'Share',
  },
  equal: 'A and B are the same world: same version, settings and actions.',
  sameFailover: 'The failover took about the same time on both versions.',
  why,
});
