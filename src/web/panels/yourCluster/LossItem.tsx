// The row for one loss of servers: its result, the reason, and its runs. The first row that stops the
// deployment also offers the fix.
import { applies, stops } from '../../../audit/verdict';
import type { Audit } from '../../../audit/verdict';
import { endOf } from '../../../audit/trials/result';
import type { LossResult } from '../../../audit/trials/result';
import { resultOf } from '../../../audit/trials/rows';
import type { LossRow } from '../../../audit/trials/rows';
import { scenarioOf, watch } from './stage';
import { useYours } from './state';
import { useAuditWords } from './words';
import { FixPlan } from './FixPlan';
import { OtherResult } from './OtherResult';
import { RowItem } from './RowItem';
import { Runs } from './Runs';

interface Props {
  readonly audit: Audit;
  readonly row: LossRow;
}

const MOST_CASES = 12;

function Details({ audit, row, result }: Props & { readonly result: LossResult }) {
  const texts = useAuditWords().yours;
  const { model } = audit;
  const { loss, outside, inside, changed } = row;
  const { summary } = result;
  if (!applies(model, loss.ruling)) return <p>{texts.reason(audit, loss)}</p>;
  const scenario = scenarioOf(model, row);
  const other = changed?.outside?.scenario;
  const cases = loss.cases.slice(0, MOST_CASES).map(({ domain, names }) => domain || names.join(' + '));
  return (
    <>
      <p>
        {texts.reason(audit, loss)} {texts.remedy(audit, result)}
      </p>
      {cases.length > 1 && (
        <p className="muted yours-small">
          {cases.join(', ')} {loss.cases.length > MOST_CASES && texts.cases(loss.cases.length - MOST_CASES)}
        </p>
      )}
      <p className="muted yours-small">
        {texts.basis(model, result)} {summary && summary.nobody < summary.runs && texts.splitVotes}
      </p>
      <Runs scenario={scenario} transcript={outside?.transcript} summary={summary}>
        {inside && (
          <button type="button" onClick={() => watch(inside.scenario, result.inside?.lost.seed ?? 1)}>
            {texts.inside}
          </button>
        )}
        {other && (
          <button type="button" onClick={() => watch(scenario, summary?.typical ?? 1, other)}>
            {texts.both}
          </button>
        )}
      </Runs>
    </>
  );
}

export function LossItem({ audit, row, hasFix }: Props & { readonly hasFix: boolean }) {
  const texts = useAuditWords().yours;
  const summaries = useYours((state) => state.summaries);
  const result = resultOf(row, summaries);
  const { summary } = result;
  return (
    <RowItem
      id={row.key}
      end={row.outside && !summary && !stops(row.loss.ruling) ? null : endOf(audit.model, result)}
      name={texts.lossName(row.loss, row.fault, audit.losses)}
      result={
        <>
          <span>
            {texts.result(audit, result)} {summary && <small>{texts.runs(summary.runs)}</small>}
          </span>
          {row.changed && (
            <OtherResult audit={audit} trial={row.changed.outside}>
              {texts.result(audit, resultOf(row, summaries, row.changed))}
            </OtherResult>
          )}
        </>
      }
      details={<Details audit={audit} row={row} result={result} />}
    >
      {hasFix && <FixPlan audit={audit} loss={row.loss} />}
    </RowItem>
  );
}
