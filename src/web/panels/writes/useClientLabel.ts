// Binds `clientLabel` to the servers of the run and the page's language. With a job, the workload is the app.
import { WORKLOAD } from '../../../engine/names.ts';
import { namesOf } from '../../../story/state/run.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { clientLabel } from './clientLabel.ts';

export function useClientLabel(): (client: string) => string {
  const words = useWords();
  const servers = namesOf(useRunState(({ nodes }) => nodes));
  const hasJob = useRunState(({ run }) => run !== null && run.config.app !== 'none');
  return (client) =>
    hasJob && client === WORKLOAD ? words.stage.clients.app : clientLabel(client, servers, words);
}
