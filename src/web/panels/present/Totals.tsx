// The totals of Present mode, with the text link that restarts the dead server or heals the network once a
// scenario has ended.
import { repairAfterEnd } from '../../../offers/suggestions/nextActions.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { beside } from '../../store/index.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { RunStoresContext } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { useNextActionState } from '../act/useNextActionState.ts';
import { Counters } from '../story/Counters.tsx';
import { useClickerPress } from './useClickerPress.ts';
import { usePressHandler } from './usePressHandler.ts';

/**
 * The counters of one run. Once the scenario has ended, a link that repairs the fault may replace the least
 * important counter.
 */
function RunTotals({ mayAct }: { readonly mayAct: boolean }) {
  const { offers } = useWords();
  const state = useNextActionState();
  const isServed = useIsServed();
  const hasEnded = useClickerPress({ mayAct, mayEnd: mayAct && !isServed }) === 'end';
  const press = usePressHandler();
  const repair = hasEnded ? repairAfterEnd(state) : null;
  return (
    <>
      <Counters max={repair ? 2 : 3} />
      {repair && (
        <button type="button" className="link present-repair" onClick={() => press(repair)}>
          {offerText(repair, state.context, offers)}
        </button>
      )}
    </>
  );
}

const comparedTotals = (
  <>
    <b>A</b>
    <Counters max={2} />
    <b>B</b>
    <RunStoresContext value={beside}>
      <Counters max={2} />
    </RunStoresContext>
  </>
);

export function Totals({ mayAct }: { readonly mayAct: boolean }) {
  const comparing = useIsComparing();
  const isHidden = useLessonStepDisplay((step) => step.isStoryHidden || step.isAsking);
  if (isHidden) return null;
  return (
    <div className="present-totals" data-comparing={comparing}>
      {comparing ? comparedTotals : <RunTotals mayAct={mayAct} />}
    </div>
  );
}
