// Two small tables of the keys and the clients with the most lost writes.
import type { ReactNode } from 'react';
import { commandText } from '../../../i18n/formatting/wire.ts';
import { writesTextsOf } from '../../../i18n/lazy/writes.ts';
import type { AnswerTo } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useHasRealClients } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { useClientLabel } from './useClientLabel.ts';

/** The polling interval. It is long because each query may count 120,000 rows. */
const LOSSES_POLL_MS = 1000;

interface Props {
  readonly title: string;
  readonly tally: AnswerTo<{ kind: 'losses' }>['byKey'];
  readonly nameOf: (name: string) => ReactNode;
}

function TallyTable({ title, tally: { top, others, otherWrites }, nameOf }: Props) {
  const { number } = useWords();
  const writes = writesTextsOf(useWords());
  return (
    <table>
      <caption>{title}</caption>
      <tbody>
        {top.map(({ name, db, writes: count }) => (
          <tr key={`${db} ${name}`}>
            <th scope="row">
              {nameOf(name)}
              {db > 0 && <span className="muted"> db {db}</span>}
            </th>
            <td>{number(count)}</td>
          </tr>
        ))}
        {others > 0 && (
          <tr className="muted">
            <th scope="row">{writes.tally.others(others)}</th>
            <td>{number(otherWrites)}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

export function LostWriteTallies() {
  const labelOf = useClientLabel();
  const writes = writesTextsOf(useWords());
  const hasPrograms = useHasRealClients();
  const losses = useQuery({ kind: 'losses' }, LOSSES_POLL_MS);
  if (!losses) return null;
  const { byKey, byClient, hasFurtherKeys, forgotten } = losses;
  const texts = writes.tally;
  return (
    <div className="writes-tally">
      <TallyTable title={texts.byKey} tally={byKey} nameOf={(key) => commandText([key])} />
      <TallyTable
        title={hasPrograms ? texts.byConnection : texts.byClient}
        tally={byClient}
        nameOf={labelOf}
      />
      {hasFurtherKeys && <p className="muted">{texts.eachKey}</p>}
      {forgotten > 0 && <p className="muted">{texts.forgotten(forgotten)}</p>}
    </div>
  );
}
