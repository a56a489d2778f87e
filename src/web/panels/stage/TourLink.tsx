// The link to the tour on the first screen. It is hidden once the user acts, follows a key or compares.
import { isPressedEarly, prerenderedTourUrl } from '../../firstScreen/handover.ts';
import { useStore } from '../../store/index.ts';
import { useIsFirstRun } from '../../store/runs/firstRun.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { useWords } from '../../ui/words.tsx';
import { hasActed } from '../time/hasActed.ts';
import { useHasKeptRun } from '../time/KeptRunBanner.tsx';

export function useHasTourLink(): boolean {
  const isFirstRun = useIsFirstRun();
  const isPhone = useIsPhoneLayout();
  const isDisplaced = useHasKeptRun() && isPhone; // the offer of the last run has its line
  const comparing = useIsComparing();
  const isBusy = useStore(
    (state) => hasActed(state) || state.followed !== null || state.presenting || state.verdict !== null,
  );
  return (
    prerenderedTourUrl !== null && isFirstRun && !isBusy && !comparing && !isDisplaced && !isPressedEarly()
  );
}

export function TourLink() {
  const { tour } = useWords();
  return (
    useHasTourLink() && (
      <a className="tour-door" href={prerenderedTourUrl ?? undefined}>
        {tour.door}
      </a>
    )
  );
}
