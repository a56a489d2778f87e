// English: in which order to promote a replica and to start a lost master, so that the data is kept.
import { comparesFiles, promotesFirst } from '../../verdict/recovery';
import type {
  Persistence,
  Promotion,
  Recovery,
  ReplicaFiles,
  SentinelsTold,
} from '../../verdict/recoveryData';
import type { Finding } from '../../findings/findings';
import type { ToDo } from '../findings';
import { names } from './fix';
import { beforeFix } from './lostSlots';

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

const dangers: Readonly<Record<Persistence, string>> = {
  none: 'it has no persistence, so it would come back empty, and its replicas would delete their data, too.',
  snapshot:
    'it would come back with its last snapshot, and all later writes would be lost, on its replicas too.',
  unknown: 'unless it has appendonly yes, it can wipe its replicas.',
  aof: 'it may lack its last writes, and its replicas would then drop them, too.',
};

export function keepStopped(recovery: Recovery, master = 'a lost master'): string {
  const { persistence, isBehind, isExplained } = recovery;
  if (isExplained) return `Keep ${master} stopped as well, for the same reason.`;
  return sentences(
    `Do not start ${master} yet, and do not let it restart by itself: ${dangers[persistence]}`,
    comparesFiles(recovery) ? compareFiles(master) : isBehind && 'The replica may lack recent writes.',
  );
}

const compareFiles = (master: string): string =>
  sentences(
    `The replica may lack recent writes, so copy the data files of ${master} aside, and compare them with the replica’s data.`,
    'An AOF is usually newer; a snapshot is newer if the repl-offset that redis-check-rdb prints is above slave_repl_offset in the replica’s INFO replication (if that is 0 or 1, compare the numbers of keys).',
    `If the files are newer than the replica’s data, start ${master} with them and skip the steps that follow.`,
  );

/** Before the advice to start a master that should have an append-only file. */
export const checkFiles = (master = 'each lost master'): string =>
  `Check that ${master} has appendonly yes and still has its files. If not, keep it stopped and promote a replica first, or its replicas lose their data; add its redis.conf to the text to see how. After a power cut, its last writes are lost in a restart.`;

/** With `areBetter` this is the whole advice. Otherwise it comes before the start of the master. */
export const filesFirst = ({ master, replicas, areBetter }: ReplicaFiles): string =>
  areBetter
    ? `Do not start ${master} yet, and do not let it restart by itself: it has saved less than ${names(replicas)}, and a replica drops whatever its master lacks. Copy the data files. Start ${names(replicas)} first. Then paste new output with DBSIZE and INFO replication from there, to see how to promote it.`
    : `First copy the data files of ${names(replicas)}: a replica drops whatever its master lacks. If they are newer than those of ${master}, keep the master stopped, and start and promote that replica first.`;

/** A replica that has never synced may still have keys: in a copy that it cannot read, or loaded from its files. */
export const countFirst = (replicas: string): string =>
  `${copyUnread(replicas)} If it does not, run DBSIZE on ${replicas}. If there are keys, a start of the master can wipe them: keep it stopped, and add that output to the text.`;

/** R27. Before the start of a dead master whose replicas may have been emptied by a full copy. */
export const copyUnread = (replicas: string): string =>
  `Before you start or stop any server, copy the dump.rdb of ${replicas} aside: on an empty replica it may hold the newest data, and the next full copy overwrites it. If the replica’s log says “Can't handle RDB format version”, keep the master stopped, restart the replica from that file as the master’s version (with appendonly no, or it loads its old AOF), and paste the output again.`;

/** Before a promotion in advice that names no replica. */
export const checkReplicas =
  'run DBSIZE and INFO replication on its running replicas. If all are empty or far behind, promote nothing: start the master with its files instead. Otherwise promote the one with the highest slave_repl_offset';
const first = `Check from another host that it is dead, and ${checkReplicas} first:`;
/** A second failover can promote a replica that lacks the writes since the first. */
export const stillNamed =
  'check that SENTINEL get-master-addr-by-name on that sentinel still names the dead master';
