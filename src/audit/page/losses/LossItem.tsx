// The row for one loss of servers: its result, the reason, and its runs. The first row that stops the
// deployment also offers the fix.
import { rulingApplies, isFatalRuling } from '../../verdict/index.ts';
import type { Audit } from '../../verdict/index.ts';
import { endOfLoss } from '../../trials/result.ts';
import type { LossResult } from '../../trials/result.ts';
import { lossResultOf } from '../../trials/rows.ts';
import type { LossRow } from '../../trials/rows.ts';
import { scenarioOfRow, watchScenario } from '../stage/stage.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';
import { FixPlan } from '../fix/FixPlan.tsx';
import { ComparedResult } from './ComparedResult.tsx';
import { RowItem } from './RowItem.tsx';
import { TrialRuns } from './TrialRuns.tsx';

interface Props {
  readonly audit: Audit;
  readonly row: LossRow;
}

const MAX_LISTED_CASES = 12;

function LossDetails({ audit, row, result }: Props & { readonly result: LossResult }) {
  const texts = useAuditWords().yours;
  const { model } = audit;
  const { loss, outside, inside, changed } = row;
  const { summary } = result;
  if (!rulingApplies(model, loss.ruling)) return <p>{texts.reason(audit, loss)}</p>;
  const scenario = scenarioOfRow(model, row);
  const other = changed?.outside?.scenario;
  const cases = loss.cases.slice(0, MAX_LISTED_CASES).map(({ domain, names }) => domain || names.join(' + '));
  return (
    <>
      <p>
        {texts.reason(audit, loss)} {texts.remedy(audit, result)}
      </p>
      {cases.length > 1 && (
        <p className="muted yours-small">
          {cases.join(', ')}{' '}
          {loss.cases.length > MAX_LISTED_CASES && texts.cases(loss.cases.length - MAX_LISTED_CASES)}
        </p>
      )}
      <p className="muted yours-small">
        {texts.basis(model, result)} {summary && summary.nobody < summary.runs && texts.splitVotes}
      </p>
      <TrialRuns scenario={scenario} transcript={outside?.transcript} summary={summary}>
        {inside && (
          <button type="button" onClick={() => watchScenario(inside.scenario, result.inside?.lost.seed ?? 1)}>
            {texts.inside}
          </button>
        )}
        {other && (
          <button type="button" onClick={() => watchScenario(scenario, summary?.typical ?? 1, other)}>
            {texts.both}
          </button>
        )}
      </TrialRuns>
    </>
  );
}

export function LossItem({ audit, row, hasFix }: Props & { readonly hasFix: boolean }) {
  const texts = useAuditWords().yours;
  const summaries = useYourCluster((state) => state.summaries);
  const result = lossResultOf(row, summaries);
  const { summary } = result;
  return (
    <RowItem
      id={row.key}
      end={row.outside && !summary && !isFatalRuling(row.loss.ruling) ? null : endOfLoss(audit.model, result)}
      name={texts.lossName(row.loss, row.fault, audit.losses)}
      result={
        <>
          <span>
            {texts.result(audit, result)} {summary && <small>{texts.runs(summary.runs)}</small>}
          </span>
          {row.changed && (
            <ComparedResult audit={audit} trial={row.changed.outside}>
              {texts.result(audit, lossResultOf(row, summaries, row.changed))}
            </ComparedResult>
          )}
        </>
      }
      details={<LossDetails audit={audit} row={row} result={result} />}
    >
      {hasFix && <FixPlan audit={audit} loss={row.loss} />}
    </RowItem>
  );
}
