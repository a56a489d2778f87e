// A stream and its entries. They stand in nodes as in Redis, because approximate trimming removes whole nodes.
// Source: SPEC K60, K61; streamAppendItem, streamTrim, streamDeleteItem. Boundary: streamGroups.ts changes the consumer groups.
import { writeListpack } from '../payload/listpack';
import { EMPTY, countBefore, itemAt, itemsOf, splice } from './sequence';
import type { Sequence } from './sequence';
import { MAX_ID, MIN_ID, msOf, seqOf } from './streamId';
import type { StreamId } from './streamId';

export interface StreamEntry {
  readonly id: StreamId;
  /** The entry's names and values in turn: field, value, field, value … */
  readonly fields: readonly string[];
  /** Whether the entry is deleted. It keeps its room until its whole node goes. */
  readonly deleted?: true;
}

export interface StreamNode {
  /** The id that the ids of the node's entries are written relative to. */
  readonly id: StreamId;
  /** The names of the fields that the node's entries are written relative to. */
  readonly names: readonly string[];
  readonly entries: readonly StreamEntry[];
  /** How many of the node's entries are not deleted. */
  readonly live: number;
  /** The bytes that the node's entries take in the listpack. */
  readonly bytes: number;
}

/**
 * An item of a list that is sorted by `key`: the name of a group or consumer, or the id of a pending entry.
 */
export interface KeyedItem {
  readonly key: string;
}

/** An entry that was delivered and is not yet acknowledged. */
export interface PendingEntry extends KeyedItem {
  readonly consumer: string;
  readonly deliveredAt: number;
  readonly deliveries: number;
}

interface Consumer extends KeyedItem {
  readonly seenAt: number;
  /** K69. When the consumer last got an entry, in milliseconds since 1970, or -1 if never. */
  readonly activeAt: number;
  readonly pending: Sequence<PendingEntry>;
}

export interface ConsumerGroup extends KeyedItem {
  readonly lastId: StreamId;
  /** How many of the stream's entries the group has read, or null if that is not known. */
  readonly entriesRead: number | null;
  /** The entries that were delivered to any consumer of the group, and are not yet acknowledged. */
  readonly pending: Sequence<PendingEntry>;
  readonly consumers: Sequence<Consumer>;
}

export interface Stream {
  readonly immutable: true;
  readonly type: 'stream';
  readonly encoding: 'stream';
  readonly nodes: Sequence<StreamNode>;
  readonly length: number;
  /** The bytes that the entries of all nodes take in their listpacks. */
  readonly bytes: number;
  readonly lastId: StreamId;
  readonly maxDeletedId: StreamId;
  readonly entriesAdded: number;
  readonly groups: Sequence<ConsumerGroup>;
}

export const EMPTY_STREAM: Stream = {
  immutable: true,
  type: 'stream',
  encoding: 'stream',
  nodes: EMPTY,
  length: 0,
  bytes: 0,
  lastId: MIN_ID,
  maxDeletedId: MIN_ID,
  entriesAdded: 0,
  groups: EMPTY,
};

export const DELETED = 1;
export const SAME_FIELDS = 2;
const LISTPACK = 7; // header and end

/** K67. What a node's listpack begins with. */
export const headElements = ({ live, entries, names }: StreamNode): string[] => [
  ...[live, entries.length - live, names.length].map(String),
  ...names,
  '0',
];

/** K67. An entry as elements of its node's listpack. */
export function entryElements(node: Pick<StreamNode, 'id' | 'names'>, entry: StreamEntry): string[] {
  const { id, fields, deleted } = entry;
  const isSame =
    fields.length === 2 * node.names.length && node.names.every((name, i) => name === fields[2 * i]);
  const elements = [
    String((deleted ? DELETED : 0) + (isSame ? SAME_FIELDS : 0)),
    String(BigInt.asIntN(64, msOf(id) - msOf(node.id))),
    String(BigInt.asIntN(64, seqOf(id) - seqOf(node.id))),
    ...(isSame ? fields.filter((_, i) => i % 2 === 1) : [String(fields.length / 2), ...fields]),
  ];
  return [...elements, String(elements.length)];
}

export const entryBytes = (node: Pick<StreamNode, 'id' | 'names'>, entry: StreamEntry): number =>
  writeListpack(entryElements(node, entry)).length - LISTPACK;

/** The limits of a stream's node: `stream-node-max-entries` and `stream-node-max-bytes`; 0 = no limit. */
export interface NodeLimits {
  readonly entries: number;
  readonly bytes: number;
}

function hasRoom(node: StreamNode, { fields }: StreamEntry, limits: NodeLimits): boolean {
  if (limits.entries > 0 && node.entries.length >= limits.entries) return false;
  const held = writeListpack(headElements(node)).length + node.bytes;
  return limits.bytes === 0 || fields.reduce((sum, { length }) => sum + length, held) < limits.bytes;
}

/** Replaces the node at that index, or adds one at the end. Null removes it. */
export function withNode(stream: Stream, index: number, node: StreamNode | null): Stream {
  const old = index < stream.nodes.length ? itemAt(stream.nodes, index) : undefined;
  return {
    ...stream,
    nodes: splice(stream.nodes, index, old ? 1 : 0, node ? [node] : []),
    length: stream.length - (old?.live ?? 0) + (node?.live ?? 0),
    bytes: stream.bytes - (old?.bytes ?? 0) + (node?.bytes ?? 0),
  };
}

