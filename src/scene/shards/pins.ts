// Computes the pins above the slot bar, which show how a key finds its server: its name, the part that is
// hashed, its slot and the slot's owner. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { hashedRange, keySlot } from '../../engine/server/keyspace/slot.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { quotable } from '../../runs/rediscli/printable.ts';
import type { Box } from '../diagram/geometry.ts';
import { displayName } from '../diagram/abbreviations.ts';
import type { TextShape } from '../diagram/shapes.ts';
import { truncateWithEllipsis, keyText } from '../../story/commands/text.ts';
import { quietText } from '../diagram/textBounds.ts';
import { keyChipWidth } from './cardSize.ts';
import type { PinShape, ShardsSceneRequest } from './shapes.ts';
import { segmentAt, shardAt, slotX } from './slots.ts';

/**
 * Returns the keys to pin, as bytes: those being typed, or else the keys of the person's last command and the
 * followed keys, or else a hot key.
 */
export function pinnedKeys({ input, layout, exchange }: ShardsSceneRequest): readonly string[] {
  const { draftKeys = [], key, data } = input;
  const commandKeys = exchange && !isTrafficName(exchange.client) ? (exchange.keys ?? []) : [];
  const names = key?.names ?? (key?.name === undefined ? [] : [key.name]);
  const followed = commandKeys.length > 1 && commandKeys.some((each) => !names.includes(each)) ? [] : names;
  const userKeys = [
    ...new Set(
      draftKeys.length > 0
        ? draftKeys
        : key?.names
          ? [...followed, ...commandKeys]
          : [...commandKeys, ...followed],
    ),
  ];
  return userKeys.length === 0 && layout.isHeavy && data?.hot ? [data.hot.key] : userKeys;
}

function splitAtHashTag(key: string): PinShape['parts'] {
  const [from, to] = hashedRange(key);
  if (from === 0) return ['', keyText(key), ''];
  const part = (start: number, end?: number): string =>
    truncateWithEllipsis(quotable(key.slice(start, end)), 14);
  return [part(0, from), part(from, to), part(to)];
}

/** The pinned keys of one slot, which are shown together. */
interface SlotGroup {
  readonly slot: number;
  readonly names: readonly PinShape['parts'][];
  readonly wordings: readonly string[];
}

/** The largest number of key names for one slot. More would be too far from it. */
const MAX_NAMES_PER_SLOT = 3;

function groupBySlot(
  keys: readonly string[],
  { input: { texts, ring, data }, layout }: ShardsSceneRequest,
): SlotGroup[] {
  const { open = [], resharded = [] } = data?.placement ?? {};
  const moving = resharded.length > 0 ? resharded : open.map(({ slot }) => slot);
  const slots = new Set(keys.length > 0 ? keys.map(keySlot) : moving.slice(0, 2));
  return [...slots]
    .toSorted((a, b) => a - b)
    .map((slot) => {
      const names = keys.filter((key) => keySlot(key) === slot).map(splitAtHashTag);
      const owner = segmentAt(ring, slot)?.owner ?? null;
      const hashed = names[0]?.[1];
      const wordings =
        hashed === undefined ? [texts.slot(slot)] : texts.pin(hashed, slot, owner && displayName(owner));
      return {
        slot,
        names: names.slice(0, MAX_NAMES_PER_SLOT),
        wordings: layout.isHeavy && hashed ? [] : wordings,
      }; // under heavy traffic, requests fly there
    });
}

type Span = Pick<Box, 'left' | 'right'>;

/**
 * Places items in a line, each as near to its preferred middle as the others allow. Returns null if they do
 * not fit.
 */
export function spreadInLine(
  items: readonly { middle: number; width: number }[],
  line: Span,
  gap: number,
): Span[] | null {
  let nextLeft = line.left;
  let remainingWidth = items.reduce((sum, { width }) => sum + width + gap, -gap);
  if (remainingWidth > line.right - line.left) return null;
  return items.map(({ middle, width }) => {
    const left = Math.min(Math.max(middle - width / 2, nextLeft), line.right - remainingWidth);
    [nextLeft, remainingWidth] = [left + width + gap, remainingWidth - width - gap];
    return { left, right: left + width };
  });
}

/**
 * Places each slot's text before or after its key names, at a distance from those of other slots. An entry is
 * null if its text does not fit.
 */
