// The audit panel's footer, which stays visible: it switches between the verdict and its run, and saves the
// report.
import type { Audit } from '../verdict/index.ts';
import { useStore } from '../../web/store/index.ts';
import { judgeStage } from './stage/followStage.ts';
import { scenarioOfRow, showVerdict, shownRunOf, watchScenario } from './stage/stage.ts';
import { useYourCluster } from './state.ts';
import { useRetry } from '../../web/ui/loading/ErrorFallback.tsx';
import { useAuditWords } from './words.ts';
import { saveReport } from './export/auditExports.ts';

export function AuditFooter({ audit, withReport }: { readonly audit: Audit; readonly withReport: boolean }) {
  const words = useAuditWords();
  const texts = words.yours;
  const { attempt, failure } = useRetry();
  const showsVerdict = useStore(({ verdict }) => verdict !== null);
  const state = useYourCluster();
  const { isPreparing, hasNames } = state;
  const { row, seed = 1 } = shownRunOf(state) ?? {};
  const play = () => row && watchScenario(scenarioOfRow(audit.model, row), seed);
  return (
    <div className="yours-foot control-row" data-judged={showsVerdict}>
      {(row || !showsVerdict) && (
        <button type="button" className="primary" onClick={showsVerdict ? play : showVerdict}>
          {row && showsVerdict ? texts.watchLoss(row.loss) : texts.back}
        </button>
      )}
      {!showsVerdict && (
        <button type="button" onClick={judgeStage}>
          {texts.stage.judge}
        </button>
      )}
      {withReport && showsVerdict && (
        <button type="button" onClick={() => attempt(() => saveReport('html', words))}>
          {texts.home.html}
        </button>
      )}
      {withReport && showsVerdict && hasNames && (
        <span className="muted yours-small">{texts.home.named}</span>
      )}
      <span className="muted yours-small" role="status">
        {isPreparing && texts.preparing}
      </span>
      {failure}
    </div>
  );
}
