// A hook for the story of the pasted logs, completed with what the pasted command output says about the
// servers.
import { useMemo } from 'react';
import type { LogStory } from '../../logs/index.ts';
import { useYourCluster } from '../state.ts';

export function useLogStory(): LogStory | undefined {
  const logs = useYourCluster((state) => state.logs);
  const topology = useYourCluster(({ audit }) => audit?.model.topology);
  return useMemo(
    () => (logs && topology ? logs.reader.addWatchedNodesToStory(logs.story, topology) : logs?.story),
    [logs, topology],
  );
}
