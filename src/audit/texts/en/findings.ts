// English: what is wrong with a deployment that was pasted, what it costs, and what to do.
// The data of each finding is described in src/audit/findings/types.ts.
import { placeOf } from '../findings';
import type { FindingTexts } from '../findings';
import { rangesText } from '../../../i18n/format';
import type { Range } from '../../read/topology';
import { placementFindings } from './findingsPlacement';
import { sentinelFindings } from './findingsSentinels';
import { settingFindings } from './findingsSettings';
import { fix, names, whileMixed } from './fix';
import { count, list } from '../../../i18n/en/format';
import { beforeFix, joinAnew, saveFirst, withoutHeir } from './lostSlots';
import { dropImportMark, endMove } from './openSlots';
import { beforePromotion } from './promotion';
import { failedMasterToDo, masterDownToDo, upgradeFirst } from './recovery';
import { slotMigration } from './slotMigration';
import { twoMasters } from './twoMasters';

const slotsOf = (ranges: readonly Range[]): string => {
  const [first] = ranges;
  if (!first) return 'its slots';
  const isOne = ranges.length === 1 && first?.[0] === first?.[1];
  return `${isOne ? 'slot' : 'slots'} ${rangesText(ranges, (more) => `and ${count(more, 'more range', 'more ranges')}`)}`;
};
const has = (all: readonly string[]): string => (all.length === 1 ? 'has' : 'have');
const does = (all: readonly string[]): string => (all.length === 1 ? 'does' : 'do');
const them = (all: readonly unknown[]): string => (all.length === 1 ? 'it' : 'them');
const sentences = (...all: readonly (string | false)[]): string =>
  all.filter((one) => one !== false).join(' ');

const notServed = (slots: readonly Range[]): string =>
  `The keys of ${slotsOf(slots)} are refused, and by default all others are, too.`;
const firstBringBack = (unreachable: readonly string[]): string =>
  `Promote the replica of a dead master before you start that master, or the replica may lose its data. Then bring back ${names(unreachable)}: redis-cli fixes slots only while it reaches all masters.`;
const clearSlotless = (unreachable: readonly string[]): string =>
  `redis-cli fixes slots only while it reaches all masters, even those without slots, such as ${names(unreachable)}. Start ${them(unreachable)} again, or remove ${them(unreachable)} with CLUSTER FORGET on every node. Then paste the cluster again.`;

const places = {
  shell: 'in a shell',
  everySentinel: 'on every sentinel',
  sentinel: 'on a sentinel',
  server: 'on a server',
};

const ifRunning = 'If a server runs and counts as down, check its password and the network.';

