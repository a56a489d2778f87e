// The notes of an expanded chapter.
import type { Chapter } from '../../../story/chapters/index.ts';
import { noteRowsOf } from '../../../story/chapters/rows.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { NoteRow } from './NoteRow.tsx';

export function Notes({ notes }: Pick<Chapter, 'notes'>) {
  const highlight = useRunState((state) => state.highlight);
  return (
    <ol className="notes">
      {noteRowsOf(notes).map((row) => (
        <NoteRow key={row.note.n} row={row} chosen={row.note.n === highlight?.note} />
      ))}
    </ol>
  );
}
