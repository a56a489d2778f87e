// The further numbers of a result, and why its two runs differ.
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import type { ResultText } from '../../../story/compare/resultText.ts';
import { TableHead } from '../../ui/controls/TableHead.tsx';
import { useWords } from '../../ui/words.tsx';
import { firstDifferenceText } from '../time/actionText.ts';
import { useBranchPair } from '../time/branchComparison.ts';
import { pauseAt } from '../time/seeking.ts';
import { WhyDifferent } from './WhyDifferent.tsx';
import { WorldLetter, bothStores, sides } from '../worlds/comparedWorlds.tsx';

type Props = Pick<ResultText, 'rows'>;

function ResultTable({ rows }: Props) {
  const texts = compareTextsOf(useWords());
  return (
    <table className="result-table" aria-label={texts.metrics}>
      <TableHead
        names={[
          <span key="name" className="unseen">
            {texts.metric}
          </span>,
        ]}
        figures={sides.map((side) => (
          <WorldLetter key={side} of={bothStores[side]} />
        ))}
      />
      <tbody>
        {rows.map(({ label, values }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {sides.map((side) => (
              <td key={side} className="figure">
                {values[side]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A button that describes the first difference between two branches, and jumps to it. */
function FirstDifference() {
  const words = useWords();
  const pair = useBranchPair();
  if (!pair || pair.parting === Infinity) return null;
  return (
    <button type="button" className="compare-parting" onClick={() => pauseAt(pair.parting)}>
      {firstDifferenceText(words, pair.own.actions, pair.other.actions)}
    </button>
  );
}

export const ResultNumbers = ({ rows }: Props) => (
  <div className="all-numbers">
    <ResultTable rows={rows} />
    <WhyDifferent />
    <FirstDifference />
  </div>
);
