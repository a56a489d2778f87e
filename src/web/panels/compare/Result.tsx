// The place of a comparison's result, below both worlds. It opens the card when the result arrives, and
// announces it.
import { useEffect, useLayoutEffect, useState } from 'react';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { withSettingFromStart } from '../../../offers/mitigation/mitigationReplay.ts';
import { describeNextBasis } from '../../../story/compare/resultText.ts';
import type { SettingChange } from '../../../story/compare/resultText.ts';
import { openPanelOf, useStore } from '../../store/index.ts';
import { setDrawerOpen } from '../../store/page/drawer.ts';
import { setResultCardOpen, updatePair, useOpenRuns } from '../../store/runs/openRuns.ts';
import { compareAgainWith, inputsOfSide } from '../../store/runs/afterResult.ts';
import { jumpToResult } from '../../store/runs/comparisonResult.ts';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { useWords } from '../../ui/words.tsx';
import { ResultCard } from './ResultCard.tsx';
import { ResultLine } from './ResultLine.tsx';
import { useDescribedResult, useIsResultExpected } from './useDescribedResult.ts';
import type { DescribedResult } from './useDescribedResult.ts';

/** A result that stays on the card while the runs are measured again, and the changes made since. */
interface StaleResult extends DescribedResult {
  readonly changes: readonly SettingChange[];
}

/** Whether the user is typing or has a tool open, which the card would hide. */
function isUserBusy(): boolean {
  const { settings, presenting } = useStore.getState();
  const hasTool = !['story', 'settings', 'details', 'compare'].includes(openPanelOf(settings));
  const isTyping = document.activeElement?.matches('.key-field input, .panels input:not([type="radio"])');
  return !presenting && (hasTool || isTyping === true);
}

/** Opens the card for as long as there is a result. */
function useOpenOnArrival(hasResult: boolean): void {
  useLayoutEffect(() => {
    if (!hasResult || isUserBusy()) return;
    setDrawerOpen(false);
    setResultCardOpen(true);
  }, [hasResult]);
  useLayoutEffect(() => (hasResult ? () => setResultCardOpen(false) : undefined), [hasResult]);
}

/** Offers a clicker the step to the result, while that lies ahead. */
function useClickerSkip(hasResult: boolean): void {
  const text = compareTextsOf(useWords()).result.show;
  const isAhead = useIsResultExpected() && !hasResult;
  useEffect(() => {
    updatePair({ skip: isAhead ? { text, press: jumpToResult } : null });
    return () => updatePair({ skip: null });
  }, [isAhead, text]);
}

export function Result() {
  const words = useWords();
  const current = useDescribedResult();
  const isOpen = useOpenRuns(({ kind }) => kind === 'result');
  const isPhone = useIsPhoneLayout();
  // After a setting has been changed, the old result stays until the new one replaces it.
  const [stale, setStale] = useState<StaleResult | null>(null);
  if (stale && (!isOpen || (current && current.runs !== stale.runs))) setStale(null);
  const shown = stale ?? current;
  useOpenOnArrival(shown !== null);
  useClickerSkip(shown !== null);
  return (
    <>
      {shown && isOpen ? (
        <ResultCard
          {...shown}
          isStale={stale !== null}
          onChange={({ side, field }, value) => {
            if (!compareAgainWith(side, (run) => withSettingFromStart(run, field, value), { playing: false }))
              return;
            const [a, b] = [inputsOfSide(0), inputsOfSide(1)];
            if (a && b) {
              const changes = [...(stale?.changes ?? []), { side, field, value }];
              const restsOn = describeNextBasis(shown.result, [a, b], changes, shown.names, words);
              setStale({ ...shown, changes, text: { ...shown.text, restsOn, caveat: '' } });
            }
            jumpToResult();
          }}
        />
      ) : (
        !isPhone && <ResultLine />
      )}
      <p className="unseen" role="status">
        {current?.text.sentence}
      </p>
    </>
  );
}
