// The audit's row for a rolling restart: its result, an explanation, and its runs.
import type { Audit } from '../../verdict/index.ts';
import { endOfRestart, restartLosesData } from '../../trials/result.ts';
import { restartResultOf } from '../../trials/rows.ts';
import type { RestartRow } from '../../trials/rows.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';
import { ComparedResult } from './ComparedResult.tsx';
import { RowItem } from './RowItem.tsx';
import { TrialRuns } from './TrialRuns.tsx';

export function RestartItem({ audit, row }: { readonly audit: Audit; readonly row: RestartRow }) {
  const texts = useAuditWords().yours;
  const summaries = useYourCluster((state) => state.summaries);
  const result = restartResultOf(row, summaries);
  const { summary } = result;
  return (
    <RowItem
      id={row.key}
      end={summary || restartLosesData(result) ? endOfRestart(result) : null}
      name={texts.restartName(row)}
      result={
        <>
          <span>
            {texts.restartResult(result)} {summary && <small>{texts.runs(summary.runs)}</small>}
          </span>
          {row.changed && (
            <ComparedResult audit={audit} trial={row.changed}>
              {texts.restartResult(restartResultOf({ ...row, trial: row.changed }, summaries))}
            </ComparedResult>
          )}
        </>
      }
      details={
        <>
          <p>{texts.restartHelp(row.failoverFirst)}</p>
          <p className="muted yours-small">{texts.basis(audit.model, result)}</p>
          <TrialRuns {...row.trial} summary={summary} />
        </>
      }
    />
  );
}
