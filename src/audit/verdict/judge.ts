// What the rules of Redis decide about a loss. What they leave open is measured in trials.
// Source: SPEC F5, E1 (a majority of masters with slots), Q6 (a majority of sentinels), R17. Boundary: no runs.
import type { PlacedServer } from '../../engine/servers';
import type { Names } from '../read/topology';
import { emptyHeirsAmong, emptyWinnersAmong, firstChoices, judgeHeirs } from './heirs';
import type { Refusing } from './heirs';
import { canTakeOver, directiveOf, minReplicasOf, slotsOf } from './layout';
import type { Layout } from './layout';
import { lostTargetsIn, stuckMoveIn } from './openSlots';

/** `masters` are those whose keys are affected. `slots` is their number of slots, 0 without a cluster. */
export type Ruling =
  /** Nothing stops. `bare`: masters that lose their last replica. `isGuarded`: enough voters are left for a failover. */
  | { readonly rule: 'served'; readonly bare: Names; readonly isGuarded: boolean }
  /** Replicas can take over, or a spare one may move to a master that needs it. Trials say how long that takes. */
  | {
      readonly rule: 'open';
      readonly masters: Names;
      readonly slots: number;
      /** The same for losses that go the same way. */
      readonly kind: string;
      /** min-replicas-to-write is met only if a spare replica moves, so it may also stay down. */
      readonly isUncertain?: true;
    }
  /** A master is lost, and `have` of the `need` voters are left. `none`: plain replication, which has no failover. */
  | {
      readonly rule: 'noMajority';
      readonly voters: 'masters' | 'sentinels' | 'none';
      readonly masters: Names;
      readonly have: number;
      readonly need: number;
    }
  /** A master is lost, and none of its replicas can take over. `all`: the other keys stop, too. */
  | {
      readonly rule: 'noReplica';
      readonly masters: Names;
      readonly slots: number;
      readonly all: boolean;
      /** The running replicas of these masters, and what bars each. */
      readonly barred: readonly { readonly name: string; readonly why: Barrier }[];
    }
  /** Sentinels promote one of `heirs`, which have never synced, or a cluster elects one that is empty. Service returns, without the data. */
  | { readonly rule: 'emptyHeir'; readonly masters: Names; readonly heirs: Names }
  /** These shards are left with fewer than `need` replicas, so they refuse writes (min-replicas-to-write). */
  | {
      readonly rule: 'minReplicas';
      readonly masters: Names;
      readonly need: number;
      /** The replicas that ask for so many, where the lost master or another candidate does not. */
      readonly heirs?: Names;
      /** A replica that takes writes may be promoted instead, or a replica of another master may migrate. */
      readonly isChance?: true;
      /** `masters` lose the replica to a master that is left without any. */
      readonly byMigration?: true;
    }
  /** Flagged `noaddr`: never marked as failed, so never replaced. */
  | { readonly rule: 'noAddress'; readonly masters: Names; readonly slots: number }
  /** The rules allow a failover, and none has come in `ms`. */
  | { readonly rule: 'overdue'; readonly masters: Names; readonly ms: number }
  /** The master runs, and the sentinels flag it as down. */
  | { readonly rule: 'unreached'; readonly masters: Names }
  /** These nodes run, and reach no majority of the masters. `all`: no node of the text does. They are replicas only if no master is among them. */
  | { readonly rule: 'cutOff'; readonly masters: Names; readonly all: boolean }
  | { readonly rule: 'unowned'; readonly slots: number; readonly all: boolean }
  /** One end of a moving slot is lost, and `other` goes on waiting for it, also after a failover. */
  | { readonly rule: 'openSlot'; readonly masters: Names; readonly slot: number; readonly other: string }
  | Refusing;

/** noFailover: `cluster-replica-no-failover`. priority: `replica-priority 0`. ownData: never synced, but has data. */
export type Barrier = 'noFailover' | 'priority' | 'unsynced' | 'stuck' | 'neverSynced' | 'ownData' | 'empty';

/** Some keys cannot be written until a person acts, or all data is gone. */
export const stops = ({ rule }: Ruling): boolean => rule !== 'served' && rule !== 'open';

/** The loss of these processes, beside those that are dead already. Without any, how it is now. */
export function judge(layout: Layout, names: Names = []): Ruling {
  const lost = new Set([...layout.dead, ...names]);
  const all = layout.config['cluster-require-full-coverage'];
  const cutOff = judgePartition(layout);
  if (cutOff) return cutOff;
  if (layout.unowned > 0) return { rule: 'unowned', slots: layout.unowned, all };
  if (layout.isUnreached) return { rule: 'unreached', masters: [...layout.serving.keys()] };
  const ruling = judgeMoves(layout, lost, judgeFailover(layout, lost, names));
  if (stops(ruling)) return ruling;
  const direct = judgeWrites(layout, lost, ruling);
  const writes = stops(direct) ? direct : (judgeMigration(layout, lost, ruling) ?? direct);
  const refusing = layout.refusing.filter(({ name }) => layout.written.has(name) && !lost.has(name));
  const cause = refusing[0]?.cause;
  if (!cause && layout.refusing.length > 0 && (!stops(writes) || 'isChance' in writes))
    return judgeHeirs(layout.refusing, candidatesIn(layout, lost)) ?? writes;
  if (!cause || (cause === 'noReplicas' && stops(writes))) return writes;
  return {
    rule: 'refusing',
    cause,
    masters: refusing.flatMap((one) => (one.cause === cause ? one.name : [])),
  };
}

