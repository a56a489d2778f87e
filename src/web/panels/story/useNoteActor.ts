// Names who did what a note reports. An action scripted by the scenario is attributed to the scenario, not to
// the user.
import { whoOf } from '../../../i18n/formatting/who';
import { isScenarioAction, scriptedInstants } from '../../../story/history/scripted';
import type { Note } from '../../store';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

export function useNoteActor(note: Note): string {
  const words = useWords();
  const run = useRunState((state) => state.run);
  return run && isScenarioAction(note, scriptedInstants(run)) ? words.scenario : whoOf(words, note);
}