export const inProgress = 'If it answers INPROG, wait, and check again before you repeat it.';
/** The version may be only assumed. */
export const notOnValkey = (told: SentinelsTold = 'none'): string =>
  ({
    none: 'If the sentinels are Valkey, do not send it: add their INFO server to the text.',
    some: 'Send it only to a sentinel whose INFO is in the text: the others may be Valkey.',
    all: '',
  })[told];
const forced = (told: SentinelsTold): string =>
  sentences(
    `pick a sentinel that is left, ${stillNamed}, then send it SENTINEL FAILOVER, which needs no votes.`,
    notOnValkey(told),
    inProgress,
  );
const tooEarly = 'NOGOODSLAVE can mean that they have not seen it yet.';
const byHand = 'REPLICAOF NO ONE on it. Point the other replicas';
const whenListed = 'Start the lost servers again only when CLUSTER NODES shows the new masters.';
const whenNamed = 'Start the lost servers again only when the sentinels name the new master.';
/** Goes with every advice to start a server that then is a replica. No text has the version of a dead one. */
export const upgradeFirst =
  'If a server’s version is older than that of its master, upgrade it first, or it stays empty.';
const asReplica =
  'Start the old master only with replicaof and the new master’s address in its configuration, and upgrade it first if the new master has a newer version.';

export const tellSentinels =
  'Give each sentinel the new address with SENTINEL REMOVE name and SENTINEL MONITOR name ip port quorum, with the same quorum as before, and set its password and timeouts again. Before a stopped one starts, put the new address in its sentinel monitor line and delete its known-replica lines, or it makes the new master a replica.';

export const startAfter = (master: string, isManual: boolean): string =>
  isManual
    ? asReplica
    : `Start ${master} again only after it has been replaced. If its version is older than that of its new master, upgrade it first, or it stays empty.`;

export const promotions = (told: SentinelsTold): Readonly<Record<Promotion, string>> => ({
  automatic: 'Start the lost servers again only after the failover, to be ready for the next loss.',
  takeover: `${first} CLUSTER FAILOVER TAKEOVER on that replica of each lost master. ${whenListed}`,
  force: `${first} CLUSTER FAILOVER FORCE on that replica of each lost master that is not replaced. ${whenListed}`,
  sentinel: `${first} ${forced(told)} ${whenNamed}`,
  priority: `${first} set its replica-priority to 100, wait 10 s for the sentinels to see that, ${forced(told)} ${tooEarly} ${whenNamed}`,
  manual: `${first} ${byHand} and the clients at it. ${asReplica}`,
  monitor: `${first} ${byHand} at it. ${tellSentinels} ${asReplica}`,
});

export const barStale =
  'A takeover can restore the majority, and other shards then elect at once: if other masters are dead, too, first set cluster-replica-no-failover yes on their replicas that are empty or behind, until all are replaced.';

const neverRestart = 'If it still runs, do not restart it: check passwords and the network instead.';

