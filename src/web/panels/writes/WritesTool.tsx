// The Writes tool, which shows what became of all writes: a summary sentence, totals, counts by location, and
// a list.
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { WritesTexts } from '../../../i18n/index.ts';
import { writesTextsOf } from '../../../i18n/lazy/writes.ts';
import type { LedgerPage } from '../../store/index.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { LostWriteTallies } from './LostWriteTallies.tsx';
import { WriteTotals } from './WriteTotals.tsx';
import { WritesTable } from './WritesTable.tsx';
import { otherWriteCounts, countWritesByPlace, summarizeWrites } from './summary.ts';
import { Checkbox } from '../../ui/controls/inputs.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './writes.css?inline';

addStyles(styles);

const ROWS_PER_PAGE = 100;
/**
 * The number of writes that are listed at first if some were lost. It is small because the list is then above
 * the totals.
 */
const INITIAL_LOST_ROWS = 10;
const LEDGER_POLL_MS = 500;

interface Props {
  readonly page: LedgerPage;
  readonly texts: WritesTexts;
}

function WritesSummary({ page, texts }: Props) {
  const { verdict, writes } = summarizeWrites(page);
  const { facts } = useWords();
  const { keysLost } = page;
  const replaced = useHasRealClients() ? page.totals.superseded : 0; // a program's lock may have had two holders
  return (
    <p className="writes-verdict" data-verdict={keysLost > 0 ? 'lost' : verdict}>
      {keysLost > 0 &&
        `${facts.lossDetail({ keysLost, lost: 0, atRisk: 0, earlierLoss: false, earlierOutage: false })} `}
      {verdict === 'none' ? texts.none : texts[verdict](writes)}
      {replaced > 0 && <span className="muted"> {texts.replaced(replaced, verdict !== 'safe')}</span>}
    </p>
  );
}

interface CountsProps {
  readonly title: string;
  readonly counts: readonly (readonly [keyof WritesTexts['place'], number])[];
}

function Counts({ title, counts }: CountsProps) {
  const { number } = useWords();
  const writes = writesTextsOf(useWords());
  return (
    <section>
      <h3>{title}</h3>
      <dl className="writes-places">
        {counts.map(([place, count]) => (
          <div key={place}>
            <dt>{writes.place[place]}</dt>
            <dd>{number(count)}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

interface WriteListProps extends Props {
  readonly only: 'lost' | 'superseded' | null;
  /** The number of rows shown at first. */
  readonly initialCount: number;
  readonly children?: ReactNode;
}

function WriteList({ page, texts, only, initialCount, children }: WriteListProps) {
  const { number } = useWords();
  const [count, setCount] = useState(initialCount);
  const query = {
    kind: 'ledger',
    count: count + 1, // one more tells whether there are more
    lostOnly: only === 'lost',
    replacedOnly: only === 'superseded',
  } as const;
  const answer = useQuery(query, LEDGER_POLL_MS);
  const [last, setLast] = useState(answer); // it stays until the next answer comes, so the panel does not jump
  if (answer && answer !== last) setLast(answer);
  const { totals } = last ?? page;
  const fetchedRows = last?.rows ?? [];
  const rows = fetchedRows.slice(-count);
  const total = only ? totals[only] : totals.acknowledged + totals.failed;
  return (
    <div>
      <div className="control-row writes-list">
        <span className="muted">{last && texts.shown(number(rows.length), number(total))}</span>
        {children}
      </div>
      {rows.length > 0 && <WritesTable rows={rows} texts={texts} />}
      {rows.length < fetchedRows.length && (
        <button
          type="button"
          className="writes-more"
          onClick={() => setCount(count < ROWS_PER_PAGE ? ROWS_PER_PAGE : count + ROWS_PER_PAGE)}
        >
          {texts.more}
        </button>
      )}
    </div>
  );
}

function FilterableWriteList({ page, texts }: Props) {
  const hasLost = page.totals.lost > 0;
  const [chosen, setLostOnly] = useState<boolean | null>(null);
  const lostOnly = chosen ?? hasLost;
  return (
    <WriteList
      page={page}
      texts={texts}
      only={lostOnly ? 'lost' : null}
      initialCount={hasLost ? INITIAL_LOST_ROWS : ROWS_PER_PAGE}
    >
      <Checkbox label={texts.lostOnly} checked={lostOnly} onChange={setLostOnly} />
    </WriteList>
  );
}

function SupersededWrites({ page, texts }: Props) {
  return (
    <>
      <p className="muted">{texts.superseded}</p>
      <FoldableSection id="writes replaced" name={texts.supersededList}>
        {() => <WriteList page={page} texts={texts} only="superseded" initialCount={ROWS_PER_PAGE} />}
      </FoldableSection>
    </>
  );
}

function WriteListSection({ page, texts }: Props) {
  const forgotten = page.totals.firstRow - 1;
  return (
    <>
      <FoldableSection id="writes list" name={texts.list} open={page.totals.lost > 0}>
        {() => <FilterableWriteList page={page} texts={texts} />}
      </FoldableSection>
      {forgotten > 0 && <p className="muted">{texts.forgotten(forgotten)}</p>}
    </>
  );
}

export function WritesTool() {
  const texts = writesTextsOf(useWords());
  const hasPrograms = useHasRealClients();
  // All write counts come from one answer, so that they belong to the same instant.
  const page = useQuery({ kind: 'ledger', count: 1, lostOnly: false }, LEDGER_POLL_MS);
  if (!page) return null;
  const { lost, superseded } = page.totals;
  // The ledger does not know which writes of real programs have failed.
  const others = otherWriteCounts(page).filter(([count]) => count !== 'failed' || !hasPrograms);
  return (
    <div className="column">
      <WritesSummary page={page} texts={texts} />
      {lost > 0 && <LostWriteTallies />}
      {lost > 0 && <WriteListSection page={page} texts={texts} />}
      <WriteTotals page={page} texts={texts} />
      <Counts title={texts.places} counts={countWritesByPlace(page)} />
      {superseded > 0 && <SupersededWrites page={page} texts={texts} />}
      <Counts title={texts.others} counts={others} />
      {lost === 0 && <WriteListSection page={page} texts={texts} />}
    </div>
  );
}
