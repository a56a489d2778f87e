// Binds `clientLabel` to the servers of the run and the page's language.
import { namesOf } from '../../../story/state/run';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { clientLabel } from './clientLabel';

export function useClientLabel(): (client: string) => string {
  const words = useWords();
  const servers = namesOf(useRunState(({ nodes }) => nodes));
  return (client) => clientLabel(client, servers, words);
}
