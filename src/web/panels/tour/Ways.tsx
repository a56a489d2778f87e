// The ways out of a tour: to the playground, the lessons and the puzzles.
import { builtInLessons } from '../../../lessons/known';
import { parseQuery } from '../../../runs/share/query';
import { controls } from '../../store';
import { startOf } from '../../ui/address';
import { useWords } from '../../ui/words';
import { goTo } from '../learn/moves';
import { firstOf } from '../learn/Next';

/** The first screen's own world, whatever version the tour's world has. */
async function openFirstWorld(): Promise<void> {
  const { opening } = await startOf(parseQuery(''), 'one');
  controls.openAt({ playing: true, speed: 1, director: true }, opening);
}

export const toPlayground = (): void => void openFirstWorld();
const toLessons = (): void => void openFirstWorld().then(() => controls.show('learn'));

export function OtherWays() {
  const { tour, language } = useWords();
  const [puzzle] =
    [...builtInLessons(language)].find(([, { parts }]) => parts[0]?.steps[0]?.challenge?.puzzle) ?? [];
  return (
    <div className="tour-ways">
      <button type="button" onClick={toLessons}>
        {tour.lessons}
      </button>
      {puzzle && (
        <button type="button" onClick={() => void goTo(firstOf(puzzle, null))}>
          {tour.puzzles}
        </button>
      )}
    </div>
  );
}
