// Divides the slots into segments to draw, each with its owner and with the service that a client gets there.
// Source: the blockers of the survey's ring. Boundary: pure.
import { slotAngle } from './geometry.ts';
import { bandHue } from './hues.ts';
import { slotsName } from '../../story/state/selectionNames.ts';
import { isPromoted, isServer } from '../../story/state/servers.ts';
import type { NodeView, Segment, StageInput } from './input.ts';
import { countSlots } from '../../runs/slotRanges.ts';

type Service = SegmentShape['service'];

const isHealthy = (node: NodeView | undefined): boolean => node?.process === 'up' && node.state !== 'failed';

/**
 * Returns the service that a client gets on a segment. A segment may be unserved without a blocker, in a ring
 * that shows one process's belief.
 */
function serviceOf({ served, blocker, readBlocker }: Segment, owner: NodeView | undefined): Service {
  if (served) return readBlocker ? 'writeOnly' : 'served';
  if (blocker?.cause === 'overloaded') return 'slow';
  if (blocker && !readBlocker) return 'readOnly';
  return isHealthy(owner) && (!blocker || blocker.cause === 'clusterDown') ? 'down' : 'unserved';
}

interface CachedSegments extends Pick<StageInput, 'texts'> {
  /** The other inputs that the shapes depend on, as JSON. */
  readonly cacheKey: string;
  readonly shapes: readonly SegmentShape[];
}

/**
 * Caches the shapes of each ring. Scattered slots make ten thousand segments, and the ring changes far less
 * often than the rest of the scene.
 */
const segmentCache = new WeakMap<StageInput['ring'], CachedSegments>();

/** Returns the running nodes that have not yet heard of a promoted master which is already serving. */
function nodesUnawareOfPromotion(nodes: readonly NodeView[]): ReadonlySet<string> {
  const unaware = nodes.filter(
    ({ process, cutOff, relations }) => process === 'up' && !cutOff && !relations.agrees,
  );
  const isServing = (node: NodeView): boolean =>
    isServer(node) && node.clusterState === 'ok' && isPromoted(node, nodes);
  return new Set(unaware.length > 0 && nodes.some(isServing) ? unaware.map(({ name }) => name) : []);
}

/**
 * Returns the shapes of the slot segments, cached for each ring. With `isBand`, shards alternate between two
 * colours.
 */
export function segmentShapes(input: StageInput, isBand: boolean): readonly SegmentShape[] {
  const { ring, nodes, selection, texts, data, playing } = input;
  const hot = playing ? null : data?.hot;
  const hotKeyNotes = hot
    ? [{ slot: hot.slot, text: texts.data.hotKey(hot.key, hot.slot, Math.round(hot.share * 100)) }]
    : [];
  const unaware = nodesUnawareOfPromotion(nodes);
  const cacheKey = JSON.stringify([
    isBand,
    selection,
    hotKeyNotes,
    [...unaware],
    nodes.filter(isHealthy).map(({ name }) => name),
  ]);
  const cached = segmentCache.get(ring);
  if (cached?.cacheKey === cacheKey && cached.texts === texts) return cached.shapes;
  const shapes = buildSegmentShapes(input, hotKeyNotes, unaware, isBand);
  segmentCache.set(ring, { cacheKey, texts, shapes });
  return shapes;
}

/** Builds the shapes, and merges neighbouring segments that have the same owner and service. */
function buildSegmentShapes(
  { ring, nodes, selection, texts }: StageInput,
  hotKeyNotes: readonly { readonly slot: number; readonly text: string }[],
  unaware: ReadonlySet<string>,
  isBand: boolean,
): SegmentShape[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const pieces: { segment: Segment; service: Service; last: number }[] = [];
  for (const segment of ring) {
    const previous = pieces.at(-1);
    const service = serviceOf(segment, byName.get(segment.owner ?? ''));
    const continuesPrevious =
      previous?.segment.owner === segment.owner &&
      previous.service === service &&
      previous.last + 1 === segment.first;
    if (continuesPrevious) previous.last = segment.last;
    else pieces.push({ segment, service, last: segment.last });
  }
  return pieces.map(({ segment: { first, owner, shard, served }, service, last }) => {
    const name = slotsName(first, last);
    const partly = service === 'readOnly' || service === 'writeOnly' ? [texts.partly[service]] : [];
    const notesInRange = hotKeyNotes.flatMap(({ slot, text }) => (first <= slot && slot <= last ? text : []));
    return {
      key: `${first}`,
      name,
      shard: owner === null ? -1 : isBand ? bandHue(shard) : shard,
      service,
      resumes: service === 'down' && unaware.has(owner ?? ''),
      from: slotAngle(first),
      to: slotAngle(last + 1),
      spoken: [
        texts.segment([first, last], owner, served || partly.length > 0),
        ...partly,
        ...notesInRange,
      ].join(', '),
      selected: selection === name,
    };
  });
}

/**
 * Returns a shape for each slot range that a living source node is migrating atomically, with its progress.
 */
export function migrationShapes({ nodes }: StageInput, isBand: boolean): MigrationShape[] {
  const servers = nodes.filter(isServer);
  return servers.flatMap(({ name, process, migrations = [] }) =>
    migrations.flatMap(({ end, peer, slots, share }) => {
      const target = servers.find((node) => node.name === peer);
      if (end !== 'source' || process === 'dead' || !target) return [];
      let slotsToMark = share * countSlots(slots);
      return slots.map(([first, last]) => {
        const sent = Math.min(slotsToMark, last - first + 1);
        slotsToMark -= sent;
        const shard = isBand ? bandHue(target.shard) : target.shard;
        const from = slotAngle(first);
        const to = slotAngle(last + 1);
        const copied = slotAngle(first + sent);
        return { key: `${name} ${first}`, shard, from, to, copied };
      });
    }),
  );
}

export interface SegmentShape {
  readonly key: string;
  /** The segment's name, as the stage input's `selection` has it when this segment is selected. */
  readonly name: string;
  /** The owner's shard, or -1 if the slots have no owner. */
  readonly shard: number;
  /**
   * What a client gets on these slots. `slow`: replies, but too late. `down`: errors although the owner is
   * healthy, because the whole cluster is down.
   */
  readonly service: 'served' | 'slow' | 'readOnly' | 'writeOnly' | 'down' | 'unserved';
  /** Whether the segment is down only until its owner hears of a promotion. */
  readonly resumes: boolean;
  readonly from: number;
  readonly to: number;
  readonly spoken: string;
  readonly selected: boolean;
}

/**
 * A range of slots that migrates atomically, drawn in the colour of its target. The part up to the angle
 * `copied` has been sent.
 */
export interface MigrationShape extends Pick<SegmentShape, 'key' | 'shard' | 'from' | 'to'> {
  readonly copied: number;
}
