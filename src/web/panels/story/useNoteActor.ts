// Names who did what a note reports. An action scripted by the scenario is attributed to the scenario, not to
// the user.
import { whoOf } from '../../../i18n/formatting/who.ts';
import { isScenarioAction, scriptedInstants } from '../../../story/history/scripted.ts';
import type { Note } from '../../store/index.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';

export function useNoteActor(note: Note): string {
  const words = useWords();
  const run = useRunState((state) => state.run);
  return run && isScenarioAction(note, scriptedInstants(run)) ? words.scenario : whoOf(words, note);
}
