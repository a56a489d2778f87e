// What awaits a server of a world without a cluster: what a crash would leave, whether writes reach it, what sentinels would do.
// Source: SPEC chapters D and Q. Boundary: reads only.
import { readiness } from '../../forecast/optionalOutlook.ts';
import { willConvert } from '../../checkers/sentinelReach.ts';
import type { SeenServer } from '../../checkers/world.ts';
import { isCut, pathBetween } from '../../kernel/paths.ts';
import type { RunState } from '../../kernel/state.ts';
import type { ServerState } from '../../server/index.ts';
import type { Prospects } from '../view.ts';

/**
 * The latency from which the path from a master to its replica counts as slow, µs. With any packet loss it
 * does, too.
 */
const SLOW = 50_000;

/**
 * Returns what a crash would leave of the server's data. The next start reads the file that redis.conf names,
 * whatever CONFIG SET has changed since.
 */
function keptBy({ configFile, parameters, persistence: { aof, disk } }: ServerState): Prospects['keeps'] {
  if (configFile.parameters.appendonly !== (aof.state !== 'off') || aof.state === 'waitRewrite') return null;
  if (aof.state === 'off') return parameters.save === '' && disk.rdb === null ? 'nothing' : 'rdb';
  return parameters.appendfsync === 'always'
    ? 'aofAlways'
    : parameters.appendfsync === 'everysec'
      ? 'aof'
      : null;
}

function feedOf({ paths }: RunState, { index }: SeenServer, source: SeenServer | null): Prospects['feed'] {
  if (source?.status !== 'up' || isCut(paths, source.index, index)) return 'blocked';
  const { latency, loss } = pathBetween(paths, source.index, index);
  return loss >= 1 ? 'blocked' : loss > 0 || latency >= SLOW ? 'slow' : 'open';
}

/**
 * Returns what a crash or a failover would mean for a server. `source` is the server that it copies, and
 * `master` the index of the acting master.
 */
export function prospectsOf(
  run: RunState,
  seen: SeenServer,
  source: SeenServer | null,
  master: number,
): Prospects {
  const { index, server } = seen;
  return {
    keeps: keptBy(server),
    feed: server.master && feedOf(run, seen, source),
    readiness: index === master ? readiness(run, index) : null,
    willFollow: index !== master && server.master === null && willConvert(run, index, master),
  };
}
