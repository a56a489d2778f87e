// Which data the view of each stage wants. Boundary: asking for it changes nothing in a run.
import type { DataWanted } from '../../engine/survey/view';
import { send, session } from './session';
import { front } from './stores';
import type { RunStores } from './stores';

const wanted = new WeakMap<RunStores, DataWanted | null>();

const openedOn = (stores: RunStores) => (stores === front ? session.front : session.beside);

/** For this run, and for those that are opened on its stage later. Null: none. */
export function wantData(stores: RunStores, data: DataWanted | null): void {
  if (JSON.stringify(data) === JSON.stringify(wanted.get(stores) ?? null)) return;
  wanted.set(stores, data);
  send({ type: 'want', wanted: data }, openedOn(stores));
}

/** A run that has just been opened does not know it yet. */
export function tellWanted(stores: RunStores): void {
  const data = wanted.get(stores);
  if (data) send({ type: 'want', wanted: data }, openedOn(stores));
}
