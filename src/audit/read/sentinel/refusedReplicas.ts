// Matches replicas that the sentinels count but do not list to addresses that have refused a connection.
// Boundary: it only adds sightings. verdict/members.ts lists the match as a guess.
import { directoryOf } from '../servers/directory';
import type { Line } from '../text/lines';
import { merge } from '../servers/merge';
import type { Merged } from '../servers/merge';
import type { FindPod } from '../hosts/placement';
import { isIp, isLocal, sighting } from '../sighting';
import type { HostAndPort, Sighting } from '../sighting';
import { failedConnections } from '../symptoms';
import type { Sentinel } from '../topology';
import type { ServerGroup } from './watched';

interface Known {
  readonly group: ServerGroup;
  readonly lines: readonly Line[];
  readonly sentinels: readonly Sentinel[];
  readonly findPod: FindPod;
}

export function mergeWithRefused(sightings: readonly Sighting[], known: Known): Merged {
  const merged = merge(sightings);
  const refused = refusedReplicas(known, merged);
  return refused.length > 0 ? merge([...sightings, ...refused]) : merged;
}

/**
 * Returns a sighting of an unreachable replica for each unknown address that refused a connection. Returns
 * none if an address may be something else: a sentinel, a server of another master, or a known server under
 * another name.
 */
function refusedReplicas(
  { lines, group, sentinels, findPod }: Known,
  { servers }: Merged,
): readonly Sighting[] {
  const { watched, master, ignored } = group;
  if (!watched?.replicas || !master || ignored.length > 0) return [];
  if (!servers.every(({ host }) => isIp(host))) return [];
  const locate = directoryOf(servers, findPod);
  const isSentinel = ({ host, port }: HostAndPort): boolean =>
    sentinels.some((one) => one.ip === host && one.port === port);
  const strange = failedConnections(lines).filter(
    (place) => locate(place) === undefined && !isSentinel(place),
  );
  const places = [...new Map(strange.map((place) => [`${place.host} ${place.port}`, place])).values()];
  const fits = ({ host, port }: HostAndPort): boolean =>
    isIp(host) &&
    isLocal(host) === isLocal(master.host) &&
    (sentinels.every(({ ip }) => ip !== '') || servers.some((one) => one.port === port));
  if (places.length > watched.replicas + 1 - servers.length || !places.every(fits)) return [];
  return places.map(({ line, host, port }) =>
    sighting(line, {
      host,
      port,
      role: 'replica',
      master,
      state: 'unreachable',
      group: watched.name,
      isOnlyRefused: true,
    }),
  );
}
