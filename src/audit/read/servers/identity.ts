// Merges masters that appear under two names. Outside a cluster, servers have no lasting id, and one output
// may have a master's host name where another has its IP or an older address.
// Boundary: it merges only on evidence, and reports pairs that are proven neither the same nor different.
// merge.ts joins the rest.
import { replicasIn } from '../parsers/info';
import { isOfMaster } from '../parsers/infoFacts';
import { merge } from './merge';
import type { Merged } from './merge';
import { markOf } from './owners';
import { allOf, firstLabel, isIp, isSame, toCount } from '../sighting';
import type { Scanned, Info, Sighting } from '../sighting';
import type { Symptom } from '../symptomTypes';
import type { ServerGroup } from '../sentinel/watched';

/** A server that the outputs take for a master, with the evidence about its identity. */
interface Master {
  readonly index: number;
  readonly server: Sighting;
  readonly sightings: readonly Sighting[];
  /** The sightings of the replicas that copy it. */
  readonly followers: readonly Sighting[];
  /** The indexes of those replicas among the servers. */
  readonly replicas: ReadonlySet<number>;
  readonly own: Info | undefined;
  /** Its master_replid, from its own INFO or from that of a replica in sync. */
  readonly history: string | undefined;
}

const MOST_MASTERS = 10;

const isSaved = ({ sightings }: Master): boolean => sightings.every((seen) => seen.isSaved);
const runs = ({ server }: Master): boolean => server.state === 'ok';
const differ = <Value>(one: Value | undefined, other: Value | undefined): boolean =>
  one !== undefined && other !== undefined && one !== other;

/** Returns the group with each master's aliases replaced by one address. */
export function withOneAddress(found: readonly Scanned[], read: ServerGroup): ServerGroup {
  let group = withSidesJoined(found, withoutOldMaster(read));
  for (let left = MOST_MASTERS; left > 0; left--) {
    const merged = merge(group.sightings);
    const pairs = pairsOf(found, merged).filter(([one, other]) => isAlias(one, other, group));
    // A name that fits two addresses is merged with neither.
    const pair = pairs.find(([one]) => pairs.filter(([alias]) => alias === one).length === 1);
    if (!pair) break;
    group = { ...group, sightings: renamed(merged, ...pair) };
  }
  return group;
}

/**
 * Merges each master's name with its IP after a split, in which two machines each run a master and a
 * sentinel, and each sentinel names the master on its own machine.
 */
function withSidesJoined(found: readonly Scanned[], group: ServerGroup): ServerGroup {
  const sidesIn = (merged: Merged) =>
    pairsOf(found, merged).filter(
      ([one, other]) =>
        !ipOf(one) &&
        ipOf(other) &&
        !other.own &&
        runs(other) &&
        !areDifferent(one, other) &&
        group.watches.some(
          ({ owner, master, self }) =>
            owner && !self && owner.host === one.own?.owner?.host && master && isSame(master, other.server),
        ),
    );
  const sides = sidesIn(merge(group.sightings));
  const isOneToOne = new Set(sides.flat().map(({ index }) => index)).size === 2 * sides.length;
  if (sides.length < 2 || !isOneToOne) return group;
  return sides.reduce((joined) => {
    const merged = merge(joined.sightings);
    const [pair] = sidesIn(merged);
    return pair ? { ...joined, sightings: renamed(merged, ...pair) } : joined;
  }, group);
}

/** Returns a symptom if several masters seem to run, and no output proves that they are different servers. */
export function unprovenMasters(found: readonly Scanned[], merged: Merged): readonly Symptom[] {
  const pairs = pairsOf(found, merged).filter(([one, other]) => runs(one) && runs(other));
  const isProven = ([one, other]: readonly [Master, Master]): boolean =>
    !isSaved(one) && !isSaved(other) && areDifferent(one, other);
  const [{ server } = { server: null }] = pairs.find(([one]) => !isIp(one.server.host)) ?? pairs[0] ?? [];
  return server && !pairs.some(isProven)
    ? [{ kind: 'sameMaster', line: server.line, sign: '', name: '' }]
    : [];
}

/**
 * Removes what sentinel.conf says about the master, if a sentinel's reply names another one. The file may be
 * from before a failover, or have the name that was typed into it.
 */
