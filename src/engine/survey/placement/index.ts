// Which key is on which server. Source: SPEC V6. Boundary: reads only, on request; wall time is handed in.
import { workloadIn } from '../../client/observe.ts';
import type { Config } from '../../config.ts';
import type { RunState } from '../../kernel/state.ts';
import { keysEvictedIn } from '../load/load.ts';
import { missRatioOf } from '../load/misses.ts';
import { reshardedSlots } from '../slots/duties.ts';
import { keyCountsOf, strainsOf, tracesOf, trailsOf } from '../observers.ts';
import type { PlacementView, PlacementWanted } from '../view.ts';
import { keysOn } from './keys.ts';
import { memoryLevelOf, memoryRangeOf } from './memory.ts';
import { chooseMigrants, crossedIn } from './migrants.ts';
import type { Migrant } from './migrants.ts';
import { movedByModulo } from './modulo.ts';
import { FEW_KEYS } from './sample.ts';
import { underWayIn } from './underWay.ts';

interface PlacementOptions extends PlacementWanted {
  readonly config?: Config;
  readonly followed?: readonly string[];
  /** Wall time since the last reading, while the run plays. Without it, the result depends only on the run. */
  readonly elapsedMs?: number;
}

export type PlacementReader = (run: RunState, reading: PlacementOptions) => PlacementView;

/**
 * How long the chosen keys of a migration stay, so that they can be read. Hundreds of keys may cross in a
 * second.
 */
const HELD_MS = 1000;

const isAmong = (some: readonly Migrant[], all: readonly Migrant[]): boolean =>
  some.every(({ key }) => all.some((each) => each.key === key));

const expectedKeysIn = (run: RunState, { preload, deployment, masters }: Config): number =>
  Math.max(preload, workloadIn(run)?.workload?.keys ?? 0) / (deployment === 'cluster' ? masters : 1);

export function createPlacementReader(): PlacementReader {
  let held: readonly Migrant[] = [];
  let ageMs = 0;
  return (run, { servers, config, modulo = 0, followed = [], elapsedMs = Infinity }) => {
    const trails = trailsOf(run);
    const underWay = underWayIn(run);
    const crossed = crossedIn(run, trails, underWay);
    const fresh = chooseMigrants(crossed, underWay);
    ageMs += elapsedMs;
    if (ageMs >= HELD_MS || isAmong(held, fresh)) {
      if (!isAmong(fresh, held)) ageMs = 0;
      held = fresh;
    }
    const migrants = [
      ...held,
      ...crossed.filter(({ key }) => followed.includes(key) || trails.typed.has(key)),
    ];
    const chosen = { followed, typed: [...trails.typed].toReversed(), migrants };
    const counts = keyCountsOf(run);
    const wanted = servers.flatMap((name) => underWay.servers.get(name) ?? []);
    const shown = wanted.map((seen) => ({
      ...keysOn(seen, chosen, underWay),
      memory: memoryLevelOf(seen, counts),
      ...(modulo > 1 && { movedByModulo: movedByModulo(seen.server, modulo) }),
    }));
    const expectedKeys = config ? expectedKeysIn(run, config) : 0;
    const { planned, peak } = counts;
    return {
      servers: shown,
      hasManyKeys: expectedKeys > FEW_KEYS || shown.some(({ count }) => count > FEW_KEYS),
      hasTypedKeys: trails.typed.size > 0,
      hasMigrated: trails.migrations.length > 0,
      plannedKeys: planned,
      peakKeys: Math.max(peak, ...shown.map(({ count }) => count)),
      peaks: Object.fromEntries(servers.map((name) => [name, counts.peaks[name] ?? 0])),
      memoryRange: memoryRangeOf(wanted, counts),
      ...tracesOf(run),
      keysEvicted: keysEvictedIn(run),
      missRatio: missRatioOf(strainsOf(run).lookups),
      open: underWay.open,
      resharded: reshardedSlots(run).map(({ slot }) => slot),
    };
  };
}
