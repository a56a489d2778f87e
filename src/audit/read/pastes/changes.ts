// Detects where a later paste contradicts an earlier one about roles, masters, health or addresses.
// Boundary: it compares only what both state outright. supersede.ts decides what is removed.
import { applyHeadings } from '../text/headings';
import { mergeSightings } from '../servers/merge';
import type { MergedServers } from '../servers/merge';
import { collectSightings } from '../servers/infoSightings';
import { createPodFinder } from '../hosts/placement';
import { itemsOfType, isIp } from '../scanItems';
import type { ScanItem, ServerSighting } from '../scanItems';

export interface PasteChanges {
  readonly hasChanged: boolean;
  /** The numbers of the earlier paste's lines that give a server another role or master. */
  readonly otherRoles: readonly number[];
}

/** Compares two pastes. `items` were scanned from both, and the later one begins at the line `firstLine`. */
export function detectChanges(items: readonly ScanItem[], firstLine: number): PasteChanges {
  const found = applyHeadings(items);
  const findPod = createPodFinder(itemsOfType(found, 'pod').map(({ pod }) => pod));
  const { sightings, find } = mergeSightings(collectSightings(found, findPod).sightings);
  const stated = sightings.filter(({ seen }) => seen.role !== null);
  const old = stated.filter(({ seen }) => seen.line < firstLine);
  const now = new Map(stated.flatMap(({ seen, index }) => (seen.line < firstLine ? [] : [[index, seen]])));
  const masterOf = ({ master }: ServerSighting): number | undefined => (master ? find(master) : undefined);
  // Sentinels watch a master's successor under the same name.
  const watched = new Map(
    [...now].flatMap(([index, { group, role }]) => (group && role === 'master' ? [[group, index]] : [])),
  );
  const replaced = new Set(
    old.flatMap(({ seen, index }) =>
      seen.role !== 'master' || (watched.get(seen.group ?? '') ?? index) === index ? [] : index,
    ),
  );
  const successors = new Set(watched.values());
  for (const { seen, index } of old) {
    const master = masterOf(seen);
    if (successors.has(index) && master !== undefined) replaced.add(master);
  }
  const otherRoles = old.filter(({ seen, index }) => {
    const later = now.get(index);
    const master = masterOf(seen);
    if (replaced.has(master ?? index)) return true;
    if (!later) return now.get(master ?? -1)?.role === 'replica';
    return later.role !== seen.role || (masterOf(later) ?? master) !== (master ?? masterOf(later));
  });
  const hasOtherState = old.some(({ seen, index }) => {
    const later = now.get(index) ?? seen;
    const hasMoved = isIp(seen.host) && isIp(later.host) && seen.host !== later.host;
    const isRelinked = seen.link !== null && later.link !== null && seen.link !== later.link;
    return (later.state === 'ok') !== (seen.state === 'ok') || hasMoved || isRelinked;
  });
  const hasFailedOwner = old.some(({ seen }) => seen.state === 'fail' && seen.slots?.length);
  const signs = [
    hasOtherState,
    hasOtherMaster(old, now, masterOf),
    hasOtherSummary(found, firstLine, hasFailedOwner),
  ];
  return {
    hasChanged: otherRoles.length > 0 || signs.includes(true),
    otherRoles: otherRoles.map(({ seen }) => seen.line),
  };
}

/**
 * Whether the later paste has a master that was none before, or a link that is newly down, whose master may
 * have died since.
 */
function hasOtherMaster(
  old: MergedServers['sightings'],
  now: ReadonlyMap<number, ServerSighting>,
  masterOf: (seen: ServerSighting) => number | undefined,
): boolean {
  const headOf = (seen: ServerSighting, index: number) => (seen.role === 'master' ? index : masterOf(seen));
  const masters = new Set(old.flatMap(({ seen, index }) => headOf(seen, index) ?? []));
  const failing = new Set(
    old.flatMap(({ seen, index }) => (seen.state !== 'ok' || seen.link === 'down' ? index : [])),
  );
  return [...now].some(([index, seen]) => {
    const master = headOf(seen, index);
    if (master === undefined || masters.size === 0) return false;
    const isLost = seen.link === 'down' && !now.has(master) && !failing.has(master) && !failing.has(index);
    return isLost || !masters.has(master);
  });
}

/** Whether the pastes differ in whether CLUSTER INFO has failed slots, or in whether a pod has stopped. */
function hasOtherSummary(found: readonly ScanItem[], firstLine: number, hasFailedOwner: boolean): boolean {
  const states = [
    ...itemsOfType(found, 'info').map(({ info: { line, fields } }) => ({
      line,
      key: 'failed slots',
      value: fields.has('cluster_slots_fail') ? fields.get('cluster_slots_fail') !== '0' : null,
    })),
    ...itemsOfType(found, 'pod').map(({ line, pod }) => ({
      line,
      key: pod.name,
      value: pod.state === 'stopped',
    })),
  ].filter(({ value }) => value !== null);
  const before = new Map(states.filter(({ line }) => line < firstLine).map(({ key, value }) => [key, value]));
  if (hasFailedOwner) before.set('failed slots', true);
  return states.some(({ line, key, value }) => line >= firstLine && (before.get(key) ?? value) !== value);
}
