// Names who did what a note reports. An action scripted by the scenario is attributed to the scenario, not to
// the user.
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
