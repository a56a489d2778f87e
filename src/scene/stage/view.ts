// What a view of the stage provides, generic in its layout and its scene. Boundary: types only; scene/views.ts is the table.
import type { StageViewName } from '../../runs/share/query';
import type { Brush } from '../draw/brush';
import type { Layers } from '../draw/layers';
import type { Palette } from '../draw/palette';
import type { DataWanted } from '../../story/state/run';
import type { Box, Point } from '../diagram/geometry';
import type { Layout } from '../diagram/layout';
import type { Scene } from '../diagram/shapes';
import type { Exchange, StageInput } from '../diagram/stage';
import type { HitTarget } from '../diagram/targets';
import type { Letters } from '../diagram/type';
import type { StreamCourse } from '../signs/traffic';

export interface Arranging extends Letters {
  readonly input: StageInput;
  readonly size: { readonly width: number; readonly height: number };
}

export interface SceneRequest<L extends Layout> extends Letters {
  readonly input: StageInput;
  readonly layout: L;
  /** The client's request that is shown. */
  readonly exchange: Exchange | null;
  /** Its rays are left out. */
  readonly quiet: boolean;
}

/** A canvas behind the picture, for shapes that are too many for SVG. */
export interface Backdrop<S extends Scene = Scene> {
  isUsed(scene: S): boolean;
  isSame(a: S, b: S): boolean;
  paint(pen: CanvasRenderingContext2D, scene: S, palette: Palette): void;
  nodeAt(point: Point, scene: S): string | null;
}

export interface StageView<L extends Layout = Layout, S extends Scene<L> = Scene<L>> {
  readonly name: StageViewName;
  /** What it asks of the worker besides the usual frame. */
  wants?(layout: L): DataWanted;
  /** The function returns the same object for as long as nothing moves. */
  createLayout(): (request: Arranging) => L;
  scene(request: SceneRequest<L>): S;
  draw(layers: Layers, scene: S, brush: Brush): void;
  /** A quicker way when only the request has changed, which it does far more often than the rest. */
  readonly request?: {
    scene(request: SceneRequest<L>, before: S): S;
    draw(layers: Layers, scene: S, brush: Brush): void;
  };
  /** Null if the server gets no stream. */
  streamTo(server: string, scene: S, letters: Letters): StreamCourse | null;
  /** Its texts and shapes besides nodes, labels, chips and replies, which the words of arrows leave in sight. */
  occupied(scene: S, letters: Letters): readonly Box[];
  /** Its keys, disks and zones. The chips of the followed key are the same in every view. */
  targets?(scene: S, letters: Letters): readonly HitTarget[];
  /** Its own part that moves with the time of the run. `scene` returns null while there is none. */
  readonly moving?: {
    scene(request: SceneRequest<L>, before: S): S | null;
    draw(layers: Layers, scene: S, brush: Brush): void;
  };
  readonly backdrop?: Backdrop<S>;
  /** The height of the stage in a bare figure, px, at every width. web/player/bare.ts has the same figures. */
  bareHeight(
    world: Pick<StageInput, 'nodes' | 'data'> & { readonly isParted: boolean; readonly isEmpty: boolean },
  ): number;
}
