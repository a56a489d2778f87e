// Compares two consecutive frames of a view, and lists what has moved or changed its scale without a reason.
// Boundary: knows no view. Each view reduces its scene to a `FrameGeometry`.
import type { Box } from '../../../src/scene/diagram/geometry.ts';

/** The marks, such as squares or tiles, with which one server shows an amount. */
export interface AmountMarks {
  /** The amount that one mark stands for. */
  readonly unit: number;
  /** The position and size of the marks within their server's box, as a text to compare. */
  readonly placement: string;
}

export interface FrameGeometry {
  /** The box of each server in the picture. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** The marks of each server that has any. */
  readonly marks: ReadonlyMap<string, AmountMarks>;
  /** The amount that each running server in the picture holds. */
  readonly amounts: ReadonlyMap<string, number>;
  /** For each sentinel in a group, the sentinels that have labels. A group widens for them, within its row. */
  readonly openSentinels?: ReadonlyMap<string, string>;
  /** The servers that are only discs in a narrow column. */
  readonly narrow?: readonly string[];
}

export interface JudgedFrame extends FrameGeometry {
  /** Whether a server has a memory limit. Shards then measures bytes instead of keys, on another scale. */
  readonly hasMemoryLimit: boolean;
  /** The largest amount that a server has held in any frame since `hasMemoryLimit` last changed. */
  readonly peakAmount: number;
  /**
   * Everything that a layout may depend on, as a text to compare: the actions so far, the servers and their
   * shards, the cuts and the followed keys.
   */
  readonly layoutReasons: string;
  /** The role of each server. A server whose role changes may change places with another. */
  readonly roles: string;
}

/** A server's marks have outgrown their scale only if there are at least this many. */
const MIN_MARKS_TO_OUTGROW = 20;

const boxText = ({ left, top, right, bottom }: Box): string =>
  `${Math.round(right - left)}×${Math.round(bottom - top)} at ${Math.round(left)},${Math.round(top)}`;

function movedBoxes(before: JudgedFrame, now: JudgedFrame): string[] {
  const oldPlaces = [...before.boxes.values()].map(boxText);
  return [...now.boxes].flatMap(([name, box]) => {
    const old = before.boxes.get(name);
    if (old && boxText(old) === boxText(box)) return [];
    const hasSwapped = before.roles !== now.roles && oldPlaces.some((place) => place === boxText(box));
    const hasTakenFreeRow = before.roles !== now.roles && old?.left === box.left;
    const isInItsRow = old?.top === box.top && old.bottom === box.bottom;
    const hasOpened = isInItsRow && before.openSentinels?.get(name) !== now.openSentinels?.get(name);
    if (hasSwapped || hasTakenFreeRow || hasOpened) return [];
    return `${name} moves from ${old ? boxText(old) : 'nowhere'} to ${boxText(box)}`;
  });
}

function changedMarks(before: JudgedFrame, now: JudgedFrame): string[] {
  const hasNewLayout = before.layoutReasons !== now.layoutReasons;
  const hasNewSizes = [...now.boxes].some(([name, box]) => {
    const old = before.boxes.get(name);
    return !old || boxText(old).split(' ')[0] !== boxText(box).split(' ')[0];
  });
  return [...before.marks].flatMap(([name, old]) => {
    const marks = now.marks.get(name);
    if (!marks) return now.amounts.has(name) && !hasNewLayout ? `${name} loses its marks` : [];
    const isCrowded = now.peakAmount / old.unit >= MIN_MARKS_TO_OUTGROW;
    const hasOutgrown = isCrowded && now.peakAmount > before.peakAmount;
    const hasOtherRoom =
      hasNewLayout && hasNewSizes && now.peakAmount / marks.unit >= MIN_MARKS_TO_OUTGROW / 2.5;
    if (marks.unit !== old.unit)
      return (hasOutgrown && marks.unit > old.unit) || hasOtherRoom
        ? []
        : `a mark of ${name} stands for ${marks.unit} instead of ${old.unit}`;
    return marks.placement === old.placement || hasNewLayout || hasOutgrown
      ? []
      : `the marks of ${name} move from ${old.placement} to ${marks.placement}`;
  });
}

/** Returns a sentence for each change between two consecutive frames that has no reason. */
export const unexplainedChanges = (before: JudgedFrame, now: JudgedFrame): string[] => [
  ...(before.layoutReasons === now.layoutReasons ? movedBoxes(before, now) : []),
  ...(before.hasMemoryLimit === now.hasMemoryLimit ? changedMarks(before, now) : []),
];
