// The geometry of one screen as plain data, in px of the viewport. collect.ts measures it, and rules.ts judges it.

/** What the parts of the page are, as CSS selectors. */
export interface Landmarks {
  readonly picture: string;
  /** Around one headline and its picture. */
  readonly world: string;
  readonly control: string;
  /** Answers and the main button. */
  readonly needed: string;
  /** Menus and dialogs, which are meant to cover the page. */
  readonly overlay: string;
  /** Panes that may scroll, or elements around them. For the whole page, name `html`. */
  readonly scrolls: string;
  readonly scrollsVertically: string;
  /** What waits outside the screen until it has the focus. */
  readonly ignored: string;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Two opposite edges of a pane or of the screen, beyond which nothing is shown. */
export interface Clip {
  readonly axis: 'x' | 'y';
  readonly from: number;
  readonly to: number;
  readonly mayScroll: boolean;
  readonly isScreen: boolean;
  readonly isInPicture: boolean;
}

/** A control or an opaque element that is painted over something. */
export interface Cover {
  readonly name: string;
  readonly box: Box;
  readonly isInPicture: boolean;
  /** A menu, a dialog, or the sticky head or foot of a pane that may scroll. */
  readonly isIntended: boolean;
  /** Whether the cover stays in place while the content scrolls under it. */
  readonly isSticky: boolean;
}

export interface Item {
  readonly name: string;
  /** A text has one for each line, around its letters. */
  readonly boxes: readonly Box[];
  /** From the innermost pane to the screen. */
  readonly clips: readonly Clip[];
  readonly covers: readonly Cover[];
}

export interface TextItem extends Item {
  /** Pieces of one paragraph or label have the same number and name. */
  readonly block: number;
  /** After transforms. */
  readonly fontPx: number;
  readonly isInPicture: boolean;
}

/** A node that the headline is about. */
export interface SubjectItem {
  readonly name: string;
  /** Null if it is not drawn. */
  readonly node: Item | null;
  readonly isLabelled: boolean;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The nodes and the arrows of one picture. */
export interface Drawing {
  readonly nodes: readonly {
    readonly name: string;
    readonly box: Box;
    readonly label: Box | null;
    readonly card: Box | null;
    /** Around the node with its crown, arcs and ballots. */
    readonly outline: Box;
  }[];
  /** The lines without words. One that names a single node has a source at its other end. */
  readonly lines: readonly {
    readonly name: string;
    readonly nodes: readonly string[];
    readonly tips: readonly Box[];
  }[];
  /** The other ports: the clients' cards, the slot bar, the outline that a replica has left, and the ring's cuts. */
  readonly sources: readonly Box[];
  readonly arrows: readonly {
    readonly from: string;
    readonly to: string;
    readonly points: readonly Point[];
    readonly words: Box | null;
  }[];
}

/** The lines of one picture, the things that they may not cross, and its captions. */
export interface Contents {
  readonly lines: readonly { readonly name: string; readonly points: readonly Point[] }[];
  /** Texts, squares and tiles. `owner` is the name of the line whose own words a text is. */
  readonly obstacles: readonly { readonly name: string; readonly box: Box; readonly owner: string | null }[];
  /** The texts that count something of one server. */
  readonly captions: readonly { readonly name: string; readonly server: string; readonly box: Box }[];
  /** The area of each server in Shards and Flow. */
  readonly rows: readonly { readonly server: string; readonly box: Box }[];
}

/** How much of its stage a picture takes. */
export interface Extent {
  readonly stage: Box;
  readonly drawn: Box;
  /** The font size of its labels. */
  readonly fontPx: number;
}

export interface Geometry {
  readonly extents: readonly Extent[];
  readonly drawings: readonly Drawing[];
  readonly contents: readonly Contents[];
  readonly subjects: readonly SubjectItem[];
  /** The message, link or key that a headline is about, where its picture lacks it. */
  readonly missing: readonly string[];
  readonly texts: readonly TextItem[];
  readonly needed: readonly Item[];
  /** Around both pictures, if there are two. */
  readonly picture: Box | null;
}

export const widthOf = ({ left, right }: Box): number => right - left;
export const heightOf = ({ top, bottom }: Box): number => bottom - top;

/** Its width or height is negative if the boxes are apart. */
export const intersection = (a: Box, b: Box): Box => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});

export const union = (boxes: readonly Box[]): Box => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  top: Math.min(...boxes.map(({ top }) => top)),
  right: Math.max(...boxes.map(({ right }) => right)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
});

export const clipped = (box: Box, { axis, from, to }: Clip): Box =>
  intersection(box, axis === 'x' ? { ...box, left: from, right: to } : { ...box, top: from, bottom: to });

/** Layout rounds to pixels, so this much is no finding. */
export const TOLERANCE_PX = 1.5;

export const hasArea = (box: Box): boolean => Math.min(widthOf(box), heightOf(box)) > TOLERANCE_PX;

export const isSameBox = (a: Box, b: Box): boolean =>
  (['left', 'top', 'right', 'bottom'] as const).every((side) => Math.abs(a[side] - b[side]) <= TOLERANCE_PX);
