// Rules about sentinels: enough of them, in different places, must agree that a master is down, and elect a leader.
// Source: src/engine/SPEC.md (Q6, Q7): a leader needs a majority of all known sentinels, dead ones included, and the quorum.
import type { Finding, Step } from '../findingsData';
import { majority } from './rules';
import type { Rule } from './rules';
import type { Sentinel, Topology } from '../topology';
import { zoneOf } from '../zones';
import type { Zones } from '../zones';

const addressOf = ({ ip, port }: Sentinel): string => `${ip}:${port}`;

/**
 * A sentinel lists the others, not itself. So there may be one more than the texts name, unless they name one without an
 * address, which is the one that was asked. Null if no text counts them.
 */
function countOf({ sentinels, read }: Topology): { readonly least: number; readonly most: number } | null {
  if (sentinels.length === 0 && !read.includes('SENTINEL sentinels')) return null;
  const hasAsked = sentinels.some(({ ip }) => ip === '');
  return { least: sentinels.length, most: sentinels.length + (hasAsked ? 0 : 1) };
}

const setting = ({ watched }: Topology, name: string, value: number): readonly Step[] =>
  watched ? [{ on: null, argv: ['SENTINEL', 'SET', watched.name, name, String(value)] }] : [];

export const quorum: Rule = (topology) => {
  const sentinels = countOf(topology)?.most;
  const quorum = topology.watched?.quorum ?? null;
  if (sentinels === undefined || quorum === null || quorum <= majority(sentinels)) return [];
  const never = quorum > sentinels;
  const mend = setting(topology, 'quorum', majority(sentinels));
  return [{ type: 'quorum', severity: never ? 'risk' : 'hint', quorum, sentinels, never, mend }];
};

export const howMany: Rule = (topology) => {
  const count = countOf(topology);
  if (!count) return [];
  const { least, most: sentinels } = count;
  if (sentinels < 3) return [{ type: 'fewSentinels', severity: 'risk', sentinels, mend: [] }];
  const isEven = least === sentinels && sentinels % 2 === 0;
  return isEven ? [{ type: 'evenSentinels', severity: 'hint', sentinels, mend: [] }] : [];
};

/** Its own zone, or that of the server beside which it runs. */
function zoneOfSentinel({ servers }: Topology, zones: Zones, sentinel: Sentinel): string | null {
  const beside = servers.find(({ ip }) => ip !== '' && ip === sentinel.ip);
  return zoneOf(zones, addressOf(sentinel)) ?? (beside ? zoneOf(zones, beside.name) : null);
}

/** Without the host or the zone, too few are left to elect a leader. */
export const together: Rule = (topology, zones) => {
  const { sentinels, servers } = topology;
  const all = countOf(topology)?.most ?? 0;
  if (all < 3) return [];
  const isTooMany = (count: number): boolean => all - count < majority(all);
  const found = (zone: string | null, master: string | null, count: number): readonly Finding[] => [
    {
      type: 'sentinelsTogether',
      severity: 'risk',
      zone,
      master,
      together: count,
      sentinels: all,
      mend: [],
    },
  ];
  const master = servers.find((one) => one.role === 'master' && one.ip !== '');
  const onHost = sentinels.filter(({ ip }) => ip === master?.ip).length;
  if (master && isTooMany(onHost)) return found(null, master.name, onHost);
  const places = sentinels.map((one) => zoneOfSentinel(topology, zones, one));
  const inZone = (zone: string | null): number => places.filter((one) => one === zone).length;
  const zone = places.find((one) => one !== null && isTooMany(inZone(one))) ?? null;
  return zone === null ? [] : found(zone, null, inZone(zone));
};

export const sentinelDown: Rule = ({ sentinels }) => {
  const down = sentinels.filter(({ isDown }) => isDown).map(addressOf);
  return down.length === 0 ? [] : [{ type: 'sentinelDown', severity: 'risk', sentinels: down, mend: [] }];
};

const shortestDownAfterMs = 1000; // Sentinels ask once a second, or as often as down-after says.

export const downAfter: Rule = (topology) => {
  const ms = topology.watched?.downAfterMs ?? null;
  if (ms === null || ms >= shortestDownAfterMs) return [];
  const mend = setting(topology, 'down-after-milliseconds', 5000);
  return [{ type: 'downAfter', severity: 'risk', ms, mend }];
};
