// A server's own settings outlast a change of roles, although the output that showed them is taken out. A comment line keeps them.
// Boundary: writes and reads these lines. Any output of a running server counts before them; facts.ts sees to that.
import type { Line } from '../text/lines';
import { merge } from '../servers/merge';
import { allOf, sighting } from '../sighting';
import type { Scanned, HostAndPort } from '../sighting';
import type { ServerGroup } from '../sentinel/watched';
import type { Server, Settings, SourceName } from '../topology';

export interface Recalled {
  readonly line: number;
  readonly source: SourceName;
  /** Null if no text had its address. */
  readonly place: HostAndPort | null;
  readonly settings: Settings;
}

/** Those that INFO and SENTINEL replicas show. A newer CLUSTER NODES says anew who is flagged `nofailover`. */
const lasting = ['replica-priority', 'maxmemory', 'maxmemory-policy', 'appendonly'];
const recalledLine = /^# Known from an older (INFO|SENTINEL replicas): (?:\?|(\S+):(\d{1,5})) (.+)$/;

const addressOf = ({ ip, hostname, port }: Server): string =>
  ip || hostname ? `${ip || hostname}:${port}` : '?';

/** Lines for the settings of `before` that are not the same in `left`, and that `later` does not give anew. */
export function recalledLines(
  source: SourceName,
  { before, left, later }: Readonly<Record<'before' | 'left' | 'later', readonly Server[]>>,
): readonly string[] {
  const byAddress = (servers: readonly Server[]) =>
    new Map(servers.map((one) => [addressOf(one), one.settings]));
  const kept = byAddress(left);
  const renewed = byAddress(later);
  return before.flatMap((server) => {
    const address = addressOf(server);
    const { settings } = server;
    // Without an address it may be the new master, unless it cannot be promoted.
    if (address === '?' && settings['replica-priority'] !== '0') return [];
    const lost = lasting.filter(
      (name) =>
        name in settings && settings[name] !== kept.get(address)?.[name] && !renewed.get(address)?.[name],
    );
    const pairs = lost.map((name) => `${name} ${settings[name]}`).join(' ');
    return lost.length > 0 ? `# Known from an older ${source}: ${address} ${pairs}` : [];
  });
}

export const recalledIn = (lines: readonly Line[]): readonly Recalled[] =>
  lines.flatMap(({ number: line, text }): readonly Recalled[] => {
    const [, source, host, port, pairs = ''] = recalledLine.exec(text) ?? [];
    if (source !== 'INFO' && source !== 'SENTINEL replicas') return [];
    const words = pairs.split(' ');
    const entries = words.flatMap((name, at) =>
      lasting.includes(name) ? [[name, words[at + 1] ?? ''] as const] : [],
    );
    const place = host === undefined ? null : { host, port: Number(port) };
    return [{ line, source, place, settings: Object.fromEntries(entries) }];
  });

/** Sentinels keep their replicas through a failover. So those that they count, and that no text lists, are the recalled ones. */
export function recalledReplicas(
  recalled: readonly Recalled[],
  found: readonly Scanned[],
  { watched, master, sightings }: ServerGroup,
) {
  const isListed = allOf(found, 'source').some(({ source }) => source === 'SENTINEL replicas');
  if (recalled.length === 0 || isListed || !master) return { sightings: [], sources: [] };
  const { servers, find } = merge(sightings);
  const unlisted = recalled.filter(({ place }) => !place || find(place) === undefined);
  const latest = new Map(unlisted.map((one) => [JSON.stringify(one.place ?? one.line), one]));
  const isBarred = ({ settings }: Recalled): number => Number(settings['replica-priority'] === '0');
  const taken = [...latest.values()]
    .toSorted((a, b) => isBarred(b) - isBarred(a))
    .slice(0, Math.max(0, (watched?.replicas ?? 0) - (servers.length - 1)));
  return {
    sightings: taken.map(({ line, place, settings }) =>
      sighting(line, { ...place, role: 'replica', master, settings: place ? {} : settings, isSaved: true }),
    ),
    sources: [...new Set(taken.map(({ source }) => source))],
  };
}
