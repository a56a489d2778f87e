// The audit's row for a rolling restart: its result, an explanation, and its runs.
import type { Audit } from '../../../audit/verdict';
import { endOfRestart, losesData } from '../../../audit/trials/result';
import { restartResultOf } from '../../../audit/trials/rows';
import type { RestartRow } from '../../../audit/trials/rows';
import { useYours } from './state';
import { useAuditWords } from './words';
import { OtherResult } from './OtherResult';
import { RowItem } from './RowItem';
import { Runs } from './Runs';

export function RestartItem({ audit, row }: { readonly audit: Audit; readonly row: RestartRow }) {
  const texts = useAuditWords().yours;
  const summaries = useYours((state) => state.summaries);
  const result = restartResultOf(row, summaries);
  const { summary } = result;
  return (
    <RowItem
      id={row.key}
      end={summary || losesData(result) ? endOfRestart(result) : null}
      name={texts.restartName(row)}
      result={
        <>
          <span>
            {texts.restartResult(result)} {summary && <small>{texts.runs(summary.runs)}</small>}
          </span>
          {row.changed && (
            <OtherResult audit={audit} trial={row.changed}>
              {texts.restartResult(restartResultOf({ ...row, trial: row.changed }, summaries))}
            </OtherResult>
          )}
        </>
      }
      details={
        <>
          <p>{texts.restartHelp(row.failoverFirst)}</p>
          <p className="muted yours-small">{texts.basis(audit.model, result)}</p>
          <Runs {...row.trial} summary={summary} />
        </>
      }
    />
  );
}