function placeSlotTexts(
  spans: readonly Span[],
  texts: readonly string[],
  line: Box,
  { type, measure }: ShardsSceneRequest,
) {
  const near = type.facts * 0.4;
  const far = type.facts * 1.6;
  const y = (line.top + line.bottom) / 2;
  let nextLeft = line.left;
  return spans.map(({ left, right }, at): TextShape | null => {
    const text = texts[at] ?? '';
    const width = text ? near + measure(text, 'plain', type.facts) : 0;
    const next = spans[at + 1];
    const fitsAfter = right + width <= (next ? next.left - far : line.right);
    const isBefore = left - width >= nextLeft && (next !== undefined || !fitsAfter);
    nextLeft = right + (isBefore ? 0 : width) + far;
    if (text && !isBefore && !fitsAfter) return null;
    const words = quietText(`pin ${at}`, text, { x: isBefore ? left - near : right + near, y }, type);
    return { ...words, tone: 'ink', anchor: isBefore ? 'end' : 'start' };
  });
}

/**
 * Returns the slots' texts in the longest wording that fits for all. The hash formula is left out if there
 * are several slots, or a redirect, whose arrows cross the line.
 */
function fittingSlotTexts(
  groups: readonly SlotGroup[],
  spans: readonly Span[],
  line: Box,
  request: ShardsSceneRequest,
): TextShape[] {
  const isRedirected = request.exchange?.hops.some(
    ({ how }, at) => at > 0 || how === 'moved' || how === 'ask',
  );
  for (let level = groups.length > 1 || isRedirected ? 2 : 0; level < 5; level++) {
    const texts = groups.map(({ names, wordings }) => wordings[names.length > 0 ? level : 0] ?? '');
    const words = placeSlotTexts(spans, texts, line, request);
    if (words.every((each) => each !== null)) return words;
  }
  return [];
}

/**
 * Spreads the key names further apart where they would leave no room for their slot numbers. Returns null if
 * that is not needed, or not possible.
 */
function spreadForSlotTexts(
  groups: readonly SlotGroup[],
  sizes: readonly { middle: number; width: number }[],
  line: Box,
  request: ShardsSceneRequest,
): Span[] | null {
  const { type, measure, input } = request;
  const tightSpans = input.key?.names && spreadInLine(sizes, line, type.facts * 0.8);
  if (!tightSpans || fittingSlotTexts(groups, tightSpans, line, request).length > 0) return null;
  const textWidths = groups.map(
    ({ wordings }) => measure(wordings[3] ?? '', 'plain', type.facts) + type.facts * 0.5,
  );
  const wider = sizes.map(({ middle, width }, at) => ({
    middle: middle - (textWidths[at] ?? 0) / 2,
    width: width + (textWidths[at] ?? 0),
  }));
  return (
    spreadInLine(wider, line, type.facts * 1.6)?.map(({ left, right }, at) => ({
      left: left + (textWidths[at] ?? 0),
      right,
    })) ?? null
  );
}

/**
 * Returns the pins and their texts. A key's name goes above its slot, and its text takes the room that is
 * left. A key whose name has no room is only marked on the bar.
 */
export function pinShapes(
  keys: readonly string[],
  bar: Box,
  request: ShardsSceneRequest,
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
  const groups = groupBySlot(keys, request);
  const gap = type.facts * 0.4;
  const widthOf = (parts: PinShape['parts']): number => keyChipWidth(parts.join(''), request);
  const sizes = groups.map(({ slot, names }) => ({
    middle: markAt(slot).x,
    width: Math.max(
      0,
      names.reduce((sum, parts) => sum + widthOf(parts) + gap, -gap),
    ),
  }));
  const spans =
    line && (spreadForSlotTexts(groups, sizes, line, request) ?? spreadInLine(sizes, line, 2 * gap));
  if (!line || !spans) {
    const last = keys.at(-1);
    if (last === undefined) return { pins: groups.map(({ slot }) => markAt(slot)), texts: [] };
    const { pins, texts } = pinShapes(keys.slice(0, -1), bar, request);
    return { pins: [...pins, markAt(keySlot(last))], texts };
  }
  if (groups.length === 0) {
    const title = quietText(
      'bar',
      shardsTextsOf(input.texts).bar,
      { x: bar.left + 2, y: bar.top - type.facts * 0.85 },
      type,
    );
    return { pins: [], texts: layout.isHeavy || layout.app ? [] : [title] };
  }
  const pins = groups.flatMap(({ slot, names }, at) => {
    let left = spans[at]?.left ?? 0;
    const slotKeys = keys.filter((key) => keySlot(key) === slot);
    const named = names.map((parts, index) => {
      const box = { ...line, left, right: left + widthOf(parts) };
      left = box.right + gap;
      return { ...markAt(slot), key: slotKeys[index], parts, box };
    });
    return named.length > 0 ? named : markAt(slot);
  });
  return { pins, texts: fittingSlotTexts(groups, spans, line, request) };
}