export const findings: FindingTexts = {
  heading: (n) => count(n, 'finding', 'findings'),
  none: 'Nothing is wrong in what these texts show.',
  noneUnplaced: (unknown) =>
    `No finding so far, but the ${unknown === 'both' ? 'hosts and zones' : unknown} are unknown: a master may share one with its replicas.`,
  fix,
  severities: {
    down: 'Failing now',
    unjudged: 'Cannot be judged',
    risk: 'At the next fault',
    hint: 'Worth knowing',
  },
  where: (step) =>
    (step.address ? `${step.on} (${step.address})` : (step.on ?? places[placeOf(step)])) +
    (step.mayBeDead ? ', if it answers' : ''),
  cost: 'Cost',
  rule: 'Rule',
  todo: 'What to do',
  readAgain: 'Paste the output again after each change: the other commands may then differ.',
  afterRepair: 'Change nothing here yet. Repair what is failing now, then paste the output again.',
  afterLastCopy:
    'Change nothing here yet. Rescue the last copy of the data first, then paste the output again.',
  afterMigration: 'Change nothing here yet. Let the slot migration end, then paste the output again.',
  afterUpgrade: (servers) =>
    `Change nothing here yet: ${names(servers)} may be unable to read the snapshots of a newer master. Upgrade ${them(servers)} first, then paste the output again, with INFO server of every server.`,
  whileMixed,
  askProvider: (provider) =>
    `${provider} runs these servers. Look at them in its console, and make any change there.`,
  beforePromotion,
  of: {
    ...placementFindings,
    ...sentinelFindings,
    ...settingFindings,
    failedMaster: ({ master, slots, why, ...others }) => ({
      title: {
        noReplica: `${master} has failed, and no replica can replace it`,
        noMajority: `${master} is down, and too few masters run to replace it`,
        forbidden: `${master} has failed, and its replicas may not replace it`,
        oldData: `${master} has failed, and no replica has replaced it`,
        suspected: `${master} does not answer the server that was asked`,
        soon: `${master} has failed, and no replica has replaced it yet`,
        managed: `${master} is down`,
      }[why],
      cost: sentences(
        why === 'suspected'
          ? `If it is down, the keys of ${slotsOf(slots)} are not served until a replica takes over.`
          : notServed(slots),
        others.addresses !== undefined &&
          `${master} is a node id. Its address is among those that redis-cli could not connect to: ${names(others.addresses)}. CLUSTER NODES on a running node tells which.`,
      ),
      rule: {
        noReplica: 'Only a running replica of the failed master can take over its slots.',
        noMajority:
          'Without a majority of all masters with slots, fail? never turns into fail and no replica is elected, so this does not end by itself.',
        forbidden: 'With cluster-replica-no-failover yes, a replica takes over only when it is told to.',
        oldData:
          'A replica takes over within seconds, or never, if its data is older than cluster-replica-validity-factor allows.',
        suspected:
          'A master has failed when a majority of the masters suspects it. One alone may only have a broken link.',
        managed: 'A managed service replaces masters by rules of its own.',
        soon: 'A replica takes over within seconds, unless its data is older than cluster-replica-validity-factor allows.',
      }[why],
      ...failedMasterToDo({ master, slots, why, ...others }),
    }),
    cutOff: ({ servers, mend }) => ({
      title: `${names(servers)} ${does(servers)} not reach a majority of the masters`,
      cost: 'Such a node answers CLUSTERDOWN, although it runs.',
      rule: 'Nodes look for each other at the addresses in nodes.conf. If all addresses change at once, none finds another.',
      todo:
        mend.length > 0
          ? 'Check with CLUSTER MYID that each new address is a node of this cluster. This tells the nodes where the others are now, and keeps all data. Do the same for any other node that has moved.'
          : 'Check the bus port (the port + 10,000) between the nodes, in both directions, and start any that do not run. A master without appendonly yes comes back with less than its replicas have, and they drop the rest: first run SAVE on them, and copy the files. If addresses have changed, send one node CLUSTER MEET with the new address of each other node.',
    }),
    lostAddress: ({
      master,
      slots,
      replicas,
      replicas: [heir],
      mend,
      mayBeEmpty,
      isFailed,
      isForgotten,
      ...left
    }) => ({
      title: `${master} has lost its address, but still owns ${slotsOf(slots)}`,
      cost: isFailed
        ? notServed(slots)
        : 'No key in these slots can be read or written, although CLUSTER INFO says ok.',
      rule: 'A server has a new id after CLUSTER RESET HARD or without its nodes.conf, and the old id never answers again.',
      todo:
        heir === undefined
          ? withoutHeir(left, mend.length > 0)
          : isForgotten
            ? saveFirst(replicas)
            : mayBeEmpty
              ? `Do not promote ${heir} unless DBSIZE shows its keys: it has never synced since it started, and may be empty. Look for the data of ${master} on its disk or in a backup first.`
              : mend.length > 0
                ? `This makes ${heir} the master. Then read again, and remove the old id.`
                : `First bring back the other masters. Then send CLUSTER FAILOVER FORCE to ${heir}.`,
    }),
    unownedSlots: ({ slots, unreachable, stranded, hasOpenSlots, mend }) => ({
      title: `No master owns ${slotsOf(slots)}`,
      cost: notServed(slots),
      rule: 'With cluster-require-full-coverage yes, the default, a cluster serves keys only while every slot has an owner.',
      todo: stranded
        ? saveFirst(stranded)
        : unreachable.length > 0
          ? firstBringBack(unreachable)
          : hasOpenSlots
            ? 'Check that CLUSTER NODES on another node says the same. Then send CLUSTER ADDSLOTS with these slots to the master that had them, which may still have their keys. Do not use redis-cli --cluster fix: other slots are half moved, and it can delete their keys.'
            : mend.length === 0
              ? 'This text may not show their owner. Add CLUSTER INFO, and CLUSTER NODES from other running nodes, before you assign any slot.'
              : `Check that CLUSTER NODES on another node says the same. ${beforeFix} If the server that had these slots still runs, bring it back with CLUSTER MEET, which works only a minute after a CLUSTER FORGET. If it is in the cluster and has given them up, send it CLUSTER ADDSLOTS with them. Otherwise, this gives each slot to a master, not always to the one that has its keys: keys on any other server are given up. It also closes open slots, and can delete their keys: do not run it if --cluster check lists any.`,
    }),
    twoOwners: ({ slots, masters, loser }) => ({
      title: `${list(masters)} both claim ${slotsOf(slots)}`,
      cost: `Writes to ${loser ?? 'one of them'} will be lost in these slots.`,
      rule: 'When the two hear each other, the one with the smaller config epoch gives up the slots and deletes their keys.',
      todo: 'Open the bus port (the port + 10,000) between them, in both directions. If it is open, read both again: the texts may be of different times.',
    }),
    openSlots: (finding) => ({
      title: `The move of ${slotsOf(finding.slots)} from ${finding.from} to ${list([finding.to, ...(finding.others ?? [])])} has not ended`,
      cost: finding.stranded
        ? `Clients do not find the keys that have moved to ${finding.to}: ${finding.from} has the slots now, and does not know about the move.`
        : finding.isReplicated
          ? 'Commands with several keys can fail with TRYAGAIN.'
          : 'Commands with several keys can fail with TRYAGAIN, and after a failover, keys that have moved cannot be found.',
      rule: finding.isReplicated
        ? 'The replicas know about the move, too, so it outlasts a failover. Nothing ends it by itself.'
        : 'Only the two masters know about the move. Their replicas do not, and nothing ends it by itself.',
      ...(finding.successor === undefined && finding.mend.length === 0 && finding.unreachable.length > 0
        ? { todo: (finding.areSlotless ? clearSlotless : firstBringBack)(finding.unreachable) }
        : endMove(finding)),
    }),
    slotMigration: (finding) =>
      slotMigration(finding, finding.slots.length > 0 ? slotsOf(finding.slots) : null),
    twoMasters,
    masterDown: (finding) => ({
      title: `The master ${finding.master} does not answer`,
      cost: 'If it is down for the clients, too, no write is possible until it is back or a replica has replaced it.',
      rule: 'A replica becomes the master only when sentinels or a person promote it.',
      ...masterDownToDo(finding),
    }),
    fewMasters: ({ masters }) => ({
      title:
        masters.length === 1
          ? `Only ${names(masters)} has slots`
          : `Only two masters have slots: ${names(masters)}`,
      cost: `If ${masters.length === 1 ? 'it' : 'one of them'} fails, its replicas cannot take over by themselves.`,
      rule: 'An election needs the votes of a majority of all masters with slots. The failed one counts, but cannot vote.',
      todo: 'Add a third master and a replica with redis-cli --cluster add-node, then give it slots with --cluster rebalance --cluster-use-empty-masters.',
    }),
    noReplica: ({ masters, down, left, mend, replaced, oldIds, mayTakeBack }) => ({
      title: `${names(masters)} ${has(masters)} no ${down.length > 0 ? 'running ' : ''}replica`,
      cost: `If ${masters.length === 1 ? 'it' : 'one of them'} fails, its data is missing until it is started again.`,
      rule: 'Only a running replica can take the place of a failed master.',
      todo: sentences(
        down.length > 0 && `Start ${names(down)} again. ${ifRunning}`,
        replaced !== undefined &&
          `Start ${names(replaced)} again, with nodes.conf in place: a replaced master becomes a replica of its successor.`,
        (down.length > 0 || replaced !== undefined) && upgradeFirst,
        mayTakeBack === true && dropImportMark,
        mend.length > 0 &&
          `${replaced ? 'If that is not possible, these' : 'These'} commands of the fix move servers here that are not missed elsewhere.`,
        left.length > 0 &&
          down.length === 0 &&
          (replaced
            ? 'Add a replica only where one is still missing after that.'
            : `Add a replica for ${names(left)}.`),
        left.length > 0 && down.length === 0 && oldIds !== undefined && joinAnew(oldIds),
      ),
    }),
    unfitReplica: ({ replica, master, why, mend }) => ({
      title: {
        noMaster: `${replica} is a replica of an unknown master`,
        noSlots: `${replica} copies ${master ?? ''}, which has no slots`,
        ofReplica: `${replica} copies ${master ?? ''}, which is a replica itself`,
      }[why],
      cost:
        why === 'ofReplica'
          ? `${replica} cannot replace the master until it copies it directly, which it should do by itself.`
          : `${replica} cannot replace a failed master.`,
      rule: {
        noMaster: 'A replica takes over only from a master that it knows.',
        noSlots: 'Only a master with slots is replaced when it fails.',
        ofReplica: 'Only direct replicas of a failed master can take over.',
      }[why],
      todo: {
        noMaster: `Look again in a few seconds. If nothing has changed, send CLUSTER REPLICATE to ${replica}, with the id of its master.`,
        noSlots: mend.length > 0 ? 'This gives it to a master with slots.' : `Give ${master ?? ''} slots.`,
        ofReplica: `Look again in a few seconds. If nothing has changed, send CLUSTER REPLICATE to ${replica}, with the id of the master.`,
      }[why],
    }),
    podDown: ({ servers }) => ({
      title: `Kubernetes does not show ${names(servers)} as running`,
      cost: 'A server in such a pod neither serves keys nor replaces a master.',
      rule: 'The status of the pod is not Running, or its node is not ready.',
      todo: 'See why with kubectl describe pod, kubectl logs --previous and kubectl describe node.',
    }),
    suspected: ({ servers }) => ({
      title: `${names(servers)} ${does(servers)} not answer the server that was asked`,
      cost: `If a majority of the masters agrees, ${names(servers)} will count as failed.`,
      rule: 'A server has failed when a majority of the masters suspects it. One alone may only have a broken link.',
      todo: 'Look again after the node timeout. If nothing has changed, check the bus port (the port + 10,000) between them.',
    }),
    unconnected: ({ servers }) => ({
      title: `redis-cli could not connect to ${names(servers)}`,
      cost: 'The text does not tell the role or the slots of such a server.',
      rule: 'redis-cli --cluster check lists only the servers that it reaches.',
      todo: 'Check that each one runs, and that its client port is open. CLUSTER NODES on a running node shows roles and slots.',
    }),
    replicaDown: ({ replicas }) => ({
      title: `${names(replicas)} ${does(replicas)} not answer`,
      cost: 'One replica fewer can take over when the master fails.',
      rule: 'A failed replica stays known, and copies what it has missed when it is back.',
      todo: `Start ${them(replicas)} again. ${upgradeFirst} ${ifRunning}`,
    }),
    handshake: ({ servers }) => ({
      title: `${names(servers)} ${has(servers)} not answered CLUSTER MEET`,
      cost: `The cluster cannot use ${them(servers)} yet.`,
      rule: 'A handshake without an answer ends after the node timeout, and gossip may start it again.',
      todo: 'If it comes back again and again, open the bus port (the port + 10,000) in both directions.',
    }),
    leftover: ({ servers }) => ({
      title: `${names(servers)} ${has(servers)} neither an address nor slots`,
      cost: `No key is affected, but tools may take ${servers.length === 1 ? 'it for a failed server' : 'them for failed servers'}.`,
      rule: 'A server has a new id after CLUSTER RESET HARD or without its nodes.conf, and the others keep the old one.',
      todo: 'This removes the old id from every node.',
    }),
    emptyMaster: ({ master, runs, mend, isAlone, mayTakeBack }) => ({
      title: runs ? `${master} is a master without slots` : `${master} does not run, and has no slots`,
      cost: runs ? 'It has no keys and no vote, and protects no data.' : 'Its successor may lack a replica.',
      rule: runs
        ? 'Only masters with slots vote.'
        : 'A replaced master becomes a replica of its successor when it starts again.',
      todo: isAlone
        ? 'If it belongs to this cluster, this joins it. Wait after CLUSTER MEET until its CLUSTER NODES lists the others.'
        : !runs
          ? sentences(
              `Start ${master} again, or remove it with CLUSTER FORGET on every node.`,
              upgradeFirst,
              mayTakeBack === true && dropImportMark,
            )
          : mend.length > 0
            ? 'If you do not mean to give it slots, this makes it a replica.'
            : 'Give it slots with redis-cli --cluster rebalance --cluster-use-empty-masters.',
    }),
    unsynced: ({ replicas, masters, heirs, areOlder, isCluster }) => ({
      title: `${names(replicas)} ${replicas.length === 1 ? 'is not in sync with its master' : 'are not in sync with their masters'}`,
      cost: heirs
        ? `If the master fails now, the sentinels may promote ${names(heirs)}, and the writes since the link broke are lost. Once the link has been down for about nine times down-after-milliseconds, they no longer do.`
        : masters.length > 0
          ? `${names(masters)} ${has(masters)} no replica in sync that can take over.`
          : 'Fewer replicas can take over when a master fails.',
      rule: 'A replica that has been without its master for too long is not promoted. Nor is one that has never finished a copy, except by sentinels: they promote it even if it is empty.',
      todo: areOlder
        ? `Waiting does not help if the log says “Can't handle RDB format version”: a replica cannot read the full copy of a newer master. Compare DBSIZE on both, since a replica takes over its master’s data. Then upgrade ${names(replicas)} to the version of ${replicas.length === 1 ? 'its master' : 'their masters'}. Until then, promote no such replica: it may be empty.${isCluster ? '' : ' With sentinels, set its replica-priority to 0 now, and back once it is in sync.'}`
        : `Wait until INFO replication shows master_link_status:up, and on the master a lag of 0 or 1. If it does not, read the log of ${names(replicas)}: often masterauth is missing, the master’s port is closed, the master has a newer version, or client-output-buffer-limit breaks off each copy. Before you repair the link, compare DBSIZE on both: a replica takes over its master’s data.`,
    }),
    managed: ({ service }) => ({
      title: `These servers seem to be run by ${service}`,
      cost: 'The rules of Redis do not tell whether and when a failed master is replaced here.',
      rule: 'A managed service detects failures and promotes replicas by its own means, also with one or two shards.',
      todo: 'Check in its console that automatic failover is on, and that each shard has a replica in another zone.',
    }),
    oldId: ({ servers }) => ({
      title: `An old node id is still listed at ${names(servers)}`,
      cost: 'No key is affected, but tools and clients may take the server that runs there now for a failed one.',
      rule: 'A server that starts without its nodes.conf has a new id, and the others keep the old one until they forget it.',
      todo: 'This removes the old id from every node.',
    }),
    noSentinels: ({ master }) => ({
      title: `No sentinel is known to watch ${master}`,
      cost: 'Without sentinels, writes stop when it fails, until a person promotes a replica.',
      rule: 'A replica becomes the master only when sentinels or a person promote it.',
      todo: 'If there are sentinels, paste SENTINEL masters too. Otherwise run three, each on a host of its own.',
    }),
  },
};
