// The interface that each view of the stage implements, generic in its layout and its scene.
// Boundary: types only; scene/views.ts lists the views.
import type { StageViewName } from '../../runs/urls/query.ts';
import type { DataSubscription } from '../../story/state/run.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { Layout, SceneRequest, ViewLayoutRequest } from '../diagram/layout.ts';
import type { Scene } from '../diagram/shapes.ts';
import type { HitTarget } from '../diagram/targets.ts';
import type { DrawOptions } from '../draw/drawHelpers.ts';
import type { Layers } from '../draw/layers.ts';
import type { Palette } from '../draw/palette.ts';
import type { StreamCourse, StreamShape } from '../signs/traffic.ts';

/** What a view paints on a canvas behind the picture, for shapes that are too many for SVG. */
export interface Backdrop<S extends Scene = Scene> {
  isUsed(scene: S): boolean;
  isSame(a: S, b: S): boolean;
  paint(pen: CanvasRenderingContext2D, scene: S, palette: Palette): void;
  nodeAt(point: Point, scene: S): string | null;
}

export interface StageView<L extends Layout = Layout, S extends Scene<L> = Scene<L>> {
  readonly name: StageViewName;
  /** Returns the extra data that the view needs the worker to add to each frame. */
  wants?(layout: L): DataSubscription;
  /**
   * Creates the view's layout function. That function returns the same object for as long as nothing moves.
   */
  createLayout(): (request: ViewLayoutRequest) => L;
  scene(request: SceneRequest<L>): S;
  draw(layers: Layers, scene: S, brush: DrawOptions): void;
  /**
   * A fast path for when only the featured request has changed, which happens far more often than other
   * changes.
   */
  readonly request?: {
    scene(request: SceneRequest<L>, before: S): S;
    draw(layers: Layers, scene: S, brush: DrawOptions): void;
  };
  /** Returns the route of the requests to a server, or null if the server gets no stream. */
  streamTo(server: string, scene: S, letters: Typography): StreamCourse | null;
  /** Returns the view's streams that lead to no server. `courseTo` caches the results of `streamTo`. */
  ownStreams?(scene: S, input: StageInput, courseTo: (name: string) => StreamCourse | null): StreamShape[];
  /**
   * Returns the boxes of the view's texts and shapes besides nodes, labels, chips and replies. The labels of
   * arrows avoid them.
   */
  occupied(scene: S, letters: Typography): readonly Box[];
  /**
   * Returns the hit targets of the view's keys, disks and zones. The followed key's chips are not listed,
   * since they are the same in every view.
   */
  targets?(scene: S, letters: Typography, input: StageInput): readonly HitTarget[];
  /**
   * A fast path for the view's own shapes that move with virtual time. `scene` returns null while there are
   * none.
   */
  readonly moving?: {
    scene(request: SceneRequest<L>, before: S): S | null;
    draw(layers: Layers, scene: S, brush: DrawOptions): void;
  };
  readonly backdrop?: Backdrop<S>;
  /** Returns the names of the zones and hosts that the scene shows with a box, a border or a tag. */
  placesShown?(scene: S): readonly string[];
  /** Whether the view means to draw every node, but leaves out those for which it has no room. */
  readonly leavesOutNodes?: true;
  /**
   * Returns the stage's height in a small figure between paragraphs (`isBare`), px. It is the same at every
   * width. figures/page/player/bareFigure.ts has the same numbers.
   */
  bareHeight(
    world: Pick<StageInput, 'nodes' | 'deployment' | 'data'> & {
      readonly isParted: boolean;
      readonly isEmpty: boolean;
    },
  ): number;
}
