// What is said about load and memory, in any language. Boundary: types only; story/situations/anyDeployment/load.ts finds out what holds.
import type { Strain } from '../../../engine/survey/view.ts';

export type Remedy = 'faster' | 'larger' | 'replicas' | 'master';

/** Why a remedy cannot help. */
export type Futility = 'noMemory' | 'noSpeed' | 'noRoom' | 'noWrites' | 'oneKey';

export interface StrainedNodes extends Pick<Strain, 'kind' | 'hotKey'> {
  readonly nodes: readonly string[];
}

export type LoadSituation =
  /**
   * Servers are under strain. `remedy` is the last one since the strain began, if the workload has not
   * changed after it.
   */
  | (StrainedNodes & {
      readonly type: 'strained';
      readonly remedy: Remedy | null;
      readonly futile: Futility | null;
      /** How many keys the one server in `nodes` has dropped in a mass eviction. */
      readonly evicted?: number;
      /** How many keys that server has kept after the mass eviction. */
      readonly kept?: number;
    })
  | {
      readonly type: 'balanced';
      readonly masters: readonly string[];
      /** Whether the world is about running out of memory, and not about load. */
      readonly isAboutMemory: boolean;
      /** How many replicas get reads. */
      readonly readers: number;
      /** The kind of strain, such as overload, that has ended since the workload last changed, or null. */
      readonly cured: Strain['kind'] | null;
    };

export type LoadSummary =
  /** The chapter about a change of the workload, or about all changes from one drag of the Traffic slider. */
  | ({ readonly type: 'traffic' } & (
      | { readonly change: 'more' | 'less' | 'keys'; readonly amount: number }
      | { readonly change: 'hot'; readonly amount?: undefined }
    ))
  | (StrainedNodes & { readonly type: 'strain' })
  | { readonly type: 'relief'; readonly kind: Strain['kind'] }
  | {
      readonly type: 'remedy';
      readonly remedy: Remedy;
      /** The servers that were changed or added. */
      readonly nodes: readonly string[];
      /**
       * Each server's new capacity: requests a second for `faster`, and maxmemory in bytes for `larger`. Zero
       * if the servers differ, and for other remedies.
       */
      readonly amount: number;
      /** Whether the new master has got its share of the slots. */
      readonly isDone?: boolean;
      readonly futile: Futility | null;
    };
