// Reads the optional data that a view has subscribed to, such as tiles, key placement, evictions or storage.
// Boundary: only reads the run. frames.ts decides when.
import { createPlacementReader, createTileReader, evictionsIn, focusIn, storageOf } from '../../engine';
import type { DataView, DataWanted, PlacementReader, Simulation, Survey, TileReader } from '../../engine';

/** The optional data that a view wants in frames, with the stateful readers for it. */
export interface OptionalData {
  wanted: DataWanted;
  readTiles: TileReader;
  readonly readPlacement: PlacementReader;
  /** The wall ms of play since the data was last read. It is Infinity after a pause or a jump. */
  elapsedMs: number;
}

export const createOptionalData = (): OptionalData => ({
  wanted: {},
  readTiles: createTileReader(),
  readPlacement: createPlacementReader(),
  elapsedMs: Infinity,
});

export function setOptionalData(optionalData: OptionalData, wanted: DataWanted | null): void {
  optionalData.wanted = wanted ?? {};
  optionalData.readTiles = createTileReader();
}

export function readOptionalData(
  optionalData: OptionalData,
  simulation: Pick<Simulation, 'read'>,
  nodes: Survey['nodes'],
  followed: readonly string[],
): Pick<DataView, keyof DataWanted | 'focus' | 'initialMaxmemory' | 'initialCommandTime'> {
  const { wanted, elapsedMs } = optionalData;
  const { tiles, placement, evictions, storage } = wanted;
  optionalData.elapsedMs = placement ? 0 : Infinity;
  return simulation.read(({ run, config }) => ({
    focus: focusIn(run, followed),
    ...(tiles && { tiles: optionalData.readTiles(run, nodes, tiles, config) }),
    ...(placement && {
      initialCommandTime: config.atStart?.['command-time'] ?? config['command-time'],
      placement: optionalData.readPlacement(run, { ...placement, config, followed, elapsedMs }),
    }),
    ...(evictions && { evictions: evictionsIn(run) }),
    ...(storage && { storage: storageOf(run, followed) }),
    ...(config.parameters['maxmemory'] && { initialMaxmemory: config.parameters['maxmemory'] }),
  }));
}
