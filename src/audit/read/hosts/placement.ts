// Finds the pod of each server and sentinel, which tells its host, a name, and whether it runs.
// Boundary: by address, else by the first part of the host name. Pods that nothing matches are returned as ignored.
import { firstLabel, isMask } from '../sighting';
import type { Pod, Sighting } from '../sighting';
import type { IgnoredFact, Sentinel } from '../topology';
import type { ServerGroup } from '../sentinel/watched';

export type FindPod = (...hosts: readonly (string | null)[]) => Pod | undefined;

export function podFinder(pods: readonly Pod[]): FindPod {
  const byKey = new Map<string, Pod>();
  // A pod that has ended keeps its address, which a running one may have now.
  for (const pod of pods)
    for (const key of [pod.name, pod.ip])
      if (key !== '' && !isMask(key) && (byKey.get(key)?.state ?? 'stopped') === 'stopped')
        byKey.set(key, pod);
  return (...hosts) =>
    hosts
      .flatMap((host) => (host ? [host, firstLabel(host)] : []))
      .map((key) => byKey.get(key))
      .find((pod) => pod !== undefined);
}

/** A pod that is not ready still runs. For a replica the usual reason is that it loads or copies. */
export function inPod(server: Sighting, pod: Pod | undefined): Sighting {
  if (pod?.state === 'stopped' && server.state === 'ok') return { ...server, state: 'unreachable' };
  const isBehind = pod?.state === 'notReady' && server.role === 'replica';
  return isBehind ? { ...server, link: server.link ?? 'down' } : server;
}

/** If the cluster sees the node as connected, the container that has failed may be a sidecar. */
export const withSidecar = (pod: Pod | undefined, isConnected: boolean): Pod | undefined =>
  pod?.isPartlyUp && isConnected ? { ...pod, state: 'notReady' } : pod;

export const setOf = ({ name }: Pod): string => name.replace(/-[^-]*$/, '');

/**
 * A sentinel that was asked has no address, but its prompt may name its pod. Or the others are in pods of one set, and one pod is
 * left: that is its pod.
 */
export function podsOfSentinels(
  sentinels: readonly Sentinel[],
  pods: readonly Pod[],
  { watches }: ServerGroup,
): readonly (Pod | undefined)[] {
  const find = podFinder(pods);
  const listed = sentinels.map(({ ip }) => find(ip));
  const named = [...new Set(watches.map(({ owner }) => find(owner?.host ?? null)))].filter(
    (pod) => pod && !listed.includes(pod),
  );
  const found = listed.map((pod, i) => pod ?? (sentinels[i]?.ip === '' ? named.shift() : undefined));
  const known = new Set(found.filter((pod) => pod !== undefined));
  const sets = new Set([...known].map(setOf));
  const left = pods.filter((pod) => sets.has(setOf(pod)) && !known.has(pod) && pod.state !== 'stopped');
  const isCertain = sets.size === 1 && left.length === 1 && known.size === sentinels.length - 1;
  return found.map((pod, i) => pod ?? (isCertain && sentinels[i]?.ip === '' ? left[0] : undefined));
}

export function ignoredPods(
  pods: readonly Pod[],
  used: readonly (Pod | undefined)[],
): readonly IgnoredFact[] {
  const names = new Set(used.map((pod) => pod?.name));
  return pods.flatMap(({ name, state }): readonly IgnoredFact[] => {
    if (!names.has(name)) return [{ what: 'pod', name }];
    return state === 'notReady' ? [{ what: 'field', name: 'READY' }] : [];
  });
}
