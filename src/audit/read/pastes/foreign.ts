// Finds a second deployment in a text, which must not be merged with the first.
// Boundary: it reports only servers that nothing links to the first. A lone second master may be a former
// one, and is left for the verdict.
import { replicasIn } from '../parsers/info';
import type { Merged } from '../servers/merge';
import { markOf } from '../servers/owners';
import { allOf } from '../sighting';
import type { Scanned, Info, Sighting } from '../sighting';
import type { Locate } from '../servers/directory';
import { SLOTS } from '../cluster/slotOwners';
import type { NoTopology } from '../noTopology';

type Second = Extract<NoTopology, { why: 'twoDeployments' }>;

const second = (pair: Second['pair'], line: number | undefined): Second | null =>
  line === undefined ? null : { why: 'twoDeployments', pair, line };

export const secondDeploymentIn = (
  found: readonly Scanned[],
  merged: Merged,
  locate: Locate,
): Second | null =>
  found.some(({ type }) => type === 'cluster')
    ? (second('sentinel', sentinelLine(found)) ??
      second('standalone', standaloneLine(found, locate)) ??
      second('clusters', secondClusterLine(found)))
    : second('groups', secondGroupLine(found, merged));

/**
 * Returns the first line of sentinel output beside a cluster. Sentinels that watch one of its nodes have been
 * removed before.
 */
function sentinelLine(found: readonly Scanned[]): number | undefined {
  const first = found.findIndex(
    (one) => one.type === 'watched' || (one.type === 'source' && /^sentinel/i.test(one.source)),
  );
  const next = found.slice(first).find(({ type }) => type === 'server' || type === 'sentinel');
  if (first === -1) return undefined;
  return next?.type === 'server' ? next.seen.line : next?.type === 'sentinel' ? next.line : undefined;
}

/**
 * Returns the line of an INFO with cluster_enabled:0 from a server outside the cluster. A listed node may
 * just have been started without cluster-enabled, and providers that hide their shards print 0, too.
 */
function standaloneLine(found: readonly Scanned[], locate: Locate): number | undefined {
  const owners = allOf(found, 'server').filter(({ seen }) => seen.slots?.length);
  if (new Set(owners.map(({ seen }) => seen.id)).size < 2) return undefined;
  return allOf(found, 'info').find(
    ({ info }) => info.fields.get('cluster_enabled') === '0' && locate(info.owner) === undefined,
  )?.info.line;
}

const slotsIn = ({ slots }: Sighting): number =>
  (slots ?? []).reduce((sum, [first, last]) => sum + last - first + 1, 0);

/**
 * Returns the line where a second cluster begins, in any format and even without a line between the two. Each
 * cluster assigns all slots, and they have no node in common.
 */
function secondClusterLine(found: readonly Scanned[]): number | undefined {
  const nodes = allOf(found, 'server').flatMap(({ seen }) => (seen.id === null ? [] : seen));
  const ids = new Set(nodes.map(({ id }) => id));
  const addresses = new Set(nodes.map(({ host, port }) => `${host} ${port}`));
  // Views of one cluster repeat their nodes. If there are only `myself` lines, two may claim the same slots.
  if (ids.size < nodes.length || addresses.size < nodes.length || nodes.every(({ isOwn }) => isOwn))
    return undefined;
  const owners = nodes.filter((seen) => seen.state === 'ok' && slotsIn(seen) > 0);
  let sum = 0;
  const sums = owners.map((seen) => (sum += slotsIn(seen)));
  const outputs = Math.max(nodes.filter(({ isOwn }) => isOwn).length, allOf(found, 'source').length);
  return outputs > 1 && sum >= 2 * SLOTS ? owners[sums.findIndex((each) => each > SLOTS)]?.line : undefined;
}

/**
 * Returns the line of a second running master with replicas, if no output links it to the first by a server
 * or a replication id.
 */
function secondGroupLine(
  found: readonly Scanned[],
  { servers, sightings, find }: Merged,
): number | undefined {
  const above = servers.map((_, index) => index);
  const topOf = (index: number): number => {
    let top = index;
    while (above[top] !== top) top = above[top] ?? top;
    return top;
  };
  const firsts = new Map<string, number>();
  const join = (one: number | undefined, other: number | undefined): void => {
    if (one !== undefined && other !== undefined) above[topOf(one)] = topOf(other);
  };
  const share = (key: string, index: number | undefined): void => {
    if (index !== undefined && !firsts.has(key)) firsts.set(key, index);
    join(index, firsts.get(key));
  };
  // The name under which sentinels watch a master links nothing: most are called mymaster.
  for (const { seen, index } of sightings) if (seen.master) join(index, find(seen.master));
  for (const { info } of allOf(found, 'info'))
    for (const id of historiesOf(info)) share(id, serverOf(info, find));
  const followed = new Set(servers.map(({ master }) => master && find(master)));
  const heads = [...servers.entries()].filter(
    ([index, { role, state }]) => role !== 'replica' && state === 'ok' && followed.has(index),
  );
  const [[first] = [0]] = heads;
  return heads.find(([index]) => topOf(index) !== topOf(first))?.[1].line;
}

/**
 * Returns the replication ids in an INFO. A promoted replica keeps that of its old master as the second one.
 */
const historiesOf = ({ fields }: Info): readonly string[] =>
  ['master_replid', 'master_replid2']
    .flatMap((name) => fields.get(name) ?? [])
    .filter((id) => /[^0]/.test(id));

/** Returns the index of the server that printed the INFO, or else of its master or one of its replicas. */
const serverOf = (info: Info, find: Merged['find']): number | undefined =>
  [
    { runId: markOf(info) },
    { host: info.fields.get('master_host') ?? '', port: Number(info.fields.get('master_port')) },
    ...replicasIn(info),
  ]
    .map(find)
    .find((index) => index !== undefined);
