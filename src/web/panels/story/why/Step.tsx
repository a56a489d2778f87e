// One note within an answer, as a button that marks the processes that took part.
import { noteText, plain, stamp } from '../../../../i18n';
import { whoOf } from '../../../../i18n/who';
import type { Note } from '../../../store';
import { useHere, useRoom } from '../../../ui/runStores';
import { showParticipants } from '../../../../scene/story/rows';
import { useWords } from '../../../ui/words';

/** `among` are the notes in which its causes are looked up. */
export function Step({ note, among }: { readonly note: Note; readonly among: readonly Note[] }) {
  const words = useWords();
  const room = useRoom();
  const isChosen = useHere((state) => state.highlight?.note === note.n);
  const who = whoOf(words, note);
  return (
    <button
      type="button"
      className="why-step"
      aria-pressed={isChosen}
      title={words.labels.story.whoTookPart}
      onClick={() => showParticipants(room, note, (n) => among.find((other) => other.n === n) ?? null)}
    >
      <span className="muted">{stamp(note.at)}</span> <b>{words.subject(who)}</b>{' '}
      {plain(noteText(words, note))}
    </button>
  );
}
