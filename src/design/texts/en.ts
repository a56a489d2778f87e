// The design board, in English.
import { count, list, number } from '../../i18n/en/format.ts';
import type { Total } from '../scorecard.ts';
import { zoneLabel } from './zoneLabel.ts';
import type { DesignTexts } from './types.ts';

const lower = (zone: string): string => zone.replace(/^Zone /, 'zone ');

function outcome({ lost, atRisk, failed, doubled }: Total): string {
  const clauses = (
    [
      [lost, 'is lost', 'are lost'],
      [atRisk, 'is about to be lost', 'are about to be lost'],
      [failed, 'fails', 'fail'],
      [lost + atRisk + failed > 0 ? 0 : doubled, 'is placed twice', 'are placed twice'],
    ] as const
  ).filter(([orders]) => orders > 0);
  return clauses
    .map(([orders, one, many], index) => {
      const subject = index === 0 ? count(orders, 'order', 'orders') : number(orders);
      return `${subject} ${orders === 1 ? one : many}`;
    })
    .join(' and ');
}

const disks = { nothing: 'nothing on disk', snapshot: 'snapshots', log: 'an append-only file' } as const;

export const en: DesignTexts = {
  zone: (name) => zoneLabel(name, 'Zone'),
  summary({ deployment, masters, replicas, sentinels, disk }) {
    if (deployment === 'standalone') return `One server, with ${disks[disk]}`;
    const parts = list([
      count(masters, 'master', 'masters'),
      replicas > 0 ? count(replicas, 'replica', 'replicas') : 'no replica',
      ...(sentinels > 0 ? [count(sentinels, 'sentinel', 'sentinels')] : []),
    ]);
    return `${{ replication: 'Replication', sentinel: 'Sentinel', cluster: 'Cluster' }[deployment]}, with ${parts}`;
  },
  timeout: (length, usual) => `Timeout ${length} (Redis’s default${usual ? ` is ${usual}` : ''})`,
  headlines: {
    worst(fault, zone, total) {
      const conditions = {
        crash: `If Redis crashes in ${lower(zone)}`,
        power: `If ${lower(zone)} loses power`,
        split: `If ${lower(zone)} is cut off`,
        rush: 'In a rush',
      };
      return `${conditions[fault]}, ${outcome(total)}`;
    },
    served: 'Every order is served',
    running: 'Running the faults …',
    addMaster: 'Add a master',
    failsBefore: 'Orders fail before any fault',
    waitsForPress: 'The faults have not been run yet',
    tooLarge: (servers, zones) => `The scorecard takes at most ${servers} servers and ${zones} zones`,
    tooManyMessages:
      'There are too many messages to score. Use fewer servers or sentinels, or a longer timeout',
    broken: 'The faults could not be run',
  },
  board: {
    shop: 'your shop',
    dragHint: 'Drag into a zone',
    wasDealt: 'These servers had no zone, so each was given one.',
    roles: { master: 'master', replica: 'replica', sentinel: 'sentinel' },
    newPieces: { master: 'a master', replica: 'a replica', sentinel: 'a sentinel' },
    add: { master: 'Add a master', replica: 'Add a replica', sentinel: 'Add a sentinel' },
    sentinelsLeft: 'A cluster needs no sentinels.',
    purposes: {
      master: 'takes orders',
      replica: 'keeps a copy of them',
      sentinel: 'promotes a replica if the master fails',
    },
    noSentinelsInCluster: 'A cluster needs none',
    addTo: (zone) => `Add to ${lower(zone)}`,
    replicaOf: (master) => ['replica', `of ${master}`],
    piece: (name, role, zone, master) =>
      `${name}, ${role}${master ? ` of ${master}` : ''}, in ${lower(zone)}`,
    moveTo: (zone) => `Move to ${lower(zone)}`,
    replicate: (master) => `Make it a replica of ${master}`,
    remove: (name) => `Remove ${name}`,
    masters: 'Masters',
    replicasEach: 'Replicas of each',
    servers: (servers) => count(servers, 'server', 'servers'),
  },
  scorecard: {
    name: 'Scorecard',
    rows: {
      crash: { title: 'Redis crashes', detail: 'and restarts after 1 s' },
      power: { title: 'The power fails', detail: 'for 40 s' },
      split: { title: 'The zone is cut off', detail: 'for 40 s; bad case: the shop still reaches it' },
      rush: { title: 'A rush of customers', detail: '240 orders/s for 20 s; servers slowed to 100/s' },
    },
    counts: ({ lost, atRisk, failed, doubled }) =>
      [
        lost > 0 && `${number(lost)} lost`,
        atRisk > 0 && `${number(atRisk)} at risk`,
        failed > 0 && `${number(failed)} ${failed === 1 ? 'fails' : 'fail'}`,
        doubled > 0 && `${number(doubled)} twice`,
      ]
        .filter(Boolean)
        .join(', ') || 'all served',
    was: (counts) => `before: ${counts}`,
    stillWait: (orders) =>
      `This counts ${count(orders, 'order that still waits', 'orders that still wait')}.`,
    nothingToSplit: 'With one zone, there is nothing to split.',
    running: 'running',
    watch: 'Watch',
    run: 'Run the faults',
    retry: 'Try again',
    legend: { served: 'served', failed: 'failed', lost: 'confirmed, then lost' },
    beginsEmpty: 'A run begins 2 s before its fault. Without a log, a real server would lose far more.',
    eachBox: 'Each box is one run, with 20 orders a second.',
    orderLists: {
      each: 'Orders are spread over all masters.',
      one: 'All orders go to one list, on one master.',
    },
    notTested: {
      title: 'What is not tested',
      text: 'The scorecard does not test two faults at once, full memory, a lost disk, upgrades, logins, reads, or commands on several keys. Each box is one seed, so small differences are luck.',
    },
  },
  settings: {
    name: 'Settings',
    disk: 'On disk',
    disks: { nothing: 'nothing', snapshot: 'snapshot', log: 'log' },
    timeout: (length) => `Fail over after ${length}`,
    noTimeout: 'Fail over after …',
    needsFailover: 'needs sentinels or a cluster',
    redisDefault: (length) => `Redis’s default: ${length}`,
    onlyWithReplica: 'Write only with a replica',
    all: 'All settings',
    orderLists: 'Lists of orders',
    orderListChoices: { each: 'one on each master', one: 'only one' },
    asText: 'Edit as text',
    apply: 'Apply',
    mistake: (line, message) => `Line ${line}: ${message}`,
    ignoresActions: 'A design has only a first line and server lines. Remove the actions.',
  },
  page: {
    undo: 'Undo',
    compare: 'Keep and compare',
    play: 'Play',
    watchWorst: 'Watch the worst run',
    back: 'Back to the design',
    design: (letter) => `Design ${letter}`,
    close: (letter) => `Close design ${letter}`,
    edited: 'The design to change',
    usualChoice: {
      title: 'Which is the usual choice?',
      sentinel:
        'Sentinel, while the data and the traffic fit on one master. Fewer servers hold data, and every command works.',
      cluster:
        'Cluster, when one master is too small or too slow. The keys of one command must then share a hash slot, and a single busy key gains nothing.',
    },
  },
  share: {
    title: (designs) => (designs > 1 ? 'Share both designs' : 'Share this design'),
    link: 'Link to this design',
    tooLong: 'This design is too large for a link. Copy it from “Edit as text”.',
    picture: 'Picture',
    savePicture: 'Save picture',
    copySettings: 'Copy settings',
    settingsCopied: (files) => `The lines for ${files.join(' and ')} are on the clipboard.`,
    compose: (letter) => (letter ? `Save ${letter}’s compose.yaml` : 'Save compose.yaml'),
  },
  picture: {
    on: 'on',
    off: 'off',
    quorum: (quorum, sentinels) => `quorum ${quorum} of ${sentinels}`,
    otherSettings: (lines) => `Other settings: ${lines}`,
    ownSettings: 'Some servers have settings of their own.',
    total: (counts) => `Total: ${counts}`,
    reading:
      'A box stands below the zone that its fault strikes. Time runs from left to right, until 25 s after the fault has ended.',
    sentinelsInSplit:
      'While a zone is cut off, the shop reaches every server, but only the sentinels in that zone. If the shop loses the zone too, see the power cut.',
    seed: (seeds) => `seed ${seeds}`,
  },
  causes: {
    noLog: [
      'Redis keeps the orders in memory, and restarts with only what is on its disk.',
      'Set “On disk” to log. Redis then appends each order to a file.',
    ],
    unsynced: [
      'The last orders were in the file, but the system had not yet written them to the disk.',
      'A replica in another zone has them, if it takes over. appendfsync always writes each order at once.',
    ],
    hastyFailover: [
      'The timeout runs out before the restarted master answers. A replica takes over while the old master is back and takes orders.',
      'Make “Fail over after” longer. The restart alone takes a second.',
    ],
    cutOffMaster: [
      'The cut-off master goes on confirming orders while a replica replaces it. When the network is back, it drops them.',
      'With “Write only with a replica”, a master that is alone soon refuses orders. A new master then needs a replica too.',
    ],
    cutOffMasterInCluster: [
      'A cut-off master of a cluster stops by itself, but only after the timeout. The orders that it confirms until then are lost.',
      'Shorten “Fail over after”, but keep it well above the second that a restart takes.',
    ],
    cutOffWithReplica: [
      'The cut-off master still has a replica in its own zone, so it goes on confirming orders. They are lost later.',
      'Move that replica to another zone.',
    ],
    secondMaster: [
      'The cut-off zone has enough sentinels to promote a replica, although the master still runs. One of the two masters later drops its orders.',
      'Put one sentinel into each of three zones, so that no zone decides alone.',
    ],
    lateRefusal: [
      'The cut-off master confirms orders until it notices that its replicas are gone. Those orders are lost.',
      'It notices after min-replicas-max-lag, which is under “All settings”. 2 s is short enough.',
    ],
    tooFewReplicas: [
      'With “Write only with a replica”, a master refuses orders while it has no replica.',
      'Add replicas until the master has one after any fault, or turn that setting off.',
    ],
    tooFewReplicasInCluster: [
      '“Write only with a replica” does harm here: after a fault, some master has no replica left, and refuses orders.',
      'Turn it off. In a cluster, a cut-off master stops by itself after the timeout.',
    ],
    noReplica: [
      'A master is gone, and it has no replica that could take over.',
      'Give each master a replica in another zone.',
    ],
    replicaInSameZone: [
      'A master and its replica are in the same zone, so both are gone.',
      'Move the replica to another zone.',
    ],
    noSentinels: [
      'The replica has the orders, but it never takes over by itself.',
      'Sentinels promote a replica. Put one into each of three zones.',
    ],
    tooFewSentinels: [
      'Too few sentinels are left. A failover needs the quorum, and a majority of all sentinels.',
      'Put one sentinel into each of three zones, so that two are always left.',
    ],
    highQuorum: [
      'Most sentinels are left, but fewer than the quorum. So they never agree that the master is down.',
      'Under “All settings”, lower the quorum to a majority of the sentinels.',
    ],
    tooFewMasters: [
      'Too few masters are left. A replica needs the votes of a majority of all masters.',
      'Put one master into each of three zones, so that two are always left.',
    ],
    slowFailover: [
      'A replica takes over only after the timeout (“Fail over after”), and orders fail until then.',
      'Shorten “Fail over after”, but keep it well above the second that a restart takes.',
    ],
    overloaded: [
      'Each master takes 100 orders a second here, and 240 arrive. Replicas take no writes.',
      'A cluster spreads the orders over its masters. Use three, each with a replica in another zone.',
    ],
    password: [
      'The simulated shop cannot log in, and a password is left out of the runs only if all servers know it.',
      'Give all of them the same requirepass and masterauth.',
    ],
    other: [
      'Press the worst box to see what happens in its run.',
      'Change one thing at a time, and watch the totals.',
    ],
  },
};
