// The audit panel's footer for the world on the stage: the progress of a fix, or the way back from a trial.
import { useStore } from '../../../web/store/index.ts';
import { stopFix } from './followStage.ts';
import { isWatchingTrial, returnToOwnRun } from './stage.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';

export function StageFooter() {
  const { yours: texts, findings } = useAuditWords();
  const { playedFix, isPreparing } = useYourCluster();
  const isWatching = useStore(isWatchingTrial);
  const step = playedFix?.fix.steps[playedFix.step];
  if (!playedFix && !isWatching && !isPreparing) return null;
  return (
    <div className="yours-foot control-row" data-judged="false">
      {isWatching && (
        <button type="button" className="primary" onClick={returnToOwnRun}>
          {texts.stage.back}
        </button>
      )}
      <span className="yours-small" role="status">
        {isPreparing && texts.preparing}
        {step &&
          `${texts.stage.step(playedFix.step + 1, playedFix.fix.steps.length)} ${findings.fix.step(step)}`}
      </span>
      {playedFix && (
        <button type="button" onClick={stopFix}>
          {texts.stop}
        </button>
      )}
    </div>
  );
}
