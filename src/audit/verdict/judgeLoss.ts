// Decides by Redis's rules what the loss of some processes would do to a deployment. The result is a ruling.
// What the rules leave open is measured in trials.
// Source: SPEC F5, E1 (a majority of masters with slots), Q6 (a majority of sentinels), R17.
// Boundary: runs no simulation.
import type { PlacedServer } from '../../engine/servers.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import type { Names } from '../read/topology.ts';
import { emptyHeirsAmong, emptyWinnersAmong, promotionCandidates, judgeHeirs } from './heirs.ts';
import type { RefusalRuling } from './heirs.ts';
import { canTakeOver, directiveOf, minReplicasOf } from './layout.ts';
import type { DeploymentLayout } from './layout.ts';
import { lostTargetsIn, stuckMoveIn } from './openSlots.ts';

/**
 * What the rules decide about a loss, or about the current state. `masters` are those whose keys are
 * affected, and `slots` is their number of slots, which is 0 outside a cluster.
 */
export type Ruling =
  /**
   * All keys are still served. `bare` are the masters that lose their last replica. `isGuarded` is true if
   * enough voters are left for a failover.
   */
  | { readonly rule: 'served'; readonly bare: Names; readonly isGuarded: boolean }
  /** Replicas can take over, or a spare one may move to a master that needs it. Trials say how long that takes. */
  | {
      readonly rule: 'open';
      readonly masters: Names;
      readonly slots: number;
      /** A key that is equal for losses that play out the same way. */
      readonly kind: string;
      /**
       * Set if the shard meets min-replicas-to-write only once a spare replica migrates to it, so that it may
       * also stay down.
       */
      readonly isUncertain?: true;
    }
  /**
   * A master is lost, and only `have` of the `need` voters are left. `voters` is `none` for plain
   * replication, which has no failover.
   */
  | {
      readonly rule: 'noMajority';
      readonly voters: 'masters' | 'sentinels' | 'none';
      readonly masters: Names;
      readonly have: number;
      readonly need: number;
    }
  /** A master is lost, and none of its replicas can take over. `all` is true if the other keys stop too. */
  | {
      readonly rule: 'noReplica';
      readonly masters: Names;
      readonly slots: number;
      readonly all: boolean;
      /** The running replicas of these masters, each with the reason why it cannot be promoted. */
      readonly barred: readonly { readonly name: string; readonly why: PromotionBarrier }[];
    }
  /** Sentinels promote one of `heirs`, which have never synced, or a cluster elects one that is empty. Service returns, without the data. */
  | { readonly rule: 'emptyHeir'; readonly masters: Names; readonly heirs: Names }
  /**
   * The shards that are left with fewer than `need` replicas, and so refuse writes (min-replicas-to-write).
   */
  | {
      readonly rule: 'minReplicas';
      readonly masters: Names;
      readonly need: number;
      /**
       * The replicas whose min-replicas-to-write is `need`, if the lost master or another candidate has a
       * lower one.
       */
      readonly heirs?: Names;
      /**
       * Set if the outage is not certain: a replica that accepts writes may be promoted instead, or one of
       * another master may migrate.
       */
      readonly isChance?: true;
      /** Set if `masters` lose a replica by migration to a master that has none left. */
      readonly byMigration?: true;
    }
  /** The masters with the flag `noaddr`, which are never marked as failed, and so never replaced. */
  | { readonly rule: 'noAddress'; readonly masters: Names; readonly slots: number }
  /** The rules allow a failover of `masters`, but they have been down for `ms` and none has happened. */
  | { readonly rule: 'overdue'; readonly masters: Names; readonly ms: number }
  /** The master runs, and the sentinels flag it as down. */
  | { readonly rule: 'unreached'; readonly masters: Names }
  /**
   * These nodes run, but cannot reach a majority of the masters. `all` is true if no node in the output can.
   * `masters` lists replicas only if no master is cut off.
   */
  | { readonly rule: 'cutOff'; readonly masters: Names; readonly all: boolean }
  | { readonly rule: 'unowned'; readonly slots: number; readonly all: boolean }
  /** One side of a slot move is lost, and `other` keeps waiting for it, even after a failover. */
  | { readonly rule: 'openSlot'; readonly masters: Names; readonly slot: number; readonly other: string }
  | RefusalRuling;

/**
 * Why a replica cannot be promoted. `noFailover` is `cluster-replica-no-failover`, and `priority` is
 * `replica-priority 0`. `ownData` means that it has never synced, but has data.
 */
