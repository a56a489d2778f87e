// Shows on the stage which processes took part in a note.
import { participantsOf } from '../../../story/chapters/rows';
import { controls } from '../../store';
import type { Note, RunStores } from '../../store';

/** Marks these processes on the stage, or removes the marks if they are there already. */
export function showParticipants(stores: RunStores, note: Note, inOrder: (n: number) => Note | null): void {
  const isShown = stores.state.getState().highlight?.note === note.n;
  const processes = participantsOf(note, inOrder);
  controls.highlight(isShown ? null : { note: note.n, at: note.at, processes }, stores);
}