function withoutOldMaster(group: ServerGroup): ServerGroup {
  const { master, watches, sightings } = group;
  if (!master || watches.every(({ self }) => self !== null)) return group;
  const isOutdated = (seen: Sighting): boolean =>
    seen.isSaved && (seen.role === 'master') !== isSame(seen, master);
  return {
    ...group,
    sightings: sightings
      .filter((seen) => !isOutdated(seen))
      .map((seen) => (seen.isSaved && seen.master ? { ...seen, master } : seen)),
  };
}

/** Returns every pair of masters, in both orders. There are none in a cluster, or with too many masters. */
function pairsOf(
  found: readonly Scanned[],
  { servers, sightings, find }: Merged,
): readonly (readonly [Master, Master])[] {
  const heads = [...servers.entries()].filter(([, { role }]) => role !== 'replica');
  if (heads.length < 2 || heads.length > MOST_MASTERS || found.some(({ type }) => type === 'cluster'))
    return [];
  const infos = allOf(found, 'info').map(({ info }) => info);
  const masters = heads.map(([index, server]): Master => {
    const following = sightings.filter(({ seen }) => seen.master && find(seen.master) === index);
    const own = infos.find((info) => isOfMaster(info) && find({ runId: markOf(info) }) === index);
    const synced = infos.find(
      ({ fields }) =>
        fields.get('master_link_status') === 'up' &&
        find({ host: fields.get('master_host') ?? '', port: Number(fields.get('master_port')) }) === index,
    );
    return {
      index,
      server,
      sightings: sightings.flatMap((one) => (one.index === index ? one.seen : [])),
      followers: following.map(({ seen }) => seen),
      replicas: new Set(following.map((one) => one.index)),
      own,
      history: (own ?? synced)?.fields.get('master_replid'),
    };
  });
  return masters.flatMap((one) => masters.flatMap((other) => (one === other ? [] : [[one, other] as const])));
}

const runIdOf = ({ sightings }: Master): string | undefined =>
  sightings.map(({ runId }) => runId ?? '').find((runId) => runId !== '' && !runId.includes(' '));
const ipOf = ({ server: { host } }: Master): string | undefined =>
  host === 'localhost' ? undefined : [host].find(isIp);
const labelOf = ({ server: { host } }: Master): string | undefined =>
  host === '' || isIp(host) ? undefined : firstLabel(host).toLowerCase();
const shareReplica = (one: Master, other: Master): boolean =>
  [...one.replicas].some((index) => other.replicas.has(index));

function areDifferent(one: Master, other: Master): boolean {
  if (
    differ(ipOf(one), ipOf(other)) ||
    differ(runIdOf(one), runIdOf(other)) ||
    differ(one.history, other.history)
  )
    return true;
  if (differ(one.server.port || undefined, other.server.port || undefined)) return true;
  if (one.own && other.own) return !shareReplica(one, other);
  // Names that differ only in their number are pods of one set. Other names may be a service or an alias.
  const label = labelOf(one);
  const otherLabel = labelOf(other);
  return differ(label, otherLabel) && label?.replace(/\d+$/, '') === otherLabel?.replace(/\d+$/, '');
}

/** Whether `one`, which has a host name or no address, is the same server as `other`. */
function isAlias(one: Master, other: Master, group: ServerGroup): boolean {
  if (ipOf(one) || other.server.host === '' || areDifferent(one, other)) return false;
  const isSameName = labelOf(one) !== undefined && labelOf(one) === labelOf(other);
  if (isSameName || (one.history !== undefined && one.history === other.history)) return true;
  if (runs(one) !== runs(other)) return false;
  if (shareReplica(one, other)) return true;
  if (group.ignored.some(({ what }) => what === 'master')) return false;
  const [answering, named] = one.own ? [one, other] : [other, one];
  if (!answering.own) return true;
  const { fields } = answering.own;
  const connected = toCount(fields.get('connected_slaves')) ?? replicasIn(answering.own).length;
  const counted = named.server.group === null ? null : (group.watched?.replicas ?? null);
  // A master lists all replicas that are in sync with it.
  const hasStranger = named.followers.some(({ host, link }) => isIp(host) && link === 'up');
  return !hasStranger && (counted === null ? connected > 0 : connected === counted);
}

function renamed(
  { sightings, find }: Merged,
  alias: Master,
  { server: { host, port } }: Master,
): readonly Sighting[] {
  return sightings.map(({ seen, index }) => {
    if (index === alias.index) return { ...seen, host, port, hostname: seen.hostname ?? (seen.host || null) };
    return seen.master && find(seen.master) === alias.index ? { ...seen, master: { host, port } } : seen;
  });
}
