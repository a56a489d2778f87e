// What the readers of a note's context share.
import type { RunState } from '../../kernel/state';
import type { Note, NoteContext, NoteType } from '../../record';

/** `previous` is the note before this one. */
export type Reader<K extends NoteType> = (
  run: RunState,
  note: Note & { readonly type: K },
  previous: Note | null,
) => NoteContext;

/** n7 is usually the seventh process. A partition of a large cluster makes too many notes to search for each. */
export function stateOf({ processes }: RunState, name: string): unknown {
  const likely = processes[Number(name.slice(1)) - 1];
  return (likely?.name === name ? likely : processes.find((each) => each.name === name))?.state;
}