function judgeMoves(layout: Layout, lost: ReadonlySet<string>, ruling: Ruling): Ruling {
  if (stops(ruling)) return ruling;
  const stuck = stuckMoveIn(layout, lost, ruling.rule !== 'served' || ruling.isGuarded);
  if (stuck) return { rule: 'openSlot', masters: [stuck.gone], slot: stuck.slot, other: stuck.other };
  const masters = lostTargetsIn(layout, lost);
  return ruling.rule === 'served' && masters.length > 0
    ? { rule: 'open', masters, slots: 0, kind: 'target' }
    : ruling;
}

/** F5. A node that has been replaced on the other side stops no keys, and neither does a replica that alone is cut off. */
function judgePartition({ partition, serving }: Layout): Ruling | null {
  if (!partition) return null;
  const { cutOff, addresses, isTotal: all } = partition;
  const masters = cutOff.filter((name) => serving.has(name));
  if (masters.length > 0) return { rule: 'cutOff', masters, all };
  return all && (cutOff.length > 1 || addresses.length > 0) ? { rule: 'cutOff', masters: cutOff, all } : null;
}

const leftOf = ({ replicas }: Layout, lost: ReadonlySet<string>, master: string): readonly PlacedServer[] =>
  (replicas.get(master) ?? []).filter(({ name }) => !lost.has(name));

/** For each lost master, the replicas of which one is promoted. */
const candidatesIn = (layout: Layout, lost: ReadonlySet<string>): readonly (readonly [string, Names])[] =>
  [...lost]
    .filter((name) => layout.serving.has(name))
    .map((master) => [master, firstChoices(leftOf(layout, lost, master), layout).map(({ name }) => name)]);

/** Q6. Each sentinel goes by its own quorum and by the sentinels that it knows, so the one left that needs fewest decides. */
export function votesNeeded(layout: Layout, lost: ReadonlySet<string>): number {
  const left = [...layout.needs].flatMap(([name, need]) => (lost.has(name) ? [] : need));
  return left.length > 0 ? Math.min(...left) : layout.need;
}

function judgeFailover(layout: Layout, lost: ReadonlySet<string>, names: Names): Ruling {
  const { config, serving, masterOf, voters, overdue } = layout;
  const need = votesNeeded(layout, lost);
  const have = voters.size - [...lost].filter((name) => voters.has(name)).length;
  const gone = [...lost].flatMap((name) => serving.get(name) ?? []);
  const left = ({ name }: PlacedServer) => leftOf(layout, lost, name);
  const affected = (servers: readonly PlacedServer[]) => ({
    masters: servers.map(({ name }) => name),
    slots: servers.reduce((sum, master) => sum + slotsOf(master), 0),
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
  // A person could promote any replica, but one that has never synced may be an empty master.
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

function barrierOf(layout: Layout, name: string): Barrier {
  const { config, stuck, unsynced, neverSynced, mayBeEmpty, emptyReplicas } = layout;
  if (emptyReplicas.includes(name)) return 'empty';
  if (neverSynced.includes(name)) return mayBeEmpty.includes(name) ? 'neverSynced' : 'ownData';
  if (stuck.includes(name)) return 'stuck';
  if (unsynced.includes(name)) return 'unsynced';
  return config.deployment === 'cluster' ? 'noFailover' : 'priority';
}

/** R17. A shard that has a master may still have too few replicas. If that depends on a spare one that moves, trials decide. */
function judgeWrites(layout: Layout, lost: ReadonlySet<string>, ruling: Ruling): Ruling {
  const { config, serving, written, masterOf, unsynced } = layout;
  const affected = new Set([...layout.short, ...[...lost].map((name) => masterOf.get(name) ?? name)]);
  const shards = [...affected].flatMap((name) => {
    const master = written.get(name);
    if (!master) return [];
    const replicas = leftOf(layout, lost, name);
    const isReplaced = lost.has(name);
    const candidates = isReplaced ? firstChoices(replicas, layout) : [master];
    const count = (next: PlacedServer): number =>
      isReplaced
        ? replicas.length - 1 + leftOf(layout, lost, next.name).length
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
  const mayGetSpare = shards.some(({ need }) => need === 1) && donorsIn(layout, lost).length > 0;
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

/** S25. A master with the most replicas gives one to each orphan, whatever its own min-replicas-to-write asks for. */
function judgeMigration(layout: Layout, lost: ReadonlySet<string>, ruling: Ruling): Ruling | null {
  if (!layout.needsSeveral) return null;
  const { config, serving } = layout;
  const countOf = (name: string): number => leftOf(layout, lost, name).length - Number(lost.has(name));
  const hit = ruling.rule === 'served' ? ruling.bare : ruling.rule === 'open' ? ruling.masters : [];
  const orphans = hit.filter((name) => serving.has(name) && countOf(name) === 0).length;
  if (orphans === 0) return null;
  const most = Math.max(...[...serving.keys()].map(countOf));
  const donors = donorsIn(layout, lost).map((name) => {
    const heads = lost.has(name)
      ? firstChoices(leftOf(layout, lost, name), layout)
      : [serving.get(name) ?? []].flat();
    const needs = heads.map((head) => minReplicasOf(head, config));
    return { name, count: countOf(name), need: Math.max(0, ...needs), least: Math.min(...needs) };
  });
  // Before a master is left short, all others have given what they have beyond its need.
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

/** S24. The masters whose shards keep more replicas than their migration barrier. */
export function donorsIn(layout: Layout, lost: ReadonlySet<string>): Names {
  const { config, serving } = layout;
  if (config.deployment !== 'cluster') return [];
  return [...serving.keys()].filter((name) => {
    const replicas = leftOf(layout, lost, name);
    return replicas.some(
      (replica) =>
        directiveOf(replica, config, 'cluster-allow-replica-migration') !== 'no' &&
        replicas.length - Number(lost.has(name)) >
          Math.max(1, Number(directiveOf(replica, config, 'cluster-migration-barrier') ?? 1)),
    );
  });
}
