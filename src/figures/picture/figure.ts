// What every view of a run takes and gives. Boundary: types and limits only.
import type { Catalogue } from '../../i18n/index.ts';
import type { Mark } from '../../runs/transcript/index.ts';
import type { WatchedRun } from './watch.ts';

export const figureThemes = ['light', 'dark', 'auto'] as const;
export type FigureTheme = (typeof figureThemes)[number];

export interface FigureRun extends WatchedRun {
  /** The end of the run, µs. */
  readonly at: number;
}

export interface FigureOptions {
  readonly words: Catalogue;
  /** The colour theme; light by default. */
  readonly theme?: FigureTheme;
  /** The instant to show, or to end at (µs); by default the end of the run. */
  readonly at?: number;
  /** Where a moving figure or a sequence diagram starts (µs); by default before the first action. */
  readonly from?: number;
  /** The followed key, or several with spaces between them, as bytes. */
  readonly follow?: string | null;
  /**
   * The names of the processes to draw. This, `headline`, `mesh` and `bare` mean the same as the URL
   * parameters of those names.
   */
  readonly only?: readonly string[] | null;
  /**
   * The author's headline. In a still, it replaces those of marks. In a moving figure, it is shown where they
   * have none.
   */
  readonly headline?: string | null;
  readonly mesh?: boolean | null;
  readonly bare?: boolean | null;
  /** Whether a bare figure has a background all the same. */
  readonly keepsBackground?: boolean;
  /** The marks of the run's transcript, for their headlines. */
  readonly marks?: readonly Mark[];
  /** The least number of keys for a square in Shards, or of writes for a tile in Flow. */
  readonly leastScale?: number;
  /** Whether this is a side of a comparison. */
  readonly isCompared?: boolean;
  /** The width, px. */
  readonly width?: number;
}

export interface Figure {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
  /** The headline. For a moving figure, it is the last one. */
  readonly title: string;
  /** The text for an image's alt attribute: what happens, and the result. */
  readonly alt: string;
  /** The Redis versions in a still of the stage, by name. */
  readonly versions?: string;
  /** The scale that a still would have without `leastScale`. */
  readonly ownScale?: number;
  /** A sequence diagram as Mermaid text. */
  readonly mermaid?: string;
  /** Whether a sequence diagram has no rows. */
  readonly isEmpty?: boolean;
  /** The titles of the zones and hosts that the last picture does not show, such as "zone a". */
  readonly omittedPlaces?: readonly string[];
  /** The hash of the run at its last instant. */
  readonly hash: string | null;
}

export interface MovingFigure extends Figure {
  readonly frames: readonly AnimationStill[];
}

export interface AnimationStill {
  /** The instant that is shown, µs of virtual time. */
  readonly at: number;
  /** How long this image of the animation is shown, in ms. */
  readonly ms: number;
  /** Returns this image as an SVG file of its own. */
  readonly svg: () => string;
}

export const movingLimits = { nodes: 100, seconds: 90, kilobytes: 2000 } as const;

/** The limit that a run exceeds, so that there is no moving figure. */
export interface ExceededLimit {
  readonly exceeds: keyof typeof movingLimits;
}

export const isTooMuch = (result: Figure | ExceededLimit): result is ExceededLimit => 'exceeds' in result;
