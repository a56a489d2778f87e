// A fix as data: its commands, the deployment after them, and what no command can replace.
// Boundary: types only. The words are in audit/texts, the script in script/.
import type { CommandStep } from '../verdict/step';
import type { Obstacle } from '../verdict/copying';
import type { Loss } from '../verdict/losses';
import type { Model } from '../verdict/model';
import type { Names } from '../read/topology';

export interface Fix {
  /**
   * needless: no single loss stops it. complete: none does after the steps. partial: fewer do. impossible: no command helps.
   * Nothing is planned for the others: down (keys are not served now), openSlot (a slot is being moved), managed,
   * blocked (the steps that would help make a server copy a master that it cannot, promote an older one, or lower a master's min-replicas-to-write).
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
  /** In order. Each must have taken effect before the next is sent, unless it says otherwise. */
  readonly steps: readonly FixStep[];
  /** Replica migration could undo a step while the news of it spreads, so it should be off until all nodes agree. */
  readonly pausesMigration: boolean;
  /** The model itself if there are no steps. */
  readonly after: Model;
  /** The losses of one server, host or zone that stop `after`. Empty while it is down or managed. */
  readonly fatal: readonly Loss[];
  /** What it takes to survive `fatal`. One new server may answer two of these. */
  readonly missing: readonly Missing[];
}

/** Where no text has a node's id, `argv` has `<id of NAME>`. */
export type FixStep = CommandStep &
  (
    | { readonly type: 'failover'; readonly on: string; readonly master: string }
    /** `waits` is false if this leaves a master without a replica: the next step gives it one, and is sent at once. */
    | { readonly type: 'replicate'; readonly on: string; readonly master: string; readonly waits: boolean }
    /** CONFIG SET, so that it may be promoted. */
    | { readonly type: 'allow'; readonly on: string }
    /** CONFIG SET replica-priority, so that the sentinels choose `to`. */
    | { readonly type: 'prefer'; readonly on: string; readonly to: string }
    /** Sent to one sentinel. */
    | { readonly type: 'sentinelFailover'; readonly on: string; readonly master: string; readonly to: string }
    /** Sent to every sentinel. */
    | { readonly type: 'quorum'; readonly on: null; readonly quorum: number }
  );

/** What can be lost at once. */
export interface Domain {
  readonly of: 'server' | 'host' | 'zone';
  readonly name: string;
}

export type Missing =
  /** `masters` is empty if any master can have them. `outside` is empty if any other host will do. */
  | {
      readonly type: 'replica';
      readonly count: number;
      readonly masters: Names;
      readonly outside: readonly Domain[];
    }
  | { readonly type: 'sentinel'; readonly count: number; readonly outside: readonly Domain[] }
  /** Masters with slots, each with a replica. */
  | { readonly type: 'master'; readonly count: number }
  /** However the `masters` are spread over `have` zones or hosts, one holds too many. */
  | {
      readonly type: 'domain';
      readonly of: 'host' | 'zone';
      readonly have: number;
      readonly need: number;
      readonly masters: number;
    }
  /** The plan needs this copy, and it would fail. */
  | { readonly type: 'copy'; readonly replica: string; readonly master: string; readonly why: Obstacle }
  /** The plan would hand the shard of `master` back to an older version. */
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
  /** These sentinels are dead, and count towards the majority until the others forget them. */
  | { readonly type: 'reset'; readonly names: Names; readonly watched: string }
  /** Replicas of a master that no node knows. Those that run can be given a master; those that are down must join anew. */
  | { readonly type: 'masterless'; readonly names: Names; readonly areDown: boolean }
  /** Not used, because they are down or not in sync. They may be the servers that are missing. */
  | { readonly type: 'repair'; readonly names: Names };
