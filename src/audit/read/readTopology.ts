// The main function of the audit's reader: it parses pasted output of real servers, and combines it into one
// topology.
// Boundary: it only turns text into data. audit/findings says what is wrong with the deployment.
import { troubledCountsIn } from './cluster/clusterCounts';
import { otherClusterIn, viewsIn } from './cluster/clusterViews';
import { directoryOf } from './servers/directory';
import type { Locate } from './servers/directory';
import { withoutReported } from './parsers/errors';
import { serverFactsOf } from './servers/facts';
import type { ServerFacts } from './servers/facts';
import { secondDeploymentIn } from './pastes/foreign';
import { withHazards } from './settings/hazards';
import { unprovenMasters, withOneAddress } from './servers/identity';
import { onNodes } from './hosts/kubeNodes';
import { lastCopiesIn, withKeyCounts } from './servers/lastCopy';
import { cleanLines, MOST_LINES } from './text/lines';
import type { Line } from './text/lines';
import { withMissingLinks } from './servers/links';
import { managedBy } from './hosts/managed';
import { isOfLoneNode } from './cluster/loneNodes';
import type { Merged } from './servers/merge';
import { migrationsIn } from './parsers/migrations';
import type { NoTopology } from './noTopology';
import { otherFormatIn } from './text/otherFormats';
import { withInfos } from './servers/owners';
import { partialIn } from './cluster/partialLists';
import { movedPods, partitionIn, suspicionsIn, withMovedPods } from './cluster/partition';
import { earlierIn, withLaterHealth } from './pastes/pastes';
import { ignoredPods, inPod, podFinder, podsOfSentinels, withSidecar } from './hosts/placement';
import type { FindPod } from './hosts/placement';
import { recalledIn, recalledReplicas } from './pastes/recalled';
import { withRefusals } from './settings/refusals';
import { mergeWithRefused } from './sentinel/refusedReplicas';
import { withReplicasOnce } from './servers/replicaAliases';
import { scanLines } from './text/scan';
import { hideSecrets } from './text/secrets';
import { loneLeaders, sentinelsOf, sharedIds, whetherHeard } from './sentinel/sentinelList';
import { withViews } from './sentinel/sentinelViews';
import { nameServers } from './servers/serverNames';
import { allOf, isIp, isMask } from './sighting';
import type { Scanned, Info, Pod, SeenOpenSlot, Sighting } from './sighting';
import { strandedKeysIn } from './cluster/strandedKeys';
import { disagreementsIn, staleViewsIn, withRepairedViews } from './cluster/staleViews';
import { failedConnections, symptomsOf } from './symptoms';
import type { IgnoredFact, Sentinel, Server, Topology, UnreadLine, UnreadReason } from './topology';
import { isUsed, namedVersions, versionSignIn, withImages } from './servers/versionSigns';
import { chooseGroup, failoverOrPromotion } from './sentinel/watched';
import type { ServerGroup } from './sentinel/watched';
import { listensAt, separateWatchedNodes } from './sentinel/watchedNodes';
import { withReadOnly, withReportedRole } from './sentinel/watchedReplica';

const LONGEST_TEXT = 16 * 1024 * 1024;
const MOST_SERVERS = 1000;
const MOST_UNREAD = 1000;
const LONGEST_SHOWN = 200;
const denial = /^(?:\(error\) |-|AUTH failed: )?(?:NOAUTH|WRONGPASS|NOPERM) /;

/**
 * Parses any mix of pasted outputs, such as CLUSTER NODES and INFO, into a topology. If there is none, it
 * returns the reason.
 */
export function readTopology(text: string): Topology | NoTopology {
  if (text.length > LONGEST_TEXT) return { why: 'tooLarge', limit: LONGEST_TEXT };
  const clean = cleanLines(text);
  if (!clean) return { why: 'tooLong', limit: MOST_LINES };
  const lines = hideSecrets(clean);
  const found = withLaterHealth(scanLines(lines), lines);
  const line = otherClusterIn(found);
  if (line !== undefined) return { why: 'twoClusters', line };
  const other = otherFormatIn(text, lines, found);
  if (other) return other;
  if (found.some(({ type }) => type === 'source')) return withWatchedNodes(found, lines);
  if (found.some(({ type }) => type === 'log')) return { why: 'log' };
  if (lines.some((one) => denial.test(one.text))) return { why: 'denied' };
  return { why: 'nothing', first: unreadLines(lines, found, [])[0] ?? null };
}

function withWatchedNodes(all: readonly Scanned[], lines: readonly Line[]): Topology | NoTopology {
  const { addresses, found } = separateWatchedNodes(all);
  const topology = withStaleViews(found, lines);
  if ('why' in topology || addresses.length === 0) return topology;
  const names = addresses.map(
    (address) =>
      topology.servers.find((server) => listensAt(server, address))?.name ??
      `${address.host}:${address.port}`,
  );
  return { ...topology, watchedNodes: [...new Set(names)] };
}

