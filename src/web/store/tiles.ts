// Which tiles each stage has room for. Boundary: asking for tiles changes nothing in a run.
import type { TilesWanted } from '../../engine/survey/view';
import { send, session } from './session';
import { front } from './stores';
import type { RunStores } from './stores';

const wanted = new WeakMap<RunStores, TilesWanted | null>();

const openedOn = (stores: RunStores) => (stores === front ? session.front : session.beside);

/** For this run, and for those that are opened on its stage later. Null: none. */
export function wantTiles(stores: RunStores, tiles: TilesWanted | null): void {
  if (JSON.stringify(tiles) === JSON.stringify(wanted.get(stores) ?? null)) return;
  wanted.set(stores, tiles);
  send({ type: 'tiles', wanted: tiles }, openedOn(stores));
}

/** A run that has just been opened does not know them yet. */
export function tellTiles(stores: RunStores): void {
  const tiles = wanted.get(stores);
  if (tiles) send({ type: 'tiles', wanted: tiles }, openedOn(stores));
}
