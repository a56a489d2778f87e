// The one way in which a group of sentinels may move by itself: it opens for their labels, and closes again.
import { isSentinelName } from '../../../src/engine/names.ts';
import type { Box } from '../../../src/scene/diagram/geometry.ts';

export interface LabelledBoxes {
  readonly boxes: ReadonlyMap<string, Box>;
  /** The nodes that have a label. */
  readonly labelled?: readonly string[];
}

/** Returns the span of the groups in a sentinel's row, and the sentinels there that have labels. */
function rowOf(name: string, { boxes, labelled = [] }: LabelledBoxes) {
  const own = boxes.get(name);
  if (!own || !isSentinelName(name)) return null;
  const row = [...boxes].filter(([other, { top }]) => isSentinelName(other) && top === own.top);
  const left = Math.min(...row.map(([, box]) => box.left));
  const width = Math.max(...row.map(([, box]) => box.right)) - left;
  return { ...own, left, width, labels: labelled.filter((each) => row.some(([other]) => other === each)) };
}

const isNear = (a: number, b: number): boolean => Math.abs(a - b) < 0.5;

/**
 * Whether the labels in a sentinel's row have changed, and the row has only made room for them. It keeps its top,
 * its bottom, and its left edge or its middle. It widens only for more labels, and narrows only for fewer.
 */
export function hasFittedLabels(name: string, before: LabelledBoxes, now: LabelledBoxes): boolean {
  const [old, row] = [rowOf(name, before), rowOf(name, now)];
  if (!old || !row || old.labels.join() === row.labels.join()) return false;
  const growth = row.width - old.width;
  return (
    old.top === row.top &&
    old.bottom === row.bottom &&
    (isNear(old.left, row.left) || isNear(old.left, row.left + growth / 2)) &&
    (isNear(growth, 0) || Math.sign(growth) === Math.sign(row.labels.length - old.labels.length))
  );
}
