// The answer to "Why?" below a line of the story: the chain of notes that caused it, back to the user's
// action. If the line reports something that was prevented, it also lists the conditions that were needed.
import { useEffect, useState } from 'react';
import type { WhyTexts } from '../../../../i18n';
import type { NoteOf } from '../../../../i18n/catalogue';
import { controls } from '../../../store';
import type { AnswerTo, Note } from '../../../store';
import { useRunStores } from '../../../ui/runStores';
import { hindrancesOf } from '../../../../story/headline/hindrances';
import { beginningOf, stepsOf } from '../../../../story/chapters/retries';
import { isHindered } from '../../../../story/chapters/rows';
import { Conditions } from './Conditions';
import { intoSight } from './inSight';
import { Step } from './Step';
import { useWhyTexts } from './texts';

type Seen = AnswerTo<{ readonly kind: 'why'; readonly note: number }>;
type Cause = Seen['cause'];

const all = ({ note, because }: Cause): readonly Note[] => [note, ...because.flatMap(all)];

/**
 * Renders the main chain of causes from `cause` on as list items, with the other causes of each step nested
 * below it.
 */
function Line({ cause, among }: { readonly cause: Cause; readonly among: readonly Note[] }) {
  return stepsOf(cause).map(({ note, besides, times }) => (
    <li key={note.n}>
      <Step note={note} among={among} times={times} />
      {besides.map((other) => (
        <ol key={other.note.n} className="why-beside">
          <Line cause={other} among={among} />
        </ol>
      ))}
    </li>
  ));
}

const lastOf = ({ note, because: [next] }: Cause): Note => (next ? lastOf(next) : note);

const endOf = ({ end, cause }: Seen, texts: WhyTexts): string =>
  end === 'action' ? '' : ((end === 'nobody' ? texts.nobodyBut(lastOf(cause)) : null) ?? texts[end]);

function Chain({ seen, texts }: { readonly seen: Seen; readonly texts: WhyTexts }) {
  const [first, ...besides] = seen.cause.because;
  const among = all(seen.cause);
  const beginning = beginningOf(seen.cause);
  return (
    <>
      {beginning && (
        <>
          <h4>{texts.beginning}</h4>
          <Step note={beginning} among={among} />
        </>
      )}
      {first && <h4>{texts.chain}</h4>}
      <ol className="why-chain" aria-label={texts.chain} hidden={!first}>
        {besides.map((other) => (
          <li key={other.note.n}>
            <ol className="why-beside">
              <Line cause={other} among={among} />
            </ol>
          </li>
        ))}
        {first && <Line cause={first} among={among} />}
      </ol>
      {seen.end !== 'action' && <p className="muted">{endOf(seen, texts)}</p>}
    </>
  );
}

/**
 * Lists the notes that kept a lost write from reaching the replicas, except those already shown in `among`.
 */
function Hindrances({
  loss,
  among,
}: {
  readonly loss: NoteOf<'writeLost'>;
  readonly among: readonly Note[];
}) {
  const texts = useWhyTexts();
  const stores = useRunStores();
  const [found, setFound] = useState<readonly Note[]>([]);
  useEffect(() => {
    let wanted = true;
    void controls.look(stores, { kind: 'ledger', count: Infinity, lostOnly: true }).then((page) => {
      const row = page?.rows.findLast(
        ({ by, offset, lostAt }) => by === loss.by && offset === loss.offset && lostAt === loss.at,
      );
      const { run, notes, nodes } = stores.state.getState();
      return wanted && setFound(row && run ? hindrancesOf(loss, row.at, { run, notes, nodes }) : []);
    });
    return () => {
      wanted = false;
    };
  }, [stores, loss]);
  const untold = found.filter(({ n }) => among.every((told) => told.n !== n));
  return (
    untold.length > 0 && (
      <>
        <h4>{texts.hindrances}</h4>
        {untold.map((note) => (
          <Step key={note.n} note={note} among={untold} />
        ))}
      </>
    )
  );
}

export function Why({ note }: { readonly note: Note }) {
  const texts = useWhyTexts();
  const stores = useRunStores();
  const [seen, setSeen] = useState<Seen | null>(null);
  useEffect(() => {
    let wanted = true;
    void controls.look(stores, { kind: 'why', note: note.n }).then((answer) => wanted && setSeen(answer));
    return () => {
      wanted = false;
    };
  }, [stores, note]);
  if (!seen) return null;
  return (
    <div ref={intoSight} className="why">
      {isHindered(note) && <Conditions about={note.n} texts={texts} />}
      <Chain seen={seen} texts={texts} />
      {note.type === 'writeLost' && <Hindrances loss={note} among={all(seen.cause)} />}
    </div>
  );
}
