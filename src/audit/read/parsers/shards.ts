// Parses the replies to CLUSTER SHARDS and CLUSTER SLOTS: ranges of slots, each with its servers.
// Boundary: it works on the words of a reply, which words.ts makes.
import { afterGaps, readPairs } from '../text/pairs';
import { withoutRepeats } from '../cluster/ranges';
import { isRecordName, isRelevantParameter } from './replyNames';
import { isHost, isId, sighting, toCount, toPort, toRange } from '../sighting';
import type { Scanned, Sighting, Taken } from '../sighting';
import type { Range, Server } from '../topology';
import type { Word } from '../text/words';

const ofNode: ReadonlySet<string> = new Set(
  'id port tls-port ip endpoint hostname role replication-offset health availability-zone'.split(' '),
);
const isNodeName = (word: string): boolean => ofNode.has(word);

/**
 * Parses one shard of CLUSTER SHARDS at the word `at`, or returns null. If the text begins in the middle of a
 * shard, its slots are unknown.
 */
export function readShard(words: readonly Word[], at: number): Taken | null {
  const hasSlots = words[at]?.text === 'slots';
  const numbers = hasSlots ? numbersFrom(words, at + 1) : { next: at, values: [] };
  const title = afterGaps(words, numbers.next);
  if (hasSlots && words[title]?.text !== 'nodes') return null;
  const line = words[at]?.line ?? 0;
  const { next, nodes } = nodesFrom(words, hasSlots ? title + 1 : at);
  if (!hasSlots && nodes.length === 0) return null;
  const ranges = rangesOf(numbers.values);
  const masters = nodes.filter(({ role }) => role === 'master');
  // A replaced master stays online until it is marked as failed. Its successor's offset is at least as high.
  const online = masters.filter(({ state }) => state === 'ok');
  const owner = online.toSorted((a, b) => (b.offset ?? 0) - (a.offset ?? 0))[0] ?? masters[0];
  const found: Scanned[] = nodes.map((node) => {
    const master = node.role === 'replica' && owner?.id ? { id: owner.id } : null;
    const slots = hasSlots ? (node === owner ? (ranges ?? []) : []) : null;
    // A replica with offset 0 is reported as loading, even if its master has never written anything.
    const link = owner?.offset === 0 && owner.state === 'ok' ? null : node.link;
    const mayBeLoading = link !== node.link && master !== null;
    const seen = { ...node, master, slots, link, ...(mayBeLoading && { mayBeLoading }) };
    return { type: 'server', seen: online.length > 1 ? { ...seen, isOwnerGuessed: true } : seen };
  });
  if (!ranges) found.push({ type: 'unread', line, why: 'slots' });
  return { next, found: [{ type: 'source', source: 'CLUSTER SHARDS' }, { type: 'cluster' }, ...found] };
}

function numbersFrom(words: readonly Word[], at: number): { next: number; values: readonly string[] } {
  const values: string[] = [];
  let next = afterGaps(words, at);
  for (let word = words[next]; word && toCount(word.text) !== null; word = words[next]) {
    values.push(word.text);
    next = afterGaps(words, next + 1);
  }
  return { next, values };
}

/** Converts a flat list of first and last slots to ranges. Returns null if a pair is not a valid range. */
function rangesOf(numbers: readonly string[]): readonly Range[] | null {
  const firsts = numbers.filter((_, i) => i % 2 === 0);
  const ranges = firsts
    .map((first, i) => toRange(first, numbers[2 * i + 1]))
    .filter((range) => range !== null);
  return ranges.length === firsts.length ? withoutRepeats(ranges) : null;
}

function nodesFrom(words: readonly Word[], at: number): { next: number; nodes: readonly Sighting[] } {
  const nodes: Sighting[] = [];
  let next = at;
  for (let start = afterGaps(words, at); words[start]?.text === 'id'; start = afterGaps(words, next)) {
    const { fields, line, next: end } = readPairs(words, start, isNodeName);
    next = end;
    // Valkey 9 ends a shard with the id of the shard.
    if (fields.size < 2) break;
    nodes.push(nodeOf(line, fields));
  }
  return { next, nodes };
}

