// English: the reason for each ruling about a pasted deployment, and what a person can do then.
import type { Audit, Barrier, Loss, Ruling } from '../../verdict';
import { failsOldIds } from '../../verdict/keyHolders';
import { canForceLate } from '../../verdict/layout';
import { promotesFirst, recoveryOfCases } from '../../verdict/recovery';
import { sentinelsToldIn } from '../../verdict/versions';
import { versionName } from '../../../engine/versions';
import {
  deadInLoss,
  deadShard,
  emptyHeirs,
  heirless,
  lostTarget,
  mayStartOlder,
  missingMaster,
  recoveryShare,
} from '../verdict';
import { list, number } from '../../../i18n/en/format';
import { beforeFix, withoutHeir } from './lostSlots';
import { fixMayDelete, inSafeOrder, reopenMove } from './openSlots';
import {
  checkFiles,
  checkReplicas,
  countFirst,
  filesFirst,
  keepStopped,
  notOnValkey,
  promotions,
  stillNamed,
  upgradeFirst,
} from './recovery';
import { refusals } from './symptoms';

type Names = readonly string[];

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${number(count)} ${count === 1 ? one : many}`;
export const few = (names: Names, most = 3): string =>
  names.length > most
    ? `${names.slice(0, most - 1).join(', ')} and ${number(names.length - most + 1)} more`
    : list(names);
/** The names, and the verb that agrees with them. */
export const they = (names: Names, one: string, many: string): string =>
  `${few(names)} ${names.length === 1 ? one : many}`;
export const sentences = (...parts: readonly (string | false)[]): string => parts.filter(Boolean).join(' ');

const barriers: Readonly<Record<Barrier, readonly [string, string]>> = {
  noFailover: ['is set not to fail over', 'are set not to fail over'],
  priority: ['has replica-priority 0', 'have replica-priority 0'],
  unsynced: ['is not in sync', 'are not in sync'],
  empty: ['is empty', 'are empty'],
  neverSynced: ['has never synced since it started', 'have never synced since they started'],
  restarted: ['has not synced since it was restarted', 'have not synced since they were restarted'],
  stuck: [
    'has not taken over, so its data is probably too old',
    'have not taken over, so their data is probably too old',
  ],
};

function noMajority({ layout }: Audit, { voters, have, need }: Ruling & { rule: 'noMajority' }): string {
  if (voters === 'none') return 'Without sentinels, no replica is promoted automatically.';
  const all = layout.voters.size;
  if (voters === 'masters' && all === 1)
    return 'Only masters vote in a failover, and there is no other master.';
  const needs = `A failover needs the ${need === 1 ? 'vote' : 'votes'} of ${counted(need, voters.slice(0, -1))}`;
  if (have === all) return `${needs}, and there ${all === 1 ? 'is' : 'are'} only ${all}.`;
  return `${needs}, and ${have === 0 ? 'none is' : `only ${have} of ${all} ${have === 1 ? 'is' : 'are'}`} left.`;
}

function noReplica({ masters, barred }: Ruling & { rule: 'noReplica' }): string {
  if (barred.length === 0) return `No replica is left to replace ${few(masters)}.`;
  const why = [...new Set(barred.map((one) => one.why))].map((barrier) =>
    they(
      barred.filter((one) => one.why === barrier).map(({ name }) => name),
      ...barriers[barrier],
    ),
  );
  return `No replica can replace ${few(masters)}: ${why.join('; ')}.`;
}

function refusing({ masters, cause, heirs, isChance }: Ruling & { rule: 'refusing' }): string {
  const { state, error } = refusals[cause];
  const why = `${they(heirs ?? masters, ...state)}${error ? ` (${error})` : ''}.`;
  if (!heirs) return why;
  if (cause === 'noPromotion')
    return `The sentinels ${isChance ? 'may choose' : 'choose'} a replica that cannot replace ${few(masters)}: ${why}`;
  return `A replica that refuses writes ${isChance ? 'may be the one to replace' : 'replaces'} ${few(masters)}: ${why}`;
}

const abstaining = ({ layout }: Audit): string | false =>
  layout.abstaining.length > 0 && `${they(layout.abstaining, 'runs, but does', 'run, but do')} not vote.`;

function withoutAddress({ model }: Audit): string {
  const version = failsOldIds(model);
  return version
    ? `no replica has taken over. ${versionName(version)} marks such a master as failed at once, so a fit replica should win within seconds. Paste the cluster again to see, and check the version: earlier releases may never do so.`
    : 'such a master is never marked as failed or replaced.';
}

function openSlot(audit: Audit, ruling: Ruling & { rule: 'openSlot' }): string {
  const target = lostTarget(audit, ruling);
  if (!target)
    return `Slot ${ruling.slot} is being moved, and ${ruling.other} goes on waiting for ${few(ruling.masters)}, even after a failover.`;
  const to = target.name
    ? `${target.name}, which is no master any more`
    : 'a node that the text does not list';
  return `${ruling.other} is still moving slot ${ruling.slot} to ${to}.`;
}

export function because(audit: Audit, ruling: Ruling): string {
  switch (ruling.rule) {
    case 'served':
      return 'No master that serves keys is lost.';
    case 'open':
      return ruling.masters.length === 0
        ? 'min-replicas-to-write asks for a replica, and a spare one may move over from another master.'
        : `Enough votes are left for ${ruling.masters.length === 1 ? 'a replica' : 'replicas'} to replace ${few(ruling.masters)}.`;
    case 'noMajority':
      return sentences(noMajority(audit, ruling), abstaining(audit));
    case 'noReplica':
      return noReplica(ruling);
    case 'emptyHeir':
      if (audit.model.config.deployment === 'cluster')
        return `${they(ruling.heirs, ...barriers.empty)}, and can be elected all the same. The old master then returns as a replica, and deletes its keys.`;
      if (ruling.heirs.every((name) => audit.model.emptyReplicas.includes(name)))
        return `${they(ruling.heirs, ...barriers.empty)}. Sentinels promote such a replica all the same, and the other servers then copy it.`;
      return `${they(ruling.heirs, ...barriers.neverSynced)}, and may be empty or have old data. Sentinels promote such a replica all the same, and the other servers then copy it.`;
    case 'minReplicas':
      if (ruling.byMigration)
        return `${they(ruling.masters, 'has', 'have')} min-replicas-to-write ${ruling.need}. Replica migration ${ruling.isChance || ruling.masters.length > 1 ? 'may take' : 'takes'} a replica from there for a master that has none, and too few are left to take writes (NOREPLICAS).`;
      if (ruling.heirs)
        return `${they(ruling.heirs, 'has', 'have')} min-replicas-to-write ${ruling.need} and ${ruling.isChance ? 'may' : 'would'} be promoted, with too few replicas left to take writes (NOREPLICAS).`;
      return `min-replicas-to-write asks for ${counted(ruling.need, 'replica')} in sync, and the ${ruling.masters.length === 1 ? 'shard' : 'shards'} of ${they(ruling.masters, 'is', 'are')} left with ${ruling.need === 1 ? 'none' : 'fewer'}.`;
    case 'overdue':
      return `The sentinels have flagged ${few(ruling.masters)} as down for ${number(Math.round(ruling.ms / 1000))} s. A failover takes seconds, so this one is stuck.`;
    case 'unreached':
      return `It runs and answers, but ${missingMaster(audit).length > 0 ? they(missingMaster(audit), 'flags', 'flag') : 'they flag'} it as down. Clients that ask them may find no master, and no failover can be relied on.`;
    case 'cutOff':
      return `${they(ruling.masters, 'reaches no majority of the masters and refuses', 'reach no majority of the masters and refuse')} requests. ${audit.layout.partition?.addresses.length ? 'The nodes run, but seem to look for each other at old addresses.' : 'Nodes that run do not reach each other.'}`;
    case 'noAddress':
      return `${they(ruling.masters, 'has', 'have')} no address, and ${withoutAddress(audit)}`;
    case 'unowned':
      return `${counted(ruling.slots, 'slot has', 'slots have')} no owner${ruling.all ? ', and full coverage is required' : ''}.`;
    case 'openSlot':
      return openSlot(audit, ruling);
    case 'refusing':
      return refusing(ruling);
  }
}

export function whyOf(audit: Audit, loss: Loss): string {
  const dead = deadInLoss(audit, loss);
  return sentences(
    because(audit, loss.ruling),
    dead.length > 0 && `${they(dead, 'is', 'are')} down already.`,
  );
}

function usualToDo(audit: Audit, ruling: Ruling): string {
  const lost =
    (ruling.rule === 'noAddress' || (ruling.rule === 'noReplica' && ruling === audit.now)) &&
    heirless(audit, ruling.masters);
  if (lost) return withoutHeir(lost);
  const empty = emptyHeirs(audit, ruling);
  if (empty.length > 0)
    return `Do not promote ${few(empty)}: a replica that has never synced may be empty. ${countFirst(few(empty))} Otherwise bring back the lost servers with their data.`;
  switch (ruling.rule) {
    case 'served':
    case 'open':
      return 'Start the lost servers again, to be ready for the next loss.';
    case 'noMajority':
      return `Start the lost servers again. If a master does not come back, ${checkReplicas}: ${
        ruling.voters === 'masters'
          ? 'CLUSTER FAILOVER TAKEOVER on that replica of each lost master.'
          : ruling.voters === 'sentinels' && ruling.have > 0 && canForceLate(audit.layout)
            ? sentences(
                `pick a sentinel that is left, ${stillNamed}, then send it SENTINEL FAILOVER, which needs no votes.`,
                notOnValkey(sentinelsToldIn(audit.model.topology)),
              )
            : 'REPLICAOF NO ONE on it. Then point the other replicas and the clients at it.'
      }`;
    case 'noReplica':
      if (ruling.barred.some(({ why }) => why === 'neverSynced'))
        return `Check masterauth, the network, and whether the master runs. Do not promote a replica that has never synced: it may be empty. ${countFirst('such a replica')}`;
      if (ruling.barred.some(({ why }) => why === 'empty'))
        return 'Start the lost servers again, with their data. Do not promote an empty replica: the other servers of its shard would delete their keys.';
      return ruling.barred.length > 0
        ? `Start the lost servers again. If a master does not come back, ${checkReplicas} by hand. It may lack recent writes.`
        : 'Start the lost servers again. Only what they saved to disk is left.';
    case 'emptyHeir':
      if (audit.model.config.deployment === 'cluster')
        return `Set cluster-replica-no-failover yes on ${few(ruling.heirs)} until a full copy has succeeded, and upgrade a replica that is older than its master. After such a failover, do not start the old master: copy its files, which may have the only copy.`;
      return `Set replica-priority 0 on ${few(ruling.heirs)} until a full copy has succeeded, and check masterauth, the network and the versions. After such a failover, copy the old master’s files before you start it again.`;
    case 'minReplicas':
      return ruling.byMigration
        ? 'Raise cluster-migration-barrier to min-replicas-to-write on the replicas of that shard. Then send the one that has left back with CLUSTER REPLICATE.'
        : 'Bring the replicas back, add one, or lower min-replicas-to-write.';
    case 'overdue':
      return `Start the master again, or ${canForceLate(audit.layout) ? 'force a failover' : 'promote a replica by hand'}. The sentinels’ logs and SENTINEL CKQUORUM tell why no failover has come.`;
    case 'unreached':
      return 'Do not restart it. Check auth-pass on every sentinel, what the master answers to PING, and the network between them.';
    case 'cutOff':
      return 'If addresses have changed, send CLUSTER MEET with the new ones. Otherwise open the bus port between the nodes. Force no failover.';
    case 'noAddress':
      return `For each such master, ${checkReplicas}: CLUSTER FAILOVER FORCE on that replica.`;
    case 'unowned':
      return `${beforeFix} Only then give the slots to a master with that command.`;
    case 'openSlot':
      return `End the move once all masters answer: ${inSafeOrder} ${reopenMove} ${fixMayDelete}`;
    case 'refusing':
      return refusals[ruling.cause].todo;
  }
}

type Cases = readonly { readonly names: Names }[];
const present: Cases = [{ names: [] }];

/** What must come before a lost master is started. '' if no replica's data is at stake. */
export function beforeStart({ layout, model }: Audit, cases = present): string {
  const recovery = recoveryOfCases(layout, cases);
  if (!recovery) return '';
  return promotesFirst(recovery)
    ? `${keepStopped(recovery)} ${promotions(sentinelsToldIn(model.topology))[recovery.promotion]}`
    : checkFiles();
}

export function toDo(audit: Audit, ruling: Ruling, cases = present): string {
  const files = deadShard(audit, ruling, cases[0]?.names);
  if (files?.areBetter) return filesFirst(files);
  return sentences(
    files ? filesFirst(files) : '',
    orderedToDo(audit, ruling, cases),
    mayStartOlder(audit, ruling) && upgradeFirst,
  );
}

function orderedToDo(audit: Audit, ruling: Ruling, cases: Cases): string {
  const recovery = recoveryOfCases(audit.layout, cases);
  const share = recoveryShare(ruling);
  if (!recovery || share === 'none') return usualToDo(audit, ruling);
  if (share === 'part' || !promotesFirst(recovery))
    return sentences(beforeStart(audit, cases), usualToDo(audit, ruling));
  const barred = ruling.rule === 'noReplica' ? ruling.barred : null;
  const empty =
    barred?.flatMap(({ name, why }) => (why === 'neverSynced' ? name : [])) ?? emptyHeirs(audit, ruling);
  return sentences(
    empty.length > 0 && `Do not promote ${few(empty)}: a replica that has never synced may be empty.`,
    empty.length > 0
      ? `${keepStopped(recovery)} Promote a replica that has synced first, where there is one. Only then bring back the lost servers with their data.`
      : beforeStart(audit, cases),
    barred?.length === 0 && 'A master without a running replica has only what it saved to disk.',
    ruling.rule === 'overdue' && 'The sentinels’ logs and SENTINEL CKQUORUM tell why no failover has come.',
  );
}
