// The audit panel's footer, which stays visible: it switches between the verdict and its run, and saves the
// report.
import type { Audit } from '../../../audit/verdict';
import { useStore } from '../../store';
import { scenarioOf, showVerdict, shownRunOf, watch } from './stage';
import { useYours } from './state';
import { useAttempts } from '../../ui/Failed';
import { useAuditWords } from './words';
import { saveReport } from './taking';

export function Foot({ audit, withReport }: { readonly audit: Audit; readonly withReport: boolean }) {
  const words = useAuditWords();
  const texts = words.yours;
  const { attempt, failure } = useAttempts();
  const isJudged = useStore(({ verdict }) => verdict !== null);
  const yours = useYours();
  const { isPreparing, hasNames } = yours;
  const { row, seed = 1 } = shownRunOf(yours) ?? {};
  const play = () => row && watch(scenarioOf(audit.model, row), seed);
  return (
    <div className="yours-foot yours-buttons" data-judged={isJudged}>
      {(row || !isJudged) && (
        <button type="button" className="primary" onClick={isJudged ? play : showVerdict}>
          {row && isJudged ? texts.watchLoss(row.loss) : texts.back}
        </button>
      )}
      {withReport && isJudged && (
        <button type="button" onClick={() => attempt(() => saveReport('html', words))}>
          {texts.home.html}
        </button>
      )}
      {withReport && isJudged && hasNames && <span className="muted yours-small">{texts.home.named}</span>}
      <span className="muted yours-small" role="status">
        {isPreparing && texts.preparing}
      </span>
      {failure}
    </div>
  );
}
