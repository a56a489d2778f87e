// The columns of Flow from left to right (clients, nodes, labels, tiles), and the sizes that follow from the height of a row.
// Boundary: numbers only. All follow from the size of the letters, so nothing shrinks below reading size.
import type { TypeScale } from '../diagram/type';

export interface Sizes {
  /** Labels stand between node and strip. On a narrow stage they stand above the strip. */
  readonly isWide: boolean;
  /** The edges of an island, and of what is on it. */
  readonly outer: readonly [left: number, right: number];
  readonly left: number;
  readonly right: number;
  /** The width of a client; 0 if there is no room for one. */
  readonly client: number;
  /** The middle of the nodes, and the radii of a master and of any other node. */
  readonly node: number;
  readonly master: number;
  readonly replica: number;
  /** Where labels begin, and how many lines they have. */
  readonly label: number;
  readonly lines: number;
  /** Where strips begin, the side of a tile, and the gap between two. */
  readonly strip: number;
  readonly tile: number;
  readonly gap: number;
  /** Words fit below a strip. */
  readonly hasNotes: boolean;
}

const within = (least: number, value: number, most: number): number => Math.max(least, Math.min(value, most));

/** A node of this radius has room for its name, in sizes of the letters. */
export const NAMED_RADIUS = 1.14;

/** In sizes of the letters. */
const widths = { client: 24, wide: 46, roomy: 64, most: 84 };

export const isWide = (width: number, { facts }: TypeScale): boolean => width >= widths.wide * facts;

/** The least and the greatest height of a row, px. */
export const pitchesOn = (width: number, type: TypeScale): readonly [number, number] => [
  type.facts * (isWide(width, type) ? 3 : 2.75),
  type.facts * 8.6,
];

/** `word` is the width of the word in a client, px. */
export function sizesOf(width: number, pitch: number, type: TypeScale, word: number): Sizes {
  const { facts: em, line } = type;
  const [wide, isRoomy] = [isWide(width, type), width >= widths.roomy * em];
  const margin = Math.max(isRoomy ? 1.7 * em : wide ? 8 : 4, (width - widths.most * em) / 2);
  const left = margin + (isRoomy ? 1.8 * em : wide ? 12 : 6);
  const client =
    width < widths.client * em ? 0 : Math.max(word + em * 0.9, em * (isRoomy ? 7.4 : wide ? 6.4 : 5));
  const largest = em * (wide ? 2.2 : 1.8);
  const master = Math.min(largest, Math.max(pitch * 0.29, Math.min(em * NAMED_RADIUS, pitch * 0.38)));
  const node = left + client + em * (isRoomy ? 5 : wide ? 3.2 : client > 0 ? 2.3 : 1.4) + master;
  const label = node + master * 1.2 + (wide ? em * 0.8 : 6);
  const tile = Math.round(
    wide ? within(em * 1.3, pitch - line - 18, em * 2.45) : within(14, pitch - 2 * line - 14, em * 2.4),
  );
  return {
    isWide: wide,
    outer: [margin, width - margin],
    left,
    right: width - left,
    client,
    node,
    master,
    replica: Math.max(master * 0.82, Math.min(master, em * NAMED_RADIUS)),
    label,
    lines: pitch >= (wide ? 2 * line + 4 : tile + 3 * line + 16) ? 2 : 1,
    strip: wide ? label + em * (isRoomy ? 13 : 11.5) : label,
    tile,
    gap: Math.round(within(3, tile / 6, 8)),
    hasNotes: pitch >= tile + (wide ? line + 8 : 2 * line + 10),
  };
}
