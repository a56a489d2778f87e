// A hook for the story of the pasted logs, completed with what the pasted command output says about the
// servers.
import { useMemo } from 'react';
import type { Story } from '../../../audit/logs';
import { useYours } from './state';

export function useStory(): Story | undefined {
  const logs = useYours((state) => state.logs);
  const topology = useYours(({ audit }) => audit?.model.topology);
  return useMemo(
    () => (logs && topology ? logs.reader.storyBesideOutput(logs.story, topology) : logs?.story),
    [logs, topology],
  );
}