export type PromotionBarrier =
  | 'noFailover'
  | 'priority'
  | 'unsynced'
  | 'stuck'
  | 'neverSynced'
  | 'ownData'
  | 'empty';

/** Whether a ruling is fatal: some keys cannot be written until an operator acts, or all data is gone. */
export const isFatalRuling = ({ rule }: Ruling): boolean => rule !== 'served' && rule !== 'open';

/**
 * Returns the ruling on the loss of the processes `names`, in addition to those that are already dead.
 * Without `names`, it judges the current state.
 */
export function judgeLoss(layout: DeploymentLayout, names: Names = []): Ruling {
  const lost = new Set([...layout.dead, ...names]);
  const all = layout.config['cluster-require-full-coverage'];
  const cutOff = judgePartition(layout);
  if (cutOff) return cutOff;
  if (layout.unowned > 0) return { rule: 'unowned', slots: layout.unowned, all };
  if (layout.isUnreached) return { rule: 'unreached', masters: [...layout.serving.keys()] };
  const ruling = judgeMoves(layout, lost, judgeFailover(layout, lost, names));
  if (isFatalRuling(ruling)) return ruling;
  const direct = judgeWrites(layout, lost, ruling);
  const writes = isFatalRuling(direct) ? direct : (judgeMigration(layout, lost, ruling) ?? direct);
  const refusing = layout.refusing.filter(({ name }) => layout.written.has(name) && !lost.has(name));
  const cause = refusing[0]?.cause;
  if (!cause && layout.refusing.length > 0 && (!isFatalRuling(writes) || 'isChance' in writes))
    return judgeHeirs(layout.refusing, candidatesIn(layout, lost)) ?? writes;
  if (!cause || (cause === 'noReplicas' && isFatalRuling(writes))) return writes;
  return {
    rule: 'refusing',
    cause,
    masters: refusing.flatMap((one) => (one.cause === cause ? one.name : [])),
  };
}

function judgeMoves(layout: DeploymentLayout, lost: ReadonlySet<string>, ruling: Ruling): Ruling {
  if (isFatalRuling(ruling)) return ruling;
  const stuck = stuckMoveIn(layout, lost, ruling.rule !== 'served' || ruling.isGuarded);
  if (stuck) return { rule: 'openSlot', masters: [stuck.gone], slot: stuck.slot, other: stuck.other };
  const masters = lostTargetsIn(layout, lost);
  return ruling.rule === 'served' && masters.length > 0
    ? { rule: 'open', masters, slots: 0, kind: 'target' }
    : ruling;
}

/**
 * Returns the `cutOff` ruling for a partition that stops keys (F5), or null. A node that has been replaced on
 * the other side stops none, and neither does a single replica.
 */
function judgePartition({ partition, serving }: DeploymentLayout): Ruling | null {
  if (!partition) return null;
  const { cutOff, addresses, isTotal: all } = partition;
  const masters = cutOff.filter((name) => serving.has(name));
  if (masters.length > 0) return { rule: 'cutOff', masters, all };
  return all && (cutOff.length > 1 || addresses.length > 0) ? { rule: 'cutOff', masters: cutOff, all } : null;
}

const survivingReplicasOf = (
  { replicas }: DeploymentLayout,
  lost: ReadonlySet<string>,
  master: string,
): readonly PlacedServer[] => (replicas.get(master) ?? []).filter(({ name }) => !lost.has(name));

/** Returns each lost master with the replicas among which a failover would choose. */
const candidatesIn = (
  layout: DeploymentLayout,
  lost: ReadonlySet<string>,
): readonly (readonly [string, Names])[] =>
  [...lost]
    .filter((name) => layout.serving.has(name))
    .map((master) => [
      master,
      promotionCandidates(survivingReplicasOf(layout, lost, master), layout).map(({ name }) => name),
    ]);

/**
 * Returns how many votes a failover needs after a loss. Each sentinel uses its own quorum and the sentinels
 * that it knows (Q6), so the surviving one that needs the fewest decides.
 */
export function votesNeeded(layout: DeploymentLayout, lost: ReadonlySet<string>): number {
  const left = [...layout.needs].flatMap(([name, need]) => (lost.has(name) ? [] : need));
  return left.length > 0 ? Math.min(...left) : layout.need;
}

