// Finds a second deployment in a text, which must not be merged with the first.
// Boundary: it reports only servers that nothing links to the first. A lone second master may be a former
// one, and is left for the verdict.
import { countSlots } from '../../../runs/slotRanges.ts';
import { replicasInInfo } from '../parsers/info.ts';
import type { MergedServers } from '../servers/merge.ts';
import { processKeyOf } from '../servers/infoSightings.ts';
import { itemsOfType } from '../scanItems.ts';
import type { ScanItem, InfoReply } from '../scanItems.ts';
import type { LocateServer } from '../servers/locateServer.ts';
import { SLOT_COUNT } from '../cluster/slotOwners.ts';
import type { NoTopology } from '../noTopology.ts';

type TwoDeployments = Extract<NoTopology, { why: 'twoDeployments' }>;

const twoDeploymentsAt = (pair: TwoDeployments['pair'], line: number | undefined): TwoDeployments | null =>
  line === undefined ? null : { why: 'twoDeployments', pair, line };

export const findSecondDeployment = (
  found: readonly ScanItem[],
  merged: MergedServers,
  locate: LocateServer,
): TwoDeployments | null =>
  found.some(({ type }) => type === 'cluster')
    ? (twoDeploymentsAt('sentinel', sentinelLine(found)) ??
      twoDeploymentsAt('standalone', standaloneLine(found, locate)) ??
      twoDeploymentsAt('clusters', secondClusterLine(found)))
    : twoDeploymentsAt('groups', secondGroupLine(found, merged));

/**
 * Returns the number of the first line of sentinel output, in a text that also has a cluster. The output of
 * sentinels that watch a node of the cluster has already been removed.
 */
function sentinelLine(found: readonly ScanItem[]): number | undefined {
  const first = found.findIndex(
    (one) => one.type === 'watched' || (one.type === 'source' && /^sentinel/i.test(one.source)),
  );
  const next = found.slice(first).find(({ type }) => type === 'server' || type === 'sentinel');
  if (first === -1) return undefined;
  return next?.type === 'server' ? next.seen.line : next?.type === 'sentinel' ? next.line : undefined;
}

/**
 * Returns the line number of an INFO with cluster_enabled:0 from a server that the cluster does not list.
 * That value alone proves nothing: a listed node may have been started without cluster-enabled, and providers
 * that hide their shards print 0, too.
 */
function standaloneLine(found: readonly ScanItem[], locate: LocateServer): number | undefined {
  const owners = itemsOfType(found, 'server').filter(({ seen }) => seen.slots?.length);
  if (new Set(owners.map(({ seen }) => seen.id)).size < 2) return undefined;
  return itemsOfType(found, 'info').find(
    ({ info }) => info.fields.get('cluster_enabled') === '0' && locate(info.owner) === undefined,
  )?.info.line;
}

/**
 * Returns the number of the line where a second cluster begins, in any format and even with nothing between
 * the two. Two clusters are recognised because each assigns all slots, and they have no node in common.
 */
function secondClusterLine(found: readonly ScanItem[]): number | undefined {
  const nodes = itemsOfType(found, 'server').flatMap(({ seen }) => (seen.id === null ? [] : seen));
  const ids = new Set(nodes.map(({ id }) => id));
  const addresses = new Set(nodes.map(({ host, port }) => `${host} ${port}`));
  // Views of one cluster repeat their nodes. If there are only `myself` lines, two may claim the same slots.
  if (ids.size < nodes.length || addresses.size < nodes.length || nodes.every(({ isOwn }) => isOwn))
    return undefined;
  const owners = nodes.filter((seen) => seen.state === 'ok' && countSlots(seen.slots ?? []) > 0);
  let sum = 0;
  const sums = owners.map((seen) => (sum += countSlots(seen.slots ?? [])));
  const outputs = Math.max(nodes.filter(({ isOwn }) => isOwn).length, itemsOfType(found, 'source').length);
  return outputs > 1 && sum >= 2 * SLOT_COUNT
    ? owners[sums.findIndex((each) => each > SLOT_COUNT)]?.line
    : undefined;
}

/**
 * Returns the line number of a second running master with replicas, unless a shared server or replication id
 * links it to the first master.
 */
function secondGroupLine(
  found: readonly ScanItem[],
  { servers, sightings, find }: MergedServers,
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
  for (const { info } of itemsOfType(found, 'info'))
    for (const id of replicationIdsOf(info)) share(id, serverOf(info, find));
  const followed = new Set(servers.map(({ master }) => master && find(master)));
  const heads = [...servers.entries()].filter(
    ([index, { role, state }]) => role !== 'replica' && state === 'ok' && followed.has(index),
  );
  const [[first] = [0]] = heads;
  return heads.find(([index]) => topOf(index) !== topOf(first))?.[1].line;
}

/** Returns the replication ids in an INFO. A promoted replica keeps its old master's id in master_replid2. */
const replicationIdsOf = ({ fields }: InfoReply): readonly string[] =>
  ['master_replid', 'master_replid2']
    .flatMap((name) => fields.get(name) ?? [])
    .filter((id) => /[^0]/.test(id));

/** Returns the index of the server that printed the INFO, or else of its master or one of its replicas. */
const serverOf = (info: InfoReply, find: MergedServers['find']): number | undefined =>
  [
    { runId: processKeyOf(info) },
    { host: info.fields.get('master_host') ?? '', port: Number(info.fields.get('master_port')) },
    ...replicasInInfo(info),
  ]
    .map(find)
    .find((index) => index !== undefined);
