// What is said about load and memory, in any language. Boundary: types only; story/headline/situations/load.ts finds out what holds.
import type { Strain } from '../engine/survey/view';

export type Remedy = 'faster' | 'larger' | 'replicas' | 'master';

/** Why a remedy cannot help. */
export type Futility = 'noMemory' | 'noSpeed' | 'noRoom' | 'noWrites' | 'oneKey';

interface StrainedNodes extends Pick<Strain, 'kind' | 'hotKey'> {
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
      /** The keys of the only node, after a mass eviction. */
      readonly evicted?: number;
      readonly kept?: number;
    })
  | {
      readonly type: 'balanced';
      readonly masters: readonly string[];
      /** The world is about memory, and not about load. */
      readonly isAboutMemory: boolean;
      /** How many replicas get reads. */
      readonly readers: number;
      /** The strain that has been cured since the workload last changed. */
      readonly cured: Strain['kind'] | null;
    };

export type LoadSummary =
  /** One change of the workload, or all those of one drag. */
  | ({ readonly type: 'traffic'; readonly by: 'you' | 'chaos' | 'world' } & (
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
      /** The requests a second, or the bytes, of each server. Zero if they differ. */
      readonly amount: number;
      /** A new master has got its share of the slots. */
      readonly isDone?: boolean;
      readonly futile: Futility | null;
    };
