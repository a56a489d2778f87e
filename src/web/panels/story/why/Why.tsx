// The answer to "Why?" below a line of the story: the chain of notes that caused it, back to the user's
// action. If the line reports something that was prevented, it also lists the conditions that were needed.
import { useEffect, useState } from 'react';
import type { WhyTexts } from '../../../../i18n/index.ts';
import type { NoteOf } from '../../../../i18n/catalogue.ts';
import { controls } from '../../../store/index.ts';
import type { AnswerTo, Note } from '../../../store/index.ts';
import { useRunStores } from '../../../ui/run/runStores.tsx';
import { findReplicationObstacles } from '../../../../story/situations/replicationObstacles.ts';
import { rootActionOfLoss, causeChainOf } from '../../../../story/chapters/retries.ts';
import { isRefusalNote } from '../../../../story/chapters/rows.ts';
import { Conditions } from './Conditions.tsx';
import { scrollAnswerIntoView } from './scrollIntoView.ts';
import { CauseStep } from './CauseStep.tsx';
import { useWhyTexts } from './texts.ts';
import { addStyles } from '../../../ui/loading/addStyles.ts';
import styles from './why.css?inline';

addStyles(styles);

type WhyAnswer = AnswerTo<{ readonly kind: 'why'; readonly note: number }>;
type Cause = WhyAnswer['cause'];

const notesInCause = ({ note, because }: Cause): readonly Note[] => [note, ...because.flatMap(notesInCause)];

/**
 * Renders the main chain of causes from `cause` on as list items, with the other causes of each step nested
 * below it.
 */
function CauseItems({ cause, among }: { readonly cause: Cause; readonly among: readonly Note[] }) {
  return causeChainOf(cause).map(({ note, besides, times }) => (
    <li key={note.n}>
      <CauseStep note={note} among={among} times={times} />
      {besides.map((other) => (
        <ol key={other.note.n} className="why-beside">
          <CauseItems cause={other} among={among} />
        </ol>
      ))}
    </li>
  ));
}

const rootNote = ({ note, because: [next] }: Cause): Note => (next ? rootNote(next) : note);

const chainEndText = ({ end, cause }: WhyAnswer, texts: WhyTexts): string =>
  end === 'action' ? '' : ((end === 'nobody' ? texts.nobodyBut(rootNote(cause)) : null) ?? texts[end]);

function Chain({ seen, texts }: { readonly seen: WhyAnswer; readonly texts: WhyTexts }) {
  const [first, ...besides] = seen.cause.because;
  const among = notesInCause(seen.cause);
  const beginning = rootActionOfLoss(seen.cause);
  return (
    <>
      {beginning && (
        <>
          <h4>{texts.beginning}</h4>
          <CauseStep note={beginning} among={among} />
        </>
      )}
      {first && <h4>{texts.chain}</h4>}
      <ol aria-label={texts.chain} hidden={!first}>
        {besides.map((other) => (
          <li key={other.note.n}>
            <ol className="why-beside">
              <CauseItems cause={other} among={among} />
            </ol>
          </li>
        ))}
        {first && <CauseItems cause={first} among={among} />}
      </ol>
      {seen.end !== 'action' && <p className="muted">{chainEndText(seen, texts)}</p>}
    </>
  );
}

/**
 * Lists the notes that kept a lost write from reaching the replicas, except those already shown in `among`.
 */
function ReplicationObstacles({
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
    void controls.query(stores, { kind: 'ledger', count: Infinity, lostOnly: true }).then((page) => {
      const row = page?.rows.findLast(
        ({ by, offset, lostAt }) => by === loss.by && offset === loss.offset && lostAt === loss.at,
      );
      const { run, notes, nodes } = stores.state.getState();
      return (
        wanted && setFound(row && run ? findReplicationObstacles(loss, row.at, { run, notes, nodes }) : [])
      );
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
          <CauseStep key={note.n} note={note} among={untold} />
        ))}
      </>
    )
  );
}

export function Why({ note }: { readonly note: Note }) {
  const texts = useWhyTexts();
  const stores = useRunStores();
  const [seen, setSeen] = useState<WhyAnswer | null>(null);
  useEffect(() => {
    let wanted = true;
    void controls.query(stores, { kind: 'why', note: note.n }).then((answer) => wanted && setSeen(answer));
    return () => {
      wanted = false;
    };
  }, [stores, note]);
  if (!seen) return null;
  return (
    <div ref={scrollAnswerIntoView} className="why">
      {isRefusalNote(note) && <Conditions about={note.n} texts={texts} />}
      <Chain seen={seen} texts={texts} />
      {note.type === 'writeLost' && <ReplicationObstacles loss={note} among={notesInCause(seen.cause)} />}
    </div>
  );
}