/**
 * Builds the topology with stale views corrected, and adds the symptoms for them and for stranded keys. A
 * stale view explains the counts in its CLUSTER INFO, and is listed before the symptoms that it causes.
 */
function withStaleViews(found: readonly Scanned[], lines: readonly Line[]): Topology | NoTopology {
  const stale = staleViewsIn(found);
  const topology = topologyOf(withRepairedViews(found, stale), lines);
  if ('why' in topology) return topology;
  const others = topology.symptoms.filter(
    ({ sign }) => stale.length === 0 || !sign.startsWith('cluster_size'),
  );
  const { servers } = topology;
  const heard = allOf(found, 'server').flatMap(({ seen }) => (seen.isOwn ? [seen.id] : []));
  const stranded = strandedKeysIn(topology, lines, new Set(heard));
  return {
    ...topology,
    symptoms: [...disagreementsIn(stale, servers, lines), ...others, ...stranded],
  };
}

const podsIn = (found: readonly Scanned[]): readonly Pod[] =>
  onNodes(
    allOf(found, 'pod').map(({ pod }) => pod),
    allOf(found, 'kubeNode').map(({ node }) => node),
  );

/**
 * The first step: works out which servers and sentinels the outputs mean. Aliases are joined first, so that
 * none is counted twice.
 */
function identify(found: readonly Scanned[], lines: readonly Line[]) {
  const pods = podsIn(found);
  const findPod = podFinder(pods);
  const { sightings, strangers } = withInfos(found, findPod);
  const once = withReplicasOnce(found, withOneAddress(found, chooseGroup(found, sightings)), findPod);
  const group = withReportedRole(once.group);
  const recalled = recalledIn(lines);
  const unlisted = recalledReplicas(recalled, found, group);
  const sentinels = sentinelsOf(found, group, lines);
  const all = [...group.sightings, ...unlisted.sightings];
  const merged = mergeWithRefused(all, { lines, group, sentinels, findPod });
  return { found, lines, pods, findPod, strangers, once, group, recalled, unlisted, sentinels, merged };
}

/** The second step: collects what the outputs say about each of these servers and sentinels. */
function describe(identified: ReturnType<typeof identify>, locate: Locate) {
  const { found, lines, pods, findPod, group, recalled, sentinels, merged } = identified;
  const facts = serverFactsOf(found, merged, locate, recalled);
  const serverPods = podsOfServers(merged, findPod, deploymentOf(found) === 'sentinel');
  const sentinelPods = podsOfSentinels(sentinels, pods, group);
  const silent = new Set(failedConnections(lines).map(locate));
  for (const index of connectedIn(merged)) silent.delete(index);
  const infos = allOf(found, 'info').map(({ info }) => info);
  const named = namedVersions(lines, locate);
  const listed = withImages(serversOf(merged, facts, serverPods, silent), named);
  const servers = withMissingLinks(withRefusals(listed, facts, infos), facts.infos);
  const unplaced = infos.filter((info) => !facts.infos.has(info));
  const evidence = { lines, found, unplaced, locate, pods: [...serverPods, ...sentinelPods] };
  const witnesses = { views: viewsIn(found), merged, servers, serverPods, pods };
  return { ...identified, facts, infos, named, servers, sentinelPods, evidence, witnesses };
}

type Reading = ReturnType<typeof describe>;

/**
 * The passes that complete the draft topology, in order. Each sees what the earlier ones have set, and
 * returns the fields that it changes.
 */
