// The link to the tour on the first screen. It is hidden once the user acts, follows a key or compares.
import { isPressedEarly, prerenderedTourUrl } from '../../firstScreen/handover';
import { useStore } from '../../store';
import { useIsFirstRun } from '../../store/firstRun';
import { useWords } from '../../ui/words';
import { hasActed } from '../time/hasActed';

export function TourLink() {
  const { tour } = useWords();
  const isFirstRun = useIsFirstRun();
  const isBusy = useStore((state) => hasActed(state) || state.followed !== null || state.comparing);
  return (
    prerenderedTourUrl !== null &&
    isFirstRun &&
    !isBusy &&
    !isPressedEarly() && (
      <a className="tour-door" href={prerenderedTourUrl}>
        {tour.door}
      </a>
    )
  );
}
