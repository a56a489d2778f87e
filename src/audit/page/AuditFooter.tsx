// The audit panel's footer, which stays visible: it switches between the verdict and its run.
import type { Audit } from '../verdict/index.ts';
import { useStore } from '../../web/store/index.ts';
import { judgeStage } from './stage/followStage.ts';
import { scenarioOfRow, showVerdict, shownRunOf, watchScenario } from './stage/stage.ts';
import { useYourCluster } from './state.ts';
import { useAuditWords } from './words.ts';

export function AuditFooter({ audit }: { readonly audit: Audit }) {
  const texts = useAuditWords().yours;
  const showsVerdict = useStore(({ verdict }) => verdict !== null);
  const state = useYourCluster();
  const { isPreparing } = state;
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
      <span className="muted yours-small" role="status">
        {isPreparing && texts.preparing}
      </span>
    </div>
  );
}
