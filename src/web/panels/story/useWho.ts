// The subject of a note in the panel's run: an action that comes with the scenario is not the reader's.
import { whoOf } from '../../../i18n/who';
import { isOfScenario, scriptedIn } from '../../../story/chapters/scripted';
import type { Note } from '../../store';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

export function useWho(note: Note): string {
  const words = useWords();
  const run = useRunState((state) => state.run);
  return run && isOfScenario(note, scriptedIn(run)) ? words.scenario : whoOf(words, note);
}
