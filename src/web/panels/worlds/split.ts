// "Split it": a cluster of three masters in place of a single server, with the same servers, workload and preload. Pure.
import type { Duration } from '../../../engine/record';
import { workOf } from '../../../runs/share/presets';
import { bytesText } from '../../../scene/memorySize';
import type { ServerView } from '../../../scene/run';
import type { Note, Opening, RunInfo } from '../../store';
import { workSince } from './deployed';

/** `server` is the single one as it is now, perhaps scaled up. */
export function splitOf(
  { config, seed }: Pick<RunInfo, 'config' | 'seed'>,
  notes: readonly Note[],
  server: ServerView,
): Opening {
  const { version, commandTime, maxmemory } = server;
  return {
    config: {
      deployment: 'cluster',
      masters: 3,
      replicas: 0,
      version,
      latency: config.latency,
      'command-time': commandTime as Duration,
      ...workOf(config),
      ...workSince(notes),
      'read-from': 'master',
      parameters: { ...config.parameters, ...(maxmemory > 0 && { maxmemory: bytesText(maxmemory) }) },
    },
    seed,
    timeline: [],
    from: 0,
    preset: null,
    isSplit: true,
  };
}
