// Finds stale views: nodes whose own CLUSTER NODES gives a slot to another owner than the other nodes do, or
// to none.
// Source: clusterUpdateSlotsConfigWith, which skips a slot that the node imports, and clusterUpdateState, by
// which each node decides from its own table whether it serves.
// Boundary: verdict/symptoms.ts decides what that means for the verdict.
import { slotsIn } from '../../../runs/slotRanges.ts';
import { clusterViewsIn } from './clusterViews.ts';
import type { ClusterView } from './clusterViews.ts';
import type { PastedLine } from '../text/cleanLines.ts';
import type { ScanItem, ServerSighting } from '../scanItems.ts';
import { NO_OWNER, SLOT_COUNT, rangesOwnedBy } from './slotOwners.ts';
import type { Symptom } from '../symptomTypes.ts';
import type { Server } from '../topology.ts';

interface StaleSlot {
  readonly kind: Symptom['kind'];
  readonly slot: number;
  /** This view's line for the master that now owns the slot, if the view lists it. */
  readonly heir?: ServerSighting;
}

export interface StaleView {
  readonly view: ClusterView;
  readonly slots: readonly StaleSlot[];
}

/** Returns for each slot the index of its owner in `nodes`, or -1. */
function slotOwnersIn(nodes: readonly ServerSighting[]): Int32Array {
  const owners = new Int32Array(SLOT_COUNT).fill(NO_OWNER);
  for (const [index, { slots }] of nodes.entries())
    for (const [first, last] of slots ?? []) owners.fill(index, first, last + 1);
  return owners;
}

const epochOf = (seen: ServerSighting | undefined): number => seen?.epoch ?? 0;

/**
 * Returns for each slot the running master with the highest epoch that any view gives it to. If a master's
 * own view is there, only that counts for its slots.
 */
function runningOwners(views: readonly ClusterView[]): readonly (ServerSighting | undefined)[] {
  const all = views.flatMap(({ nodes }) => nodes);
  const failed = new Set(all.flatMap(({ id, state }) => (state === 'fail' ? id : [])));
  const asked = new Set(views.map(({ own }) => own.id));
  const claims = all
    .filter(({ id, state, isOwn }) => state === 'ok' && !failed.has(id ?? '') && (isOwn || !asked.has(id)))
    .toSorted((a, b) => epochOf(a) - epochOf(b));
  return Array.from(slotOwnersIn(claims), (index) => claims[index]);
}

/**
 * Guesses stale imports from a single view: a failed master has no replica and only slots that this node
 * imports, and a master with a higher epoch has the slots next to them.
 */
function guessedImports({ own, nodes }: ClusterView, owners: Int32Array): readonly StaleSlot[] {
  const imported = new Set(own.importing.map(({ slot }) => slot));
  return nodes.flatMap(({ id, state, slots, epoch }): readonly StaleSlot[] => {
    if (state !== 'fail' || !slots) return [];
    const left = slotsIn(slots);
    const isFollowed = nodes.some(
      ({ master, state }) => state === 'ok' && master && 'id' in master && master.id === id,
    );
    const heir = slots
      .flatMap(([first, last]) => [first - 1, last + 1])
      .map((slot) => nodes[owners[slot] ?? NO_OWNER])
      .find((one) => one !== own && one?.state === 'ok' && epochOf(one) > (epoch ?? 0));
    if (!heir || isFollowed || !left.every((slot) => imported.has(slot))) return [];
    return left.map((slot) => ({ kind: 'likelyStaleImport', slot, heir }));
  });
}

function staleKindOf(
  { own }: ClusterView,
  slot: number,
  owner: ServerSighting | undefined,
  heir: ServerSighting,
): Symptom['kind'] | null {
  const isUnserved = !owner || owner.state === 'fail';
  // The view may be from before a failover.
  if (heir.role !== 'master') return isUnserved ? 'disagreement' : null;
  if (!isUnserved || !own.slots?.length) return 'disagreement';
  return own.importing.some((open) => open.slot === slot) ? 'staleImport' : 'staleView';
}

/**
 * Returns the kind of symptom for a view that has no line for a slot's owner: the node has forgotten that
 * master, or the output was cut off. A view with only its own line, as from grep, gives none.
 */
function kindWithoutLine({ own, nodes }: ClusterView, isDown: boolean): readonly Symptom['kind'][] {
  if (nodes.length === 1 || !own.slots?.length) return [];
  return [isDown ? 'forgottenMaster' : 'unlistedMaster'];
}