function judgeFailover(layout: DeploymentLayout, lost: ReadonlySet<string>, names: Names): Ruling {
  const { config, serving, masterOf, voters, overdue } = layout;
  const need = votesNeeded(layout, lost);
  const have = voters.size - [...lost].filter((name) => voters.has(name)).length;
  const gone = [...lost].flatMap((name) => serving.get(name) ?? []);
  const left = ({ name }: PlacedServer) => survivingReplicasOf(layout, lost, name);
  const affected = (servers: readonly PlacedServer[]) => ({
    masters: servers.map(({ name }) => name),
    slots: countSlots(servers.flatMap(({ slots }) => slots)),
  });
  if (gone.length === 0) {
    const masters = [...new Set(names.flatMap((name) => serving.get(masterOf.get(name) ?? '') ?? []))];
    const bare = masters.filter((master) => left(master).length === 0).map(({ name }) => name);
    return { rule: 'served', bare, isGuarded: have >= need };
  }
  const unseen = gone.filter(({ name }) => layout.noAddress.includes(name));
  if (unseen.length > 0) return { rule: 'noAddress', ...affected(unseen) };
  const who =
    config.deployment === 'cluster' ? 'masters' : config.deployment === 'sentinel' ? 'sentinels' : 'none';
  const { masters, slots } = affected(gone);
  // Sentinels promote a replica that has never synced. Once its master is dead, one with data is the best that is left.
  const unproven = emptyHeirsAmong(gone.flatMap(left), config);
  const heirs = unproven.filter(
    (name) => layout.mayBeEmpty.includes(name) || !layout.dead.includes(masterOf.get(name) ?? ''),
  );
  // An operator could promote any replica, but one that has never synced may become an empty master.
  const isHeir = (replica: PlacedServer): boolean =>
    who === 'none'
      ? !layout.mayBeEmpty.includes(replica.name)
      : canTakeOver(replica, config) || unproven.includes(replica.name);
  if (have < need && (who !== 'none' || gone.some((master) => left(master).some(isHeir))))
    return { rule: 'noMajority', voters: who, masters, have, need };
  if (overdue) return { rule: 'overdue', masters, ms: overdue.ms };
  if (heirs.length > 0) return { rule: 'emptyHeir', masters, heirs };
  const wiped = gone.filter((master) => emptyWinnersAmong(left(master), layout).length > 0);
  if (wiped.length > 0) {
    const winners = wiped.flatMap((master) => emptyWinnersAmong(left(master), layout));
    return { rule: 'emptyHeir', masters: affected(wiped).masters, heirs: winners };
  }
  const ending = gone.filter((master) => !left(master).some(isHeir));
  if (ending.length > 0) {
    const all = who !== 'masters' || config['cluster-require-full-coverage'];
    const barred = ending.flatMap(left).map(({ name }) => ({ name, why: barrierOf(layout, name) }));
    return { rule: 'noReplica', ...affected(ending), all, barred };
  }
  const counts = gone.map((master) => left(master).length).toSorted((a, b) => a - b);
  return { rule: 'open', masters, slots, kind: [voters.size, have, ...counts].join(' ') };
}

function barrierOf(layout: DeploymentLayout, name: string): PromotionBarrier {
  const { config, stuck, unsynced, neverSynced, mayBeEmpty, emptyReplicas } = layout;
  if (emptyReplicas.includes(name)) return 'empty';
  if (neverSynced.includes(name)) return mayBeEmpty.includes(name) ? 'neverSynced' : 'ownData';
  if (stuck.includes(name)) return 'stuck';
  if (unsynced.includes(name)) return 'unsynced';
  return config.deployment === 'cluster' ? 'noFailover' : 'priority';
}

/**
 * Applies min-replicas-to-write (R17) to a ruling: a shard that has a master may still have too few replicas.
 * If that depends on a spare replica moving, the result is left to trials.
 */
