// A notice that lists what the simulation leaves out of a cluster that the user pasted into the audit.
import { useStore } from '../../store/index.ts';
import { Notice } from '../../ui/notices/Notice.tsx';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';

export function UnsimulatedNotice() {
  const words = useWords();
  const say = useRunState(({ unsimulated }) => unsimulated);
  return say && <Notice text={say(words)} onClose={() => useStore.setState({ unsimulated: null })} />;
}
