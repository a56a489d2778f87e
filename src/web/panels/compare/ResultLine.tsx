// The quiet line in the place of a comparison's result while its card is closed.
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { controls } from '../../store/index.ts';
import { setDrawerOpen } from '../../store/page/drawer.ts';
import { setResultCardOpen, useComparisonTitle, useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { useIsResultPast, jumpToResult } from '../../store/runs/comparisonResult.ts';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { useWords } from '../../ui/words.tsx';
import { useDescribedResult, useIsResultExpected } from './useDescribedResult.ts';

export function ResultLine() {
  const words = useWords();
  const texts = compareTextsOf(words).result;
  const sentence = useDescribedResult()?.text.sentence;
  const title = useComparisonTitle();
  const isExpected = useIsResultExpected();
  const mitigation = useReplayedMitigation();
  const isPast = useIsResultPast();
  const awaited = isPast ? '' : mitigation ? words.compare.wouldHelp[mitigation.kind] : texts.onItsWay;
  function show(): void {
    focusStage();
    controls.showDefaultPanel();
    setDrawerOpen(false);
    if (sentence) setResultCardOpen(true);
    else jumpToResult();
  }
  return (
    <div className="result-line">
      <p>
        {title && !sentence && <strong>{isPast ? title : `${title} · `}</strong>}
        {sentence ?? (isExpected ? awaited : texts.needsAction)}
      </p>
      {isExpected && (
        <button type="button" className="link" onClick={show}>
          {sentence || isPast ? texts.show : texts.skip}
        </button>
      )}
    </div>
  );
}
