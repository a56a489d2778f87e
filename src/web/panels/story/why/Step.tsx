// One note within an answer, as a button that marks the processes that took part.
import { noteText, plain, stamp } from '../../../../i18n';
import { whoOf } from '../../../../i18n/who';
import type { Note } from '../../../store';
import { useRunState, useRunStores } from '../../../ui/runStores';
import { useWords } from '../../../ui/words';
import { showParticipants } from '../highlight';

/** `among` are the notes in which its causes are looked up. */
export function Step({ note, among }: { readonly note: Note; readonly among: readonly Note[] }) {
  const words = useWords();
  const stores = useRunStores();
  const isChosen = useRunState((state) => state.highlight?.note === note.n);
  const who = whoOf(words, note);
  return (
    <button
      type="button"
      className="why-step"
      aria-pressed={isChosen}
      title={words.labels.story.whoTookPart}
      onClick={() => showParticipants(stores, note, (n) => among.find((other) => other.n === n) ?? null)}
    >
      <span className="muted">{stamp(note.at)}</span> <b>{words.subject(who)}</b>{' '}
      {plain(noteText(words, note))}
    </button>
  );
}
