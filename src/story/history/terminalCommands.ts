// Converts the notes of terminal commands into the form that the command field's commands have, so that the
// same code can describe both. Pure.
import type { Note } from '../../engine';

const convertedNotesCache = new WeakMap<readonly Note[], readonly Note[]>();

/**
 * Returns the notes with each answered terminal line turned into a `command` note, and its answer into a
 * `reply` note. Both keep their numbers. The result is cached.
 */
export function withTerminalCommands(notes: readonly Note[]): readonly Note[] {
  const cached = convertedNotesCache.get(notes);
  if (cached?.length === notes.length) return cached;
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
  convertedNotesCache.set(notes, result);
  return result;
}
