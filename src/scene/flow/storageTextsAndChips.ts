// The building blocks for drawing memory and files: lines of text, and chips that show keys with their
// values. Pure.
import type { KeySample } from '../../engine/survey/view.ts';
import { quotable } from '../../runs/rediscli/printable.ts';
import { sum } from '../../runs/lists.ts';
import type { Box } from '../diagram/geometry.ts';
import type { TextShape, Tone } from '../diagram/shapes.ts';
import type { TextFace, Typography } from '../diagram/fontSizes.ts';
import { truncateWithEllipsis, keyTextWithin } from '../../story/commands/text.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { StorageBox } from './shapes.ts';

export interface BoxesAndTexts {
  readonly boxes: readonly StorageBox[];
  readonly texts: readonly TextShape[];
}

export interface LinePlace extends Pick<Box, 'left' | 'right'> {
  readonly y: number;
  readonly face?: TextFace;
  readonly anchor?: 'start' | 'end';
}

/** Returns a text shape with the first wording that fits the place, or an empty list if none does. */
export function fittedLine(
  key: string,
  wordings: readonly string[],
  tone: Tone,
  place: LinePlace,
  { type, measure }: Typography,
): TextShape[] {
  const { left, right, y, face = 'plain', anchor = 'start' } = place;
  const size = face === 'mono' ? type.mono : type.facts;
  const text = wordings.find((each) => measure(each, face, size) <= right - left);
  const x = anchor === 'start' ? left : right;
  return text
    ? [{ key, text, tone, size, anchor, x, y, isStrong: face === 'strong', isMono: face === 'mono' }]
    : [];
}

export const keyValueText = ({ key, value }: KeySample['keys'][number]): string =>
  keyTextWithin(key, 14) + (value === null ? '' : ` ${truncateWithEllipsis(quotable(value), 16)}`);

type KeyChip = Omit<StorageBox, 'box'> & { readonly text: string };
type ChipRoom = Box & { readonly chipHeight?: number };

/**
 * Lays chips out in wrapping rows, and returns as many as fit. The lost ones share one row, so that one
 * bracket fits under them.
 */
function wrapChips(chips: readonly KeyChip[], room: ChipRoom, { type, measure }: Typography): StorageBox[] {
  const height = Math.min(room.chipHeight ?? type.mono * 1.7, room.bottom - room.top);
  const gap = type.mono * 0.35;
  const widthOf = ({ text }: KeyChip): number => measure(text, 'mono', type.mono) + height * 0.47;
  const lost = chips.filter(({ kind }) => kind === 'lost');
  const placed: StorageBox[] = [];
  let { left, top } = room;
  for (const chip of height < type.mono * 1.1 ? [] : chips) {
    const width = widthOf(chip);
    const hasNextRow = left > room.left && top + 2 * height + gap <= room.bottom + 0.5;
    const needed = chip === lost[0] ? sum(lost.map((each) => widthOf(each) + gap)) - gap : width;
    if (left + needed > room.right && hasNextRow && lost.indexOf(chip) < 1) {
      left = room.left;
      top += height + gap;
    }
    if (left + width > room.right) break;
    placed.push({ ...chip, box: { left, top, right: left + width, bottom: top + height } });
    left += width + gap;
  }
  return placed;
}

/**
 * Returns chips for as many named keys as fit, followed by a count of the others. As many `lost` keys follow
 * as there is room for.
 */
export function keyChips(
  {
    kind,
    named,
    count,
    lost = [],
  }: Pick<KeyChip, 'kind'> & { named: readonly KeyChip[]; count: number; lost?: readonly KeyChip[] },
  room: ChipRoom,
  request: FlowSceneRequest,
): StorageBox[] {
  const { flow, data } = request.input.texts;
  for (let shown = named.length; shown >= 0; shown--) {
    const text = shown > 0 ? flow.storage.more(count - shown) : data.keys(count);
    const chips = [...named.slice(0, shown), ...(count > shown ? [{ kind, text }] : [])];
    const placed = wrapChips([...chips, ...lost], room, request);
    if (placed.length >= chips.length + (shown > 0 ? Math.min(1, lost.length) : 0)) return placed;
  }
  return [];
}
