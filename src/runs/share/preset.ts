// The names of the scenarios, and what each consists of. Boundary: presets.ts and loadPresets.ts have the worlds.
import type { Config } from '../../engine/config';
import type { Instant, TimedAction } from '../../engine/record';

export const presetNames = [
  'alone',
  'alone-rdb',
  'alone-aof',
  'replicas',
  'stale-reads',
  'chain',
  'min-replicas',
  'catching-up',
  'sentinel',
  'split-brain',
  'split-brain-limited',
  'too-few-sentinels',
  'sentinel-zones',
  'three-masters',
  'six-masters-two-replicas',
  'smallest',
  'lagging-replica',
  'partition',
  'zones',
  'spare-replica',
  'upgrade',
  'hash-tags',
  'reshard',
  'atomic-migration',
  'too-busy',
  'too-big',
  'scale-out',
  'hot-key',
  'grow',
] as const;
/** The lab has a name like the others. It shows nothing by itself, so it is in no list of presets. */
export const scenarioNames = [...presetNames, 'lab'] as const;
export type PresetName = (typeof scenarioNames)[number];

export interface Preset {
  readonly name: PresetName;
  /** The fields that differ from the engine's defaults. */
  readonly config: Readonly<Partial<Config>>;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  /** The instant (µs) to show first. */
  readonly from: number;
  /** Its script upgrades servers from 7.0, so a chosen version is where that leads. */
  readonly isUpgrade?: true;
  /** Its script begins an atomic migration, which each version does in its own way, and 7.0 not at all. */
  readonly isAtomic?: true;
}

export const at = (seconds: number): Instant => (seconds * 1_000_000) as Instant;
