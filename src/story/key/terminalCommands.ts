// A terminal's commands on keys, in the form of the key field's commands, so that one code tells both. Pure.
import type { Note } from '../../engine';

const converted = new WeakMap<readonly Note[], readonly Note[]>();

/** A typed line becomes a `command`, and its answer a `reply`. Both keep their numbers. */
export function withTerminalCommands(notes: readonly Note[]): readonly Note[] {
  const known = converted.get(notes);
  if (known?.length === notes.length) return known;
  const result = [...notes];
  const lines = new Map<string, number>();
  notes.forEach((note, index) => {
    if (note.type === 'typed') lines.set(note.process, index);
    if (note.type !== 'answered' || !note.context?.answeredBy) return;
    const at = lines.get(note.process) ?? -1;
    const line = result[at];
    if (line?.type !== 'typed' || !note.causes.includes(line.n)) return;
    result[at] = { ...line, type: 'command', argv: note.argv, context: note.context };
    result[index] = { ...note, type: 'reply', from: note.context.answeredBy };
  });
  converted.set(notes, result);
  return result;
}
