// Tells the worker which key data each stage's view needs in its frames.
// Boundary: requesting data changes nothing in a run.
import type { DataWanted } from '../../engine/survey/view';
import { send, session } from './session';
import { front } from './stores';
import type { RunStores } from './stores';

const wanted = new WeakMap<RunStores, DataWanted | null>();

const openedOn = (stores: RunStores) => (stores === front ? session.front : session.beside);

/**
 * Requests key data in the frames of this run, and of runs opened later on the same stage. Null requests
 * none.
 */
export function wantData(stores: RunStores, data: DataWanted | null): void {
  if (JSON.stringify(data) === JSON.stringify(wanted.get(stores) ?? null)) return;
  wanted.set(stores, data);
  send({ type: 'want', wanted: data }, openedOn(stores));
}

/** Sends the stage's data request to a run that has just been opened. */
export function tellWanted(stores: RunStores): void {
  const data = wanted.get(stores);
  if (data) send({ type: 'want', wanted: data }, openedOn(stores));
}