const passes: Readonly<Record<string, (known: Topology, reading: Reading) => Partial<Topology>>> = {
  // This comes first, because a node that is only cut off must not count as dead in a later pass.
  partition(_, { witnesses }) {
    const partition = partitionIn(witnesses);
    return partition ? { partition, servers: withMovedPods(witnesses) } : {};
  },
  watchedReplica: ({ servers, watched }, { group }) => ({
    servers: withReadOnly(servers, watched?.master ?? null, group),
  }),
  sentinelViews: (known, { found, group, merged }) => withViews(known, found, group, merged),
  // This comes after the partition, which uses pods at new addresses.
  unused({ partition }, { found, lines, pods, group, strangers, merged, facts, named, evidence, witnesses }) {
    const unusedPods = ignoredPods(pods, [...evidence.pods, ...(partition ? movedPods(witnesses) : [])]);
    const unread = unreadLines(lines, withoutUsed(found, lines), [...merged.contrary, ...facts.contrary]);
    return {
      ignored: eachOnce([
        ...group.ignored,
        ...strangers,
        ...unusedPods,
        ...ignoredIn(found),
        ...facts.ignored,
      ]),
      unread: unread.filter((one) => !isUsed(one, named)),
    };
  },
  // A symptom is what the passes above do not explain. Their order matters, since the verdict names the first
  // doubt.
  symptoms: (known, { found, lines, group, once, merged, facts, evidence, witnesses }) => ({
    symptoms: [
      ...failoverOrPromotion(group, known, merged),
      ...symptomsOf(known, evidence),
      ...allOf(found, 'symptom').map(({ symptom }) => symptom),
      ...sharedIds(found, lines, known.sentinels),
      ...unprovenMasters(found, merged),
      ...loneLeaders(group),
      ...suspicionsIn(witnesses),
      ...once.guesses,
      ...lastCopiesIn(known, facts, found),
    ],
  }),
  partialList: (known, { infos }) => partialIn(known, infos),
  keyCounts: (known, { facts, found }) => ({ servers: withKeyCounts(known, facts, found) }),
  // This comes last, because it adds to the symptoms and to the refusals of servers.
  hazards: (known, { evidence, facts }) => withHazards(known, { ...evidence, infos: facts.infos }),
};

/** Returns a topology with the fields that the outputs give directly. The passes fill in the rest. */
function draftOf(reading: Reading): Topology {
  const { found, lines, group, merged, servers, sentinels, sentinelPods } = reading;
  const counts = servers.every(({ slots }) => slots.length === 0) && troubledCountsIn(reading.infos);
  return {
    deployment: deploymentOf(found),
    servers,
    sentinels: sentinels.map((one, i) => sentinelInPod(one, sentinelPods[i])),
    watched: group.watched && { ...group.watched, master: watchedMaster(group, merged, servers) },
    settings: reading.facts.shared,
    clusterState: clusterStateIn(reading.infos, servers),
    ...(counts && { counts }),
    ...migrationsIn(found, servers),
    ...whetherHeard(reading, group, sentinels),
    ...versionSignIn(lines, found, reading.named),
    ...earlierIn(found, lines, reading.unlisted.sources),
    managed: managedBy(found, merged.servers),
    read: [...new Set(allOf(found, 'source').map(({ source }) => source))],
    ignored: [],
    unread: [],
    symptoms: [],
  };
}

function topologyOf(found: readonly Scanned[], lines: readonly Line[]): Topology | NoTopology {
  const identified = identify(found, lines);
  const { merged, findPod } = identified;
  const count = merged.servers.length;
  if (count > MOST_SERVERS) return { why: 'tooMany', count, limit: MOST_SERVERS };
  const locate = directoryOf(merged.servers, findPod);
  const second = secondDeploymentIn(found, merged, locate);
  if (second) return second;
  const reading = describe(identified, locate);
  const topology = draftOf(reading);
  for (const pass of Object.values(passes)) Object.assign(topology, pass(topology, reading));
  return topology;
}

/**
 * Removes the `unread` items of reported errors and of failed connections, which show a dead process or
 * become a symptom.
 */
function withoutUsed(found: readonly Scanned[], lines: readonly Line[]): readonly Scanned[] {
  const failed = new Set(failedConnections(lines).map(({ line }) => line));
  return withoutReported(found, lines).filter((one) => one.type !== 'unread' || !failed.has(one.line));
}

function sentinelInPod(one: Sentinel, pod: Pod | undefined): Sentinel {
  if (!pod) return one;
  const isDown = one.isDown || pod.state === 'stopped';
  return { ...one, ip: one.ip || pod.ip, host: pod.node, zone: one.zone ?? pod.zone ?? null, isDown };
}

function clusterStateIn(infos: readonly Info[], servers: readonly Server[]): Topology['clusterState'] {
  const states = new Set(
    infos.map((info) => !isOfLoneNode(info, servers) && info.fields.get('cluster_state')),
  );
  return (['fail', 'ok'] as const).find((state) => states.has(state)) ?? null;
}

/**
 * Returns the indexes of the servers that a CLUSTER NODES lists as connected. They do not count as dead when
 * a client cannot connect to them.
 */
const connectedIn = ({ sightings }: Merged): readonly number[] =>
  sightings.flatMap(({ seen, index }) =>
    seen.heardAtMs !== undefined && !seen.isSaved && seen.state === 'ok' ? index : [],
  );

/**
 * Returns the pod of each server. A crashed container is taken for a sidecar if the cluster sees the server
 * as connected, or if it is a master that its sentinels do not flag.
 */
function podsOfServers(merged: Merged, findPod: FindPod, isWatched: boolean): readonly (Pod | undefined)[] {
  const connected = new Set(connectedIn(merged));
  return merged.servers.map(({ host, hostname, state, role }, i) =>
    withSidecar(
      findPod(host, hostname),
      state === 'ok' && (connected.has(i) || (isWatched && role === 'master')),
    ),
  );
}

