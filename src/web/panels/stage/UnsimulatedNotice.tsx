// A notice that lists what the simulation leaves out of a cluster that the user pasted into the audit.
import { useStore } from '../../store';
import { Notice } from '../../ui/Notice';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

export function UnsimulatedNotice() {
  const words = useWords();
  const say = useRunState(({ unsimulated }) => unsimulated);
  return say && <Notice text={say(words)} onClose={() => useStore.setState({ unsimulated: null })} />;
}
