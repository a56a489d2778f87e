// The data that a view has asked for besides the usual frame. Boundary: reads only; frames.ts decides when.
import { createPlacementReader, createTileReader, evictionsIn, storageOf } from '../../engine';
import type { DataView, DataWanted, PlacementReader, Simulation, Survey, TileReader } from '../../engine';

export interface Asked {
  wanted: DataWanted;
  readTiles: TileReader;
  readonly readPlacement: PlacementReader;
  /** Wall ms of play since the last reading; infinite after a pause or a jump. */
  elapsedMs: number;
}

export const nothingAsked = (): Asked => ({
  wanted: {},
  readTiles: createTileReader(),
  readPlacement: createPlacementReader(),
  elapsedMs: Infinity,
});

export function ask(asked: Asked, wanted: DataWanted | null): void {
  asked.wanted = wanted ?? {};
  asked.readTiles = createTileReader();
}

export function readAsked(
  asked: Asked,
  simulation: Pick<Simulation, 'read'>,
  nodes: Survey['nodes'],
  followed: readonly string[],
): Pick<DataView, keyof DataWanted | 'initialMaxmemory'> {
  const { wanted, elapsedMs } = asked;
  const { tiles, placement, evictions, storage } = wanted;
  asked.elapsedMs = placement ? 0 : Infinity;
  return simulation.read(({ run, config }) => ({
    ...(tiles && { tiles: asked.readTiles(run, nodes, tiles, config) }),
    ...(placement && { placement: asked.readPlacement(run, { ...placement, config, followed, elapsedMs }) }),
    ...(evictions && { evictions: evictionsIn(run) }),
    ...(storage && { storage: storageOf(run, followed) }),
    ...(config.parameters['maxmemory'] && { initialMaxmemory: config.parameters['maxmemory'] }),
  }));
}
