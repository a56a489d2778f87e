// One note of an expanded chapter, as a sentence. Its "Why?" button expands the chain of causes, and its
// timestamp highlights the processes that took part.
import { memo, useId, useState } from 'react';
import { noteText, plain, stamp } from '../../../i18n/index.ts';
import { noteByNumber } from '../../store/index.ts';
import { setDrawerTall } from '../../store/page/drawer.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useRunStores } from '../../ui/run/runStores.tsx';
import { TextWithTerms } from '../../ui/terms/Term.tsx';
import { useWords } from '../../ui/words.tsx';
import { isUncausedNote, isRefusalNote } from '../../../story/chapters/rows.ts';
import type { FoldedNoteRow } from '../../../story/chapters/rows.ts';
import { toggleParticipants } from './highlight.ts';
import { useNoteActor } from './useNoteActor.ts';

const Why = lazyComponent(() => import('./why/index.ts').then((module) => module.Why));

export const NoteRow = memo(function NoteRow({
  row: { note, times, others },
  chosen,
}: {
  row: FoldedNoteRow;
  chosen: boolean;
}) {
  const words = useWords();
  const stores = useRunStores();
  const [asked, setAsked] = useState(false);
  const answer = useId();
  const who = useNoteActor(note);
  const text = noteText(words, note);
  const whole = words.whole(who, plain(text));
  const why = words.labels.story[isRefusalNote(note) ? 'whyNot' : 'why'];
  return (
    <li className="note" data-chosen={chosen}>
      <button
        type="button"
        className="bare note-button"
        aria-pressed={chosen}
        aria-label={`${stamp(note.at)} ${whole}`}
        title={words.labels.story.whoTookPart}
        onClick={() => toggleParticipants(stores, note, (n) => noteByNumber(stores.state.getState(), n))}
      >
        {stamp(note.at)}
      </button>
      <span>
        <strong>{words.subject(who)}</strong> <TextWithTerms text={text} />
        {times > 1 && <span className="muted"> ×{words.number(times)}</span>}
        {others.length > 0 && <span className="muted"> · {words.also(others)}</span>}{' '}
        {(note.causes.length > 0 || isRefusalNote(note) || isUncausedNote(note)) && (
          <button
            type="button"
            className="bare why-door"
            aria-label={`${why} ${whole}`}
            aria-expanded={asked}
            aria-controls={answer}
            onClick={() => {
              if (!asked) setDrawerTall(true);
              setAsked(!asked);
            }}
          >
            {why}
          </button>
        )}
      </span>
      <div id={answer} hidden={!asked} className="why-place">
        {asked && <Why note={note} />}
      </div>
    </li>
  );
});