function nodeOf(line: number, fields: ReadonlyMap<string, string>): Sighting {
  const id = fields.get('id') ?? '';
  const health = fields.get('health');
  // A node that is flagged `noaddr` has an empty ip and no port, and its health is `online`, or on Valkey `fail`.
  const isNowhere =
    !fields.get('ip') && health !== undefined && !fields.has('port') && !fields.has('tls-port');
  const state: Server['state'] =
    health === 'fail' || health === 'failed' ? 'fail' : isNowhere ? 'noaddr' : 'ok';
  const endpoint = fields.get('endpoint') ?? '';
  return sighting(line, {
    id: isId(id) ? id : null,
    host: fields.get('ip') || (isHost(endpoint) ? endpoint : ''),
    port: toPort(fields.get('port')) || (toPort(fields.get('tls-port')) ?? 0),
    hostname: fields.get('hostname') || null,
    role: /^(?:master|primary)$/.test(fields.get('role') ?? '') ? 'master' : 'replica',
    offset: toCount(fields.get('replication-offset')),
    state,
    ...(isNowhere && { hasNoAddress: true }),
    link: health === 'loading' ? 'down' : null,
    zone: fields.get('availability-zone') || null,
  });
}

/**
 * Parses a CLUSTER SLOTS reply at the word `at`, or returns null. The reply has an entry for each range, so
 * the entries of one master are merged.
 */
export function readSlots(words: readonly Word[], at: number): Taken | null {
  const servers = new Map<string, { readonly seen: Sighting; readonly slots: Range[] }>();
  let next = at;
  for (let entry = slotsEntry(words, at); entry; entry = slotsEntry(words, afterValues(words, next))) {
    const { range, master, replicas } = entry;
    // A second entry for slot 0 begins another copy of the reply.
    if (range[0] === 0 && [...servers.values()].some(({ slots }) => slots.some(([first]) => first === 0)))
      break;
    const reference = master.id ? { id: master.id } : { host: master.host, port: master.port };
    for (const seen of [master, ...replicas]) {
      const role =
        seen === master ? { role: 'master' as const } : { role: 'replica' as const, master: reference };
      const key = seen.id ?? `${seen.host} ${seen.port}`;
      const known = servers.get(key) ?? { seen: { ...seen, ...role }, slots: [] };
      if (seen === master) known.slots.push(range);
      servers.set(key, known);
    }
    next = entry.next;
  }
  if (servers.size === 0) return null;
  const found = [...servers.values()].map(({ seen, slots }): Scanned => {
    return { type: 'server', seen: { ...seen, slots: slots.toSorted(([one], [other]) => one - other) } };
  });
  return { next, found: [{ type: 'source', source: 'CLUSTER SLOTS' }, { type: 'cluster' }, ...found] };
}

/**
 * Parses one entry of CLUSTER SLOTS: `first last (host port id [name value…])…`. Redis 3 has no id, and a
 * host may be nil.
 */
function slotsEntry(words: readonly Word[], at: number) {
  const second = afterGaps(words, at + 1);
  const range = toRange(words[at]?.text, words[second]?.text);
  const nodes: Sighting[] = [];
  let next = second + 1;
  for (let node = range && slotsNode(words, next); node; node = slotsNode(words, next)) {
    nodes.push(node.seen);
    next = node.next;
  }
  const [master, ...replicas] = nodes;
  return range && master ? { range, master, replicas, next } : null;
}

function slotsNode(words: readonly Word[], at: number): { seen: Sighting; next: number } | null {
  const start = afterValues(words, at);
  const first = words[start];
  const second = words[afterGaps(words, start + 1)];
  // Without a host the port comes first. A range would be followed by another number.
  const hasHost = toCount(first?.text) === null;
  const port = toPort(hasHost ? second?.text : first?.text);
  const host = hasHost ? (first?.text ?? '') : '';
  // The name of another reply may follow: slots 0, cluster-port 0.
  const isPlace = hasHost ? isHost(host) || host === '?' : isId(second?.text ?? '');
  const isNowhere = first?.text === '0' && isPlace; // flagged `noaddr`
  if (!first || (!port && !isNowhere) || !isPlace || isRecordName(host) || isRelevantParameter(host))
    return null;
  let next = hasHost ? afterGaps(words, start + 1) + 1 : start + 1;
  const idAt = afterGaps(words, next);
  const id = isId(words[idAt]?.text ?? '') ? (words[idAt]?.text ?? null) : null;
  if (id !== null) next = idAt + 1;
  const about = readPairs(words, next, (word) => /^(?:hostname|ip|availability-zone)$/.test(word));
  const ip = about.fields.get('ip') ?? (host === '?' ? '' : host);
  const hostname = about.fields.get('hostname') || null;
  const zone = about.fields.get('availability-zone') || null;
  const state = isNowhere ? 'noaddr' : 'ok';
  return {
    seen: sighting(first.line, { id, host: ip, port: port ?? 0, hostname, zone, state }),
    next: about.next,
  };
}

/** Returns the index of the next word that is not empty. Empty lists and nil hosts are empty words here. */
function afterValues(words: readonly Word[], at: number): number {
  let next = at;
  while (words[next]?.text === '') next++;
  return next;
}
