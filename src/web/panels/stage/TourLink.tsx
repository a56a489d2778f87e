// The link to the tour on the first screen. It is hidden once the user acts, follows a key or compares.
import { isPressedEarly, prerenderedTourUrl } from '../../firstScreen/handover';
import { useStore } from '../../store';
import { useIsFirstRun } from '../../store/runs/firstRun';
import { useIsPhoneLayout } from '../../ui/phoneLayout';
import { useWords } from '../../ui/words';
import { hasActed } from '../time/hasActed';
import { useHasKeptRun } from '../time/KeptRunBanner';

export function useHasTourLink(): boolean {
  const isFirstRun = useIsFirstRun();
  const isPhone = useIsPhoneLayout();
  const isDisplaced = useHasKeptRun() && isPhone; // the offer of the last run has its line
  const isBusy = useStore(
    (state) =>
      hasActed(state) ||
      state.followed !== null ||
      state.comparing ||
      state.presenting ||
      state.verdict !== null,
  );
  return prerenderedTourUrl !== null && isFirstRun && !isBusy && !isDisplaced && !isPressedEarly();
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
