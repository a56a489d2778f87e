// Compares two consecutive frames of a view, and lists what has moved or changed its scale without a reason.
// Boundary: knows no view. Each view reduces its scene to a `FrameGeometry`.
import type { Box } from '../../../src/scene/diagram/geometry.ts';
import { hasFittedLabels } from '../shards/sentinelRow.ts';

/** The marks, such as squares or tiles, with which one server shows an amount. */
export interface AmountMarks {
  /** The amount that one mark stands for. */
  readonly unit: number;
  /** The position and size of the marks within their server's box, as a text to compare. */
  readonly placement: string;
  /** The most marks that the server's box has room for. */
  readonly capacity?: number;
}

export interface FrameGeometry {
  /** The box of each server in the picture. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** The marks of each server that has any. */
  readonly marks: ReadonlyMap<string, AmountMarks>;
  /** The amount that each running server in the picture holds. */
  readonly amounts: ReadonlyMap<string, number>;
  /** The nodes that have a label. A server without one is only a disc in a narrow column. */
  readonly labelled?: readonly string[];
}

export interface ServerFacts {
  readonly shard: number;
  /** Its role, and whether it owns slots, as a text to compare. */
  readonly role: string;
  /** Why a picture without room for all cards keeps it in sight, as a text to compare. */
  readonly reasonsToShow: string;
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
  readonly servers: ReadonlyMap<string, ServerFacts>;
}

/** A server's marks have outgrown their scale only if there are at least this many. */
const MIN_MARKS_TO_OUTGROW = 20;
/** One step of the scale is a factor of at most 2.5. */
const MIN_MARKS_AFTER_RESCALE = MIN_MARKS_TO_OUTGROW / 2.5;

const boxText = ({ left, top, right, bottom }: Box): string =>
  `${Math.round(right - left)}×${Math.round(bottom - top)} at ${Math.round(left)},${Math.round(top)}`;

/** Returns the servers of each shard in which a fact about some server has changed. */
export function shardsWithNew(fact: keyof ServerFacts, before: JudgedFrame, now: JudgedFrame): string[] {
  const shards = [...now.servers].flatMap(([name, facts]) =>
    before.servers.get(name)?.[fact] === facts[fact] ? [] : facts.shard,
  );
  return [...now.servers].flatMap(([name, { shard }]) => (shards.includes(shard) ? name : []));
}

/** Whether a shard has got or given up a card because of its own fault, loss or followed key. */
const isRefolded = (before: JudgedFrame, now: JudgedFrame): boolean =>
  shardsWithNew('reasonsToShow', before, now).some(
    (name) =>
      before.boxes.has(name) !== now.boxes.has(name) ||
      before.labelled?.includes(name) !== now.labelled?.includes(name),
  );

function movedBoxes(before: JudgedFrame, now: JudgedFrame): string[] {
  // The master is at the top of its column, so the servers of a shard with a new role may exchange places there.
  const mayExchange = shardsWithNew('role', before, now);
  const vacated = mayExchange.flatMap((name) => {
    const [old, box] = [before.boxes.get(name), now.boxes.get(name)];
    return old && (!box || boxText(old) !== boxText(box)) ? boxText(old) : [];
  });
  return [...now.boxes].flatMap(([name, box]) => {
    const old = before.boxes.get(name);
    if (old && boxText(old) === boxText(box)) return [];
    const isInItsColumn = (old ?? box).left === box.left;
    if (mayExchange.includes(name) && isInItsColumn && vacated.includes(boxText(box))) return [];
    if (hasFittedLabels(name, before, now)) return [];
    return `${name} moves from ${old ? boxText(old) : 'nowhere'} to ${boxText(box)}`;
  });
}

/** Whether a mark stands for more in a room that has shrunk, or for less in one that has grown. */
const followsRoom = (old: AmountMarks, now: AmountMarks): boolean =>
  ((now.capacity ?? NaN) - (old.capacity ?? NaN)) * (old.unit - now.unit) > 0;

function changedMarks(before: JudgedFrame, now: JudgedFrame, hasNewLayout: boolean): string[] {
  return [...before.marks].flatMap(([name, old]) => {
    const marks = now.marks.get(name);
    if (!marks) return now.amounts.has(name) && !hasNewLayout ? `${name} loses its marks` : [];
    const isCrowded = now.peakAmount / old.unit >= MIN_MARKS_TO_OUTGROW;
    const hasOutgrown = isCrowded && now.peakAmount > before.peakAmount;
    const fitsNewRoom =
      hasNewLayout && followsRoom(old, marks) && now.peakAmount / marks.unit >= MIN_MARKS_AFTER_RESCALE;
    if (marks.unit !== old.unit)
      return (hasOutgrown && marks.unit > old.unit) || fitsNewRoom
        ? []
        : `a mark of ${name} stands for ${marks.unit} instead of ${old.unit}`;
    return marks.placement === old.placement || hasNewLayout || hasOutgrown
      ? []
      : `the marks of ${name} move from ${old.placement} to ${marks.placement}`;
  });
}

/** Returns a sentence for each change between two consecutive frames that has no reason. */
export function unexplainedChanges(before: JudgedFrame, now: JudgedFrame): string[] {
  const hasNewLayout = before.layoutReasons !== now.layoutReasons || isRefolded(before, now);
  return [
    ...(hasNewLayout ? [] : movedBoxes(before, now)),
    ...(before.hasMemoryLimit === now.hasMemoryLimit ? changedMarks(before, now, hasNewLayout) : []),
  ];
}