const ignoredIn = (found: readonly Scanned[]): readonly IgnoredFact[] =>
  allOf(found, 'ignored').map(({ fact }) => fact);

const eachOnce = (facts: readonly IgnoredFact[]): readonly IgnoredFact[] => [
  ...new Map(facts.map((fact) => [`${fact.what} ${fact.name}`, fact])).values(),
];

/**
 * Returns the name of the master that the sentinels watch. If only a sentinel.conf names it and that server
 * is now a replica, the file is from before a failover, and the server's master is returned.
 */
function watchedMaster(
  { master, watches }: ServerGroup,
  { find }: Merged,
  servers: readonly Server[],
): string | null {
  const named = master ? servers[find(master) ?? -1] : undefined;
  const isSaved = watches.every(({ self }) => self !== null);
  return (isSaved ? named?.master : null) ?? named?.name ?? null;
}

function unreadLines(
  lines: readonly Line[],
  found: readonly Scanned[],
  contrary: readonly number[],
): readonly UnreadLine[] {
  const reasons = new Map<number, UnreadReason>(contrary.map((line) => [line, 'twice']));
  for (const { line, why } of allOf(found, 'unread')) reasons.set(line, why);
  const unread: UnreadLine[] = [];
  for (const { number, text } of lines) {
    const why = reasons.get(number);
    if (why && unread.length < MOST_UNREAD)
      unread.push({ line: number, text: text.slice(0, LONGEST_SHOWN), why });
    reasons.delete(number);
  }
  return unread;
}

function deploymentOf(found: readonly Scanned[]): Topology['deployment'] {
  const isCluster = (item: Scanned): boolean =>
    item.type === 'cluster' || (item.type === 'settings' && item.settings['cluster-enabled'] === 'yes');
  if (found.some(isCluster)) return 'cluster';
  const isSentinel = (item: Scanned): boolean =>
    item.type === 'watched' || (item.type === 'source' && /^sentinel/i.test(item.source));
  return found.some(isSentinel) ? 'sentinel' : 'replication';
}

function serversOf(
  { servers, find }: Merged,
  facts: ServerFacts,
  pods: readonly (Pod | undefined)[],
  silent: ReadonlySet<number | undefined>,
): readonly Server[] {
  const shown = servers.map((seen, i): Sighting => {
    const own = { ...seen, host: isMask(seen.host) ? '' : seen.host, link: facts.own[i]?.link ?? null };
    const isSilent = silent.has(i) && seen.state === 'ok' && (!seen.isOwn || seen.isSaved);
    // CLUSTER SHARDS reports an old id as failed. Without slots, that no longer matters.
    if (seen.hasNoAddress && seen.state === 'fail' && !seen.slots?.length) return { ...own, state: 'noaddr' };
    return inPod(isSilent ? { ...own, state: 'unreachable' } : own, pods[i]);
  });
  const names = nameServers(shown, pods);
  const nameOf = (id: string): string => names[find({ id }) ?? -1] ?? id;
  const named = (slots: readonly SeenOpenSlot[]) =>
    slots.map(({ id, ...open }) => ({ ...open, other: nameOf(id) }));
  const masterOf = ({ role, master }: Sighting): string | null =>
    role === 'replica' && master ? (names[find(master) ?? -1] ?? null) : null;
  return shown.map((seen, i) => ({
    name: names[i] ?? '',
    id: seen.id,
    ip: isIp(seen.host) ? seen.host : '',
    port: seen.port,
    busPort: seen.busPort,
    hostname: seen.hostname ?? (seen.host === '' || isIp(seen.host) ? null : seen.host),
    role: seen.role ?? 'master',
    master: masterOf(seen),
    slots: seen.role === 'replica' ? [] : (seen.slots ?? []).toSorted(([one], [other]) => one - other),
    epoch: seen.epoch,
    state: seen.state,
    ...(seen.hasNoAddress && seen.state === 'fail' && { hasNoAddress: true }),
    ...(seen.isMasterForgotten && seen.master && { isMasterForgotten: true }),
    ...(seen.isOnlyRefused && { isOnlyRefused: true }),
    migrating: named(seen.migrating),
    importing: named(seen.importing),
    offset: seen.offset,
    settings: {},
    version: null,
    refusal: null,
    linkDownSeconds: null,
    isPodDown: pods[i]?.state === 'stopped',
    ...facts.own[i],
    link: seen.role === 'replica' ? seen.link : null,
    host: pods[i]?.node ?? null,
    zone: facts.own[i]?.zone ?? pods[i]?.zone ?? null,
  }));
}