function judgeWrites(layout: DeploymentLayout, lost: ReadonlySet<string>, ruling: Ruling): Ruling {
  const { config, serving, written, masterOf, unsynced } = layout;
  const affected = new Set([...layout.short, ...[...lost].map((name) => masterOf.get(name) ?? name)]);
  const shards = [...affected].flatMap((name) => {
    const master = written.get(name);
    if (!master) return [];
    const replicas = survivingReplicasOf(layout, lost, name);
    const isReplaced = lost.has(name);
    const candidates = isReplaced ? promotionCandidates(replicas, layout) : [master];
    const count = (next: PlacedServer): number =>
      isReplaced
        ? replicas.length - 1 + survivingReplicasOf(layout, lost, next.name).length
        : replicas.filter((replica) => !unsynced.includes(replica.name)).length;
    const short = candidates.filter((next) => count(next) < minReplicasOf(next, config));
    const need = Math.max(0, ...short.map((next) => minReplicasOf(next, config)));
    // S24. A spare replica moves only to a master with slots that has had one.
    const isOrphaned =
      replicas.length === Number(isReplaced) && layout.replicas.has(name) && serving.has(name);
    const isSure = short.length === candidates.length;
    const asking = short.filter((next) => minReplicasOf(next, config) === need).map((next) => next.name);
    const heirs = !isSure || need > minReplicasOf(master, config) ? asking : [];
    return short.length > 0 ? [{ name, need, isOrphaned, isSure, heirs }] : [];
  });
  if (shards.length === 0) return ruling;
  const mayGetSpare = shards.some(({ need }) => need === 1) && replicaDonorsIn(layout, lost).length > 0;
  const sure = shards.filter(
    ({ need, isSure, isOrphaned }) => isSure && !(mayGetSpare && isOrphaned && need === 1),
  );
  const worst = sure.length > 0 ? sure : shards.filter(({ isSure }) => !isSure);
  if (worst.length > 0) {
    const need = Math.max(...worst.map((shard) => shard.need));
    const heirs = worst.flatMap((shard) => (shard.need === need ? shard.heirs : []));
    return {
      rule: 'minReplicas',
      masters: worst.map(({ name }) => name),
      need,
      ...(heirs.length > 0 && { heirs }),
      ...(sure.length === 0 && { isChance: true }),
    };
  }
  const open = ruling.rule === 'open' ? ruling : { masters: [], slots: 0, kind: '' };
  return { ...open, rule: 'open', kind: `${open.kind} short ${shards.length}`, isUncertain: true };
}

/**
 * Returns a ruling if replica migration would leave a master below its min-replicas-to-write, or else null. A
 * master with the most replicas gives one to each orphaned master, whatever it needs itself (S25).
 */
function judgeMigration(layout: DeploymentLayout, lost: ReadonlySet<string>, ruling: Ruling): Ruling | null {
  if (!layout.needsSeveral) return null;
  const { config, serving } = layout;
  const countOf = (name: string): number =>
    survivingReplicasOf(layout, lost, name).length - Number(lost.has(name));
  const hit = ruling.rule === 'served' ? ruling.bare : ruling.rule === 'open' ? ruling.masters : [];
  const orphans = hit.filter((name) => serving.has(name) && countOf(name) === 0).length;
  if (orphans === 0) return null;
  const most = Math.max(...[...serving.keys()].map(countOf));
  const donors = replicaDonorsIn(layout, lost).map((name) => {
    const heads = lost.has(name)
      ? promotionCandidates(survivingReplicasOf(layout, lost, name), layout)
      : [serving.get(name) ?? []].flat();
    const needs = heads.map((head) => minReplicasOf(head, config));
    return { name, count: countOf(name), need: Math.max(0, ...needs), least: Math.min(...needs) };
  });
  // Before a master is left short, all others have given the replicas that they have beyond its need.
  const drained = donors.filter(({ count, need }) => {
    const before = donors.reduce((sum, other) => sum + Math.max(0, other.count - need), 0);
    return need > 1 && count >= need && before < orphans && most - orphans < need;
  });
  if (drained.length === 0) return null;
  const first = donors.filter(({ count }) => count === most);
  const isSure = first.length > 0 && first.every(({ count, least }) => count <= least);
  return {
    rule: 'minReplicas',
    masters: drained.map(({ name }) => name),
    need: Math.max(...drained.map(({ need }) => need)),
    byMigration: true,
    ...(!isSure && { isChance: true }),
  };
}

/**
 * Returns the masters that could give a replica away after this loss, because they keep more than their
 * migration barrier (S24).
 */
export function replicaDonorsIn(layout: DeploymentLayout, lost: ReadonlySet<string>): Names {
  const { config, serving } = layout;
  if (config.deployment !== 'cluster') return [];
  return [...serving.keys()].filter((name) => {
    const replicas = survivingReplicasOf(layout, lost, name);
    return replicas.some(
      (replica) =>
        directiveOf(replica, config, 'cluster-allow-replica-migration') !== 'no' &&
        replicas.length - Number(lost.has(name)) >
          Math.max(1, Number(directiveOf(replica, config, 'cluster-migration-barrier') ?? 1)),
    );
  });
}
