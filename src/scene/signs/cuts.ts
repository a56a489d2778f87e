// A cut in every view: a dashed line with scissors, or with an arrow in the direction that still passes. Pure.
// Boundary: a view says where the line runs.
import { cutTest } from '../../story/state/cuts';
import { pathThrough } from '../diagram/geometry';
import { pointAt } from '../diagram/paths';
import type { Path } from '../diagram/paths';
import type { LinkShape, WallShape } from '../diagram/shapes';
import type { Cut } from '../diagram/stage';

export type Ends = readonly [from: string, to: string];

/** More lines would hide the picture. The labels name every cut. */
export const MOST_CUT_LINKS = 6;

export const plainWall = { fine: false, crossings: [], signs: [], words: null } as const;

/** The links that need a line of their own, each in the direction that still passes. A replication link shows its cut itself. */
export function cutLinksOf(
  pairs: readonly Ends[],
  links: readonly LinkShape[],
  cuts: readonly Cut[],
): Ends[] {
  const isCut = cutTest(cuts);
  const isShown = (ends: Ends): boolean =>
    links.some(({ key, master }) => ends.includes(key) && ends.includes(master) && isCut(master, key));
  return pairs
    .filter((ends) => !isShown(ends))
    .map(([a, b]) => (isCut(a, b) && !isCut(b, a) ? [b, a] : [a, b]));
}

/** Its sign stands at this share of the path. A link that is not cut is the exception in a border. */
export function cutLinkShape(names: Ends, path: Path, share: number, cuts: readonly Cut[]): WallShape {
  const isCut = cutTest(cuts);
  const [from, to] = names;
  const kind = isCut(from, to) ? 'cut' : isCut(to, from) ? 'passes' : 'open';
  const before = pointAt(path, share - 0.01);
  const after = pointAt(path, share + 0.01);
  const turn = kind === 'passes' ? (Math.atan2(after.y - before.y, after.x - before.x) * 180) / Math.PI : 0;
  return {
    ...plainWall,
    kind: kind === 'open' ? 'open' : 'link',
    names,
    path: pathThrough(path.points),
    signs: [{ ...pointAt(path, share), kind, turn }],
  };
}
