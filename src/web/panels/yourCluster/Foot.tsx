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
  const showsVerdict = useStore(({ verdict }) => verdict !== null);
  const state = useYours();
  const { isPreparing, hasNames } = state;
  const { row, seed = 1 } = shownRunOf(state) ?? {};
  const play = () => row && watch(scenarioOf(audit.model, row), seed);
  return (
    <div className="yours-foot yours-buttons" data-judged={showsVerdict}>
      {(row || !showsVerdict) && (
        <button type="button" className="primary" onClick={showsVerdict ? play : showVerdict}>
          {row && showsVerdict ? texts.watchLoss(row.loss) : texts.back}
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