/** Returns the stream with one more entry, whose id must be greater than the last one. */
export function append(stream: Stream, entry: StreamEntry, limits: NodeLimits): Stream {
  const { last, length } = stream.nodes;
  const node: StreamNode =
    last && hasRoom(last, entry, limits)
      ? last
      : { id: entry.id, names: entry.fields.filter((_, i) => i % 2 === 0), entries: [], live: 0, bytes: 0 };
  const grown = withNode(stream, node === last ? length - 1 : length, {
    ...node,
    entries: [...node.entries, entry],
    live: node.live + 1,
    bytes: node.bytes + entryBytes(node, entry),
  });
  return { ...grown, lastId: entry.id, entriesAdded: stream.entriesAdded + 1 };
}

/** The index of the node that would hold this id. */
const nodeFor = ({ nodes }: Stream, id: StreamId): number =>
  Math.max(0, countBefore(nodes, (node) => node.id <= id) - 1);

/** A range of ids, including both ends. */
export interface IdRange {
  readonly from: StreamId;
  readonly to: StreamId;
}

export const EVERY_ID: IdRange = { from: MIN_ID, to: MAX_ID };

export function entriesBetween(
  stream: Stream,
  { from, to }: IdRange,
  most = Infinity,
  backwards = false,
): StreamEntry[] {
  const found: StreamEntry[] = [];
  const first = nodeFor(stream, from);
  const last = nodeFor(stream, to);
  for (let i = 0; i <= last - first; i++) {
    const entries = itemAt(stream.nodes, backwards ? last - i : first + i)?.entries ?? [];
    for (const entry of backwards ? entries.toReversed() : entries) {
      if (found.length >= most) return found;
      if (!entry.deleted && entry.id >= from && entry.id <= to) found.push(entry);
    }
  }
  return found;
}

export const entryOf = (stream: Stream, id: StreamId): StreamEntry | undefined =>
  entriesBetween(stream, { from: id, to: id }, 1)[0];
export const firstEntry = (stream: Stream): StreamEntry | undefined => entriesBetween(stream, EVERY_ID, 1)[0];
export const lastEntry = (stream: Stream): StreamEntry | undefined =>
  entriesBetween(stream, EVERY_ID, 1, true)[0];
export const firstIdOf = (stream: Stream): StreamId => firstEntry(stream)?.id ?? MIN_ID;

function without(node: StreamNode, gone: readonly StreamEntry[]): StreamNode {
  const marked = new Set(gone);
  const entries = node.entries.map((entry): StreamEntry =>
    marked.has(entry) ? { ...entry, deleted: true } : entry,
  );
  return { ...node, entries, live: node.live - gone.length };
}

export function deleteEntry(stream: Stream, id: StreamId): Stream {
  const index = nodeFor(stream, id);
  const node = itemAt(stream.nodes, index);
  const entry = entryOf(stream, id);
  if (node === undefined || entry === undefined) return stream;
  const rest = withNode(stream, index, node.live === 1 ? null : without(node, [entry]));
  return id > stream.maxDeletedId ? { ...rest, maxDeletedId: id } : rest;
}

export interface TrimOptions {
  /** What to keep: that many entries (MAXLEN), or the entries from that id on (MINID). */
  readonly keep: number | StreamId;
  readonly isApproximate: boolean;
  /** The most entries to remove; 0 = no limit. */
  readonly limit: number;
}

/** K61. Returns the stream trimmed by MAXLEN or MINID. */
export function trim(stream: Stream, { keep, isApproximate, limit }: TrimOptions): Stream {
  let rest = stream;
  for (let node = itemAt(rest.nodes, 0); node !== undefined; node = itemAt(rest.nodes, 0)) {
    const isByLength = typeof keep === 'number';
    if (isByLength && rest.length <= keep) break;
    if (limit > 0 && stream.length - rest.length + node.live > limit) break;
    if (isByLength ? rest.length - node.live >= keep : (node.entries.at(-1)?.id ?? MIN_ID) < keep) {
      rest = withNode(rest, 0, null);
      continue;
    }
    if (isApproximate) break;
    const live = node.entries.filter(({ deleted }) => !deleted);
    const gone = isByLength ? live.slice(0, rest.length - keep) : live.filter(({ id }) => id < keep);
    return withNode(rest, 0, without(node, gone));
  }
  return rest;
}

/** How many nodes a radix tree of the nodes' ids has. Source: rax.c. */
export const radixNodes = ({ nodes }: Stream): number =>
  nodes.length === 0
    ? 1
    : nodesBelow(
        itemsOf(nodes).map(({ id }) => id),
        0,
      );

function nodesBelow(ids: readonly StreamId[], depth: number): number {
  if (depth === MIN_ID.length) return 1;
  const [first = '', last = ''] = [ids[0], ids.at(-1)];
  let shared = depth;
  while (shared < first.length && first.slice(shared, shared + 2) === last.slice(shared, shared + 2))
    shared += 2;
  if (shared > depth) return 1 + nodesBelow(ids, shared);
  let count = 1;
  let from = 0;
  for (let to = 1; to <= ids.length; to++) {
    if (ids[to]?.slice(depth, depth + 2) === ids[from]?.slice(depth, depth + 2)) continue;
    count += nodesBelow(ids.slice(from, to), depth + 2);
    from = to;
  }
  return count;
}