export function findStaleViews(found: readonly ScanItem[]): readonly StaleView[] {
  const views = clusterViewsIn(found);
  if (views.length === 0) return [];
  const running = runningOwners(views);
  const isDown = views.some(({ infos }) =>
    infos.some(({ fields }) => fields.get('cluster_state') === 'fail'),
  );
  const tables = views.map(({ nodes }) => slotOwnersIn(nodes));
  // A node that does not import the slot would have learned of a failover.
  const isConfirmed = ({ slot }: StaleSlot): boolean =>
    views.some(
      ({ own, nodes }, i) =>
        nodes[tables[i]?.[slot] ?? NO_OWNER]?.state === 'fail' &&
        own.importing.every((open) => open.slot !== slot),
    );
  return views.flatMap((view, i) => {
    const owners = tables[i] ?? slotOwnersIn([]);
    const listed = new Map(view.nodes.map((seen) => [seen.id, seen]));
    const slots = running.flatMap((latest, slot): readonly StaleSlot[] => {
      const owner = view.nodes[owners[slot] ?? NO_OWNER];
      const heir = latest && listed.get(latest.id);
      if (latest && !heir && !owner) return kindWithoutLine(view, isDown).map((kind) => ({ kind, slot }));
      // A damaged line proves nothing.
      if (!heir?.slots || heir === owner || epochOf(owner) > epochOf(latest)) return [];
      const kind = staleKindOf(view, slot, owner, heir);
      return kind ? [{ kind, slot, heir }] : [];
    });
    const guessed = guessedImports(view, owners).filter((one) => !running[one.slot] && !isConfirmed(one));
    return slots.length + guessed.length > 0 ? [{ view, slots: [...slots, ...guessed] }] : [];
  });
}

/**
 * Whether some node missed a slot's new owner because it imports that slot. Only that node's view shows this,
 * so a later view from another node does not replace it.
 */
export const hasStaleImport = (found: readonly ScanItem[]): boolean =>
  findStaleViews(found).some(({ slots }) => slots.some(({ kind }) => kind === 'staleImport'));

/**
 * Corrects the stale views to what they would be after the repair, so that the order of the views does not
 * decide who owns a slot.
 */
export function withRepairedViews(
  found: readonly ScanItem[],
  stale: readonly StaleView[],
): readonly ScanItem[] {
  const repaired = new Map<ServerSighting, ServerSighting>();
  for (const { view, slots } of stale) {
    const owners = slotOwnersIn(view.nodes);
    const moved = slots.flatMap(({ kind, slot, heir }) =>
      heir && kind !== 'disagreement' ? { slot, heir } : [],
    );
    const closed = new Set(moved.map(({ slot }) => slot));
    for (const { slot, heir } of moved) owners[slot] = view.nodes.indexOf(heir);
    for (const [index, seen] of moved.length > 0 ? view.nodes.entries() : []) {
      const importing = seen.importing.filter(({ slot }) => !closed.has(slot));
      repaired.set(seen, { ...seen, slots: seen.slots && rangesOwnedBy(index, owners), importing });
    }
  }
  return found.map((one) =>
    one.type === 'server' ? { ...one, seen: repaired.get(one.seen) ?? one.seen } : one,
  );
}

/**
 * Returns the symptoms for stale views, or for `Nodes don't agree` in a cluster check. The `sign` lists each
 * slot that must be closed, or else the first range that differs.
 */
export function disagreementSymptoms(
  stale: readonly StaleView[],
  servers: readonly Server[],
  lines: readonly PastedLine[],
): readonly Symptom[] {
  const ofViews = stale.flatMap(({ view: { own }, slots }) =>
    [...new Set(slots.map(({ kind }) => kind))].map((kind): Symptom => {
      const all = slots.flatMap((one) => (one.kind === kind ? one.slot : []));
      const [first = 0] = all;
      const last = all.findLast((slot, i) => slot === first + i);
      const sign = kind.endsWith('Import') ? all.join(', ') : [...new Set([first, last])].join('–');
      return { kind, line: own.line, sign, name: servers.find(({ id }) => id === own.id)?.name ?? '' };
    }),
  );
  const line = lines.find(({ text }) => text.startsWith("[ERR] Nodes don't agree"))?.number;
  if (line === undefined || ofViews.length > 0) return ofViews;
  const name = servers.find(({ importing }) => importing.length > 0)?.name ?? '';
  return [{ kind: 'disagreement', line, sign: '', name }];
}
