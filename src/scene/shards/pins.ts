// How a key finds its server: its name above the bar, the part that is hashed, its slot and the owner. Pure.
import { isTrafficName } from '../../engine/names';
import { hashedPart, keySlot } from '../../engine/server/keyspace/slot';
import { quotable } from '../../runs/rediscli/printable';
import type { Box } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import type { TextShape } from '../diagram/shapes';
import { cutTo, keyText } from '../key/text';
import { chipWidth } from './keys';
import { note } from './notes';
import type { PinShape, ShardsRequest } from './shapes';
import { segmentAt, shardAt, slotX } from './slots';

/** What a person types, or else the keys of their last command and the followed key. As bytes. */
export function pinnedKeys({ input: { draftKeys = [], key }, exchange }: ShardsRequest): readonly string[] {
  const asked = exchange && !isTrafficName(exchange.client) ? (exchange.keys ?? []) : [];
  const followed = key?.name === undefined || asked.length > 1 ? [] : [key.name];
  return [...new Set(draftKeys.length > 0 ? draftKeys : [...asked, ...followed])];
}

function partsOf(key: string): PinShape['parts'] {
  const [from, to] = hashedPart(key);
  if (from === 0) return ['', keyText(key), ''];
  const part = (start: number, end?: number): string => cutTo(quotable(key.slice(start, end)), 14);
  return [part(0, from), part(from, to), part(to)];
}

/** The keys of one slot stand together, before its words. */
interface Group {
  readonly slot: number;
  readonly names: readonly PinShape['parts'][];
  readonly wordings: readonly string[];
}

function groupsOf(keys: readonly string[], { input: { texts, ring, data } }: ShardsRequest): Group[] {
  const open = keys.length > 0 ? [] : (data?.placement?.open.slice(0, 2) ?? []);
  const slots = new Set([...keys.map(keySlot), ...open.map(({ slot }) => slot)]);
  return [...slots]
    .toSorted((a, b) => a - b)
    .map((slot) => {
      const names = keys.filter((key) => keySlot(key) === slot).map(partsOf);
      const owner = segmentAt(ring, slot)?.owner ?? null;
      const hashed = names[0]?.[1];
      const wordings =
        hashed === undefined ? [texts.slot(slot)] : texts.shards.pin(hashed, slot, owner && shownName(owner));
      return { slot, names, wordings };
    });
}

/** The left edges of things in a line, each as near to where it wants to be as the others allow. */
function spread(things: readonly { left: number; width: number }[], line: Box): number[] {
  let [free, rest] = [line.left, things.reduce((sum, { width }) => sum + width, 0)];
  return things.map(({ left, width }) => {
    const placed = Math.min(Math.max(left, free), line.right - rest);
    [free, rest] = [placed + width, rest - width];
    return placed;
  });
}

/** With the longest words for which all groups have room. */
function fitted(groups: readonly Group[], line: Box, request: ShardsRequest) {
  const { type, measure } = request;
  const gap = type.facts * 0.4;
  return (groups.length > 1 ? [1, 2, 3, 4] : [0, 1, 2, 3, 4])
    .map((level) =>
      groups.map((group) => {
        const text = group.wordings[group.names.length > 0 ? level : 0] ?? '';
        const chips = group.names.reduce((sum, parts) => sum + chipWidth(parts.join(''), request) + gap, 0);
        return { ...group, text, gap, chips, width: chips + measure(text, 'plain', type.facts) + gap };
      }),
    )
    .find((all) => all.reduce((sum, { width }) => sum + width, 0) <= line.right - line.left);
}

/** A key whose name has no room is only marked on the bar. */
export function pinShapes(
  keys: readonly string[],
  bar: Box,
  request: ShardsRequest,
): { pins: PinShape[]; texts: TextShape[] } {
  const { input, layout, type } = request;
  const markAt = (slot: number): PinShape => ({
    slot,
    shard: shardAt(input.ring, slot),
    parts: ['', '', ''],
    box: null,
    x: slotX(bar, slot + 0.5),
  });
  const line = layout.pins;
  const groups = line && fitted(groupsOf(keys, request), line, request);
  if (!line || !groups) {
    const last = keys.at(-1);
    if (last === undefined) return { pins: [], texts: [] };
    const { pins, texts } = pinShapes(keys.slice(0, -1), bar, request);
    return { pins: [...pins, markAt(keySlot(last))], texts };
  }
  const y = (line.top + line.bottom) / 2;
  if (groups.length === 0)
    return {
      pins: [],
      texts: [note('bar', input.texts.shards.bar, { x: bar.left + 2, y: bar.top - type.facts }, type)],
    };
  // Near the right end, the words stand before the names, so that these stay above their slot.
  const wanted = groups.map((group) => {
    const left = markAt(group.slot).x - (group.chips || group.width) / 2 + group.gap / 2;
    const before = group.chips > 0 && left + group.width > line.right ? group.width - group.chips : 0;
    return { ...group, before, left: left - before };
  });
  const lefts = spread(wanted, line);
  const placed = wanted.map(({ slot, names, text, before, gap }, at) => {
    const start = lefts[at] ?? 0;
    let left = start + before;
    const pins = names.map((parts) => {
      const box = { ...line, left, right: left + chipWidth(parts.join(''), request) };
      left = box.right + gap;
      return { ...markAt(slot), parts, box };
    });
    const words = note(`pin ${at}`, text, { x: before > 0 ? start + before - gap : left, y }, type);
    return {
      pins: pins.length > 0 ? pins : [markAt(slot)],
      text: { ...words, tone: 'ink', anchor: before > 0 ? 'end' : 'start' } as const,
    };
  });
  return { pins: placed.flatMap(({ pins }) => pins), texts: placed.map(({ text }) => text) };
}