export function failedMasterToDo(finding: Finding<'failedMaster'>): ToDo {
  const { master, replicas, why, mayBeEmpty, recovery, files } = finding;
  if (files?.areBetter && why !== 'managed') return { todo: filesFirst(files) };
  const [heir = ''] = replicas;
  if (mayBeEmpty)
    return {
      todo: `Check whether ${master} runs. Do not promote ${heir}: it has never synced since it started, and may be empty. ${countFirst(heir)} Otherwise start ${master} with its data.`,
    };
  const usual = {
    noReplica: `${files ? `${filesFirst(files)} ` : ''}Start ${master} again, with its data. ${neverRestart} If only a replica can be started, it does not take over by itself: check with DBSIZE that it has the keys, then send it CLUSTER FAILOVER FORCE. If the data is lost for good, redis-cli --cluster fix --cluster-fix-with-unreachable-masters gives the slots to other masters, empty: their keys are given up. ${beforeFix}`,
    noMajority: `Start ${master} again. The node that was asked may itself be cut off, so check from another host. Only if ${master} is dead for good, this makes ${heir} the master without a vote. If ${master} still runs somewhere, writes to it are lost.`,
    forbidden: `This makes ${heir} the master.`,
    oldData: `Start ${master} again. If it is dead for good, this makes ${heir} the master, however old its data is.`,
    suspected: `Look again after the node timeout. If nothing has changed, check the bus port (the port + 10,000) of ${master}.`,
    managed: 'Look again in a minute.',
    soon: `Look again in a few seconds. If nothing has changed, this makes ${heir} the master, however old its data is.`,
  }[why];
  if (!recovery || why === 'suspected' || why === 'managed') return { todo: usual };
  if (!promotesFirst(recovery))
    return {
      todo:
        why === 'forbidden'
          ? usual
          : sentences(
              checkFiles(master),
              usual,
              `After a promotion, ${master} returns as a replica: upgrade it first if its successor has a newer version.`,
            ),
    };
  const promote =
    why === 'noMajority'
      ? `Check from another host that it is dead: if it still runs, writes to it are lost. Then promote first: this makes ${heir} the master without a vote.`
      : why === 'oldData'
        ? `${comparesFiles(recovery) ? 'Otherwise promote' : 'Promote'} first: this makes ${heir} the master, however old its data is.`
        : usual;
  return {
    todo: sentences(keepStopped(recovery, master), why === 'noMajority' && barStale, promote),
    afterwards: startAfter(master, false),
  };
}

const doNotForce =
  'Do not have a Valkey sentinel force the failover: once the master has been down for ten times down-after-milliseconds that fails, and keeps the sentinel from a failover of its own. If the sentinels do not replace the master, promote by hand.';

export function masterDownToDo(finding: Finding<'masterDown'>): ToDo {
  const { master, replicas, neverSynced, mend, recovery, files, cannotForce, handsOver } = finding;
  if (handsOver !== undefined)
    return {
      todo: `${handsOver} was handing over to ${master} with FAILOVER, and refuses REPLICAOF until that ends. Check from another host that ${master} does not take writes. Then this makes ${handsOver} the master again.`,
      afterwards: `Start ${master} only with replicaof and the address of ${handsOver} in its configuration. ${upgradeFirst}`,
    };
  if (files?.areBetter) return { todo: filesFirst(files) };
  const doubt =
    neverSynced.length > 0 &&
    `Check whether ${master} runs: a wrong masterauth or the network is as likely as a dead master. Do not promote ${names(neverSynced)}: a replica that has never synced may be empty.${replicas.length === 0 ? ` ${countFirst(names(neverSynced))} Otherwise start ${master} with its data.` : ''}`;
  const isManual = mend.length === 0;
  const pause =
    mend.length > 1 && `After CONFIG SET, wait 10 s for the sentinels to see the new priority. ${tooEarly}`;
  const tell = isManual && (cannotForce || recovery?.promotion === 'monitor') && tellSentinels;
  if (recovery && promotesFirst(recovery))
    return {
      todo: sentences(
        doubt,
        keepStopped(recovery, master),
        cannotForce && doNotForce,
        isManual
          ? `Check from another host that it is dead, then send REPLICAOF NO ONE to ${replicas[0]}, and point the other replicas and the clients at it.`
          : `Check from another host that it is dead: if it still runs, writes to it are lost. Unless the sentinels replace it by themselves, this makes one sentinel do it, without a vote. First ${stillNamed}.`,
        !isManual && notOnValkey(finding.sentinelsTold),
        pause,
      ),
      afterwards: sentences(!isManual && inProgress, tell, startAfter(master, isManual)),
    };
  const todo = sentences(
    files && filesFirst(files),
    doubt || sentences(recovery && checkFiles(master), `Start ${master} again. ${neverRestart}`),
    cannotForce && doNotForce,
    replicas.length > 0 &&
      (mend.length > 0
        ? `If the sentinels do not replace it by themselves, this makes one sentinel do it, without a vote. First ${stillNamed}, and from another host that it is dead: if it still runs, writes to it are lost.`
        : `If it is dead for good, send REPLICAOF NO ONE to ${replicas[0]}.`),
    !isManual && notOnValkey(finding.sentinelsTold),
    pause,
    cannotForce && tell,
  );
  return { todo };
}
