// One note in the answer to "Why?".
import { noteText, plain, stamp } from '../../../../i18n/index.ts';
import type { Note } from '../../../store/index.ts';
import { useRunState, useRunStores } from '../../../ui/run/runStores.tsx';
import { useWords } from '../../../ui/words.tsx';
import { toggleParticipants } from '../highlight.ts';
import { useNoteActor } from '../useNoteActor.ts';

/**
 * Renders a note as a button that highlights the processes that took part. Its causes are looked up in
 * `among`, and `times` counts its repeats.
 */
export function CauseStep({
  note,
  among,
  times = 1,
}: {
  readonly note: Note;
  readonly among: readonly Note[];
  readonly times?: number;
}) {
  const words = useWords();
  const stores = useRunStores();
  const isChosen = useRunState((state) => state.highlight?.note === note.n);
  const who = useNoteActor(note);
  return (
    <button
      type="button"
      className="why-step"
      aria-pressed={isChosen}
      title={words.labels.story.whoTookPart}
      onClick={() => toggleParticipants(stores, note, (n) => among.find((other) => other.n === n) ?? null)}
    >
      <span className="muted">{stamp(note.at)}</span> <b>{words.subject(who)}</b>{' '}
      {plain(noteText(words, note))}
      {times > 1 && <span className="muted"> ×{words.number(times)}</span>}
    </button>
  );
}
