// The types of a fix: its commands, the deployment after them, and what is missing that no command can
// supply.
// Boundary: types only. The texts are in audit/texts, and the shell script in script/.
import type { StepOf } from '../../offers/actions/switchSteps.ts';
import type { CommandStep } from '../verdict/commandStep.ts';
import type { SyncObstacle } from '../verdict/syncObstacles.ts';
import type { Loss } from '../verdict/losses.ts';
import type { Model } from '../verdict/model.ts';
import type { Names } from '../read/topology.ts';

export interface Fix {
  /**
   * What the fix achieves. `needless`: no single loss stops the deployment. `complete`: none does after the
   * steps. `partial`: fewer do, or fewer servers must be added. `impossible`: no command helps.
   * Nothing is planned for the other outcomes. `down`: keys are not served now. `openSlot`: a slot is being
   * moved. `managed`: a provider runs it. `blocked`: the helpful steps would need a sync that fails, promote
   * an older server, or lower a master's min-replicas-to-write.
   */
  readonly outcome:
    | 'needless'
    | 'complete'
    | 'partial'
    | 'impossible'
    | 'down'
    | 'openSlot'
    | 'managed'
    | 'blocked';
  /**
   * The commands, in order. Each must have taken effect before the next is sent, unless its `waits` is false.
   */
  readonly steps: readonly FixStep[];
  /**
   * Whether replica migration should be off until all nodes agree, since it could undo a step while gossip
   * spreads.
   */
  readonly pausesMigration: boolean;
  /** The model after the steps. It is the original model if there are none. */
  readonly after: Model;
  /** The losses of one server, host or zone that stop `after`. Empty while it is down or managed. */
  readonly fatal: readonly Loss[];
  /** What `after` needs to survive the losses in `fatal`, in the order in which to supply it. `spread` may come without any. */
  readonly missing: readonly FixShortage[];
}

/**
 * One command of a fix, with what it does. If the pasted output lacks a node's id, `argv` has `<id of NAME>`
 * instead.
 */
export type FixStep = CommandStep &
  (
    | { readonly type: 'failover'; readonly on: string; readonly master: string }
    /**
     * CLUSTER REPLICATE. `waits` is false if this leaves a master without a replica: the next step gives it
     * one, and is sent at once.
     */
    | { readonly type: 'replicate'; readonly on: string; readonly master: string; readonly waits: boolean }
    /** CONFIG SET, to allow the replica to be promoted. */
    | { readonly type: 'allow'; readonly on: string }
    | StepOf<'prefer' | 'readOnly' | 'downAfter' | 'disconnect'>
    /** `sentinel` is told to follow next. */
    | (StepOf<'handover'> & { readonly sentinel: string })
    /** SENTINEL FAILOVER. It may lose writes if the servers lack FAILOVER TO, which came with Redis 6.2. */
    | (StepOf<'sentinelFailover'> & { readonly mayLoseWrites: boolean })
    /** SENTINEL SET of the quorum, which is sent to every sentinel. */
    | { readonly type: 'quorum'; readonly on: null; readonly quorum: number }
  );

/** A server, host or zone: something that can fail as a whole. */
export interface Domain {
  readonly of: 'server' | 'host' | 'zone';
  readonly name: string;
}

/** A host or zone. */
export interface Place extends Domain {
  readonly of: 'host' | 'zone';
}

/** Where a new server must run: in an existing host or zone, or in a new one. `isAnother` marks a second new one. */
export type NewServerPlace = Place | { readonly of: Place['of']; readonly isAnother: boolean };

/** Something that a deployment lacks, or that blocks a plan, and that the fix's commands cannot supply. */
export type FixShortage =
  /**
   * Each of the `masters` needs `count` more replicas, outside the hosts or zones in `outside`. That is empty
   * if any host will do that the shard does not use yet.
   */
  | {
      readonly type: 'replica';
      readonly count: number;
      readonly masters: Names;
      readonly outside: readonly Domain[];
    }
  /** Each of the `masters` needs a replica in `place`, which is to replace it there. */
  | { readonly type: 'futureMaster'; readonly masters: Names; readonly place: NewServerPlace }
  /** Once the servers are added, failovers must spread the masters. The next fix plans them. */
  | { readonly type: 'failovers' }
  | { readonly type: 'sentinel'; readonly count: number; readonly outside: readonly Domain[] }
  /** The `total` sentinels must be spread, so that each host or zone has fewer than half of them. */
  | { readonly type: 'spread'; readonly of: Place['of']; readonly total: number }
  /** A second or third master with slots is needed, with this many `replicas`. */
  | {
      readonly type: 'master';
      readonly number: number;
      readonly replicas: number;
      readonly place: NewServerPlace;
    }
  /**
   * More zones or hosts are needed. However the `masters` are spread over the `have` existing ones, one holds
   * too many.
   */
  | {
      readonly type: 'domain';
      readonly of: 'host' | 'zone';
      readonly have: number;
      readonly need: number;
      readonly masters: number;
    }
  /** The plan needs a sync of `replica` from `master`, which would fail. */
  | { readonly type: 'copy'; readonly replica: string; readonly master: string; readonly why: SyncObstacle }
  /**
   * The plan would promote the replica `heir`, whose version is or may be older than that of its `master`.
   */
  | {
      readonly type: 'olderHeir';
      readonly heir: string;
      readonly master: string;
      readonly why: 'version' | 'unknownVersion';
    }
  /** The plan promotes `heir`, whose min-replicas-to-write is lower than that of `master`. */
  | {
      readonly type: 'minReplicas';
      readonly heir: string;
      readonly master: string;
      readonly from: number;
      readonly to: number;
    }
  /** The dead sentinels that count towards the majority until the others forget them. */
  | { readonly type: 'reset'; readonly names: Names; readonly watched: string }
  /**
   * These replicas have a master that no node knows. Running ones can be given a master, and those that are
   * down must join again.
   */
  | { readonly type: 'masterless'; readonly names: Names; readonly areDown: boolean }
  /**
   * These processes were not used, because they are down or out of sync. Repaired, they may be the ones that
   * are missing.
   */
  | { readonly type: 'repair'; readonly names: Names };
