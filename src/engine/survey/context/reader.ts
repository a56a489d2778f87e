// The type and a helper for the functions that read a note's context.
import type { RunState } from '../../kernel/state.ts';
import type { Note, NoteContext, NoteType } from '../../record.ts';

/** A function that reads the context for one type of note. `previous` is the note before this one. */
export type Reader<K extends NoteType> = (
  run: RunState,
  note: Note & { readonly type: K },
  previous: Note | null,
) => NoteContext;

/**
 * Returns the state of the named process. It tries the likely index first (n7 is usually the seventh),
 * because a partition of a large cluster makes too many notes to search for each.
 */
export function stateOf({ processes }: RunState, name: string): unknown {
  const likely = processes[Number(name.slice(1)) - 1];
  return (likely?.name === name ? likely : processes.find((each) => each.name === name))?.state;
}

export type Readers = { readonly [K in NoteType]?: Reader<K> };
