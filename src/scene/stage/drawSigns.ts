// Draws what all views share on top of a view's own picture: the streams of requests, the signs for lost
// writes, and the arrows of messages.
import { drawArrows } from '../draw/drawArrows.ts';
import { drawLines } from '../draw/drawCards.ts';
import { setAttribute } from '../draw/drawHelpers.ts';
import type { DrawOptions } from '../draw/drawHelpers.ts';
import { drawLosses } from '../draw/drawLosses.ts';
import { drawTraffic } from '../draw/drawTraffic.ts';
import type { Layers } from '../draw/layers.ts';
import { takesPlaceOf } from '../signs/messageArrows.ts';
import type { StageState } from './stageState.ts';

type SignShapes = Pick<StageState, 'streams' | 'arrows' | 'scene'>;

/**
 * Returns what is emphasized while the rest of the picture is dimmed: the message arrows, the cluster bus
 * links (`mesh`), or nothing (null).
 */
export const focusOf = ({ arrows, scene }: SignShapes): 'arrows' | 'mesh' | null =>
  arrows.some(({ kind }) => kind !== 'promoted') ? 'arrows' : scene?.mesh?.length ? 'mesh' : null;

export function drawSigns(
  root: Element | null,
  layers: Layers,
  shapes: SignShapes,
  brush: DrawOptions,
): void {
  const { streams, arrows, scene } = shapes;
  setAttribute(root, 'data-focus', focusOf(shapes));
  drawTraffic(layers.traffic, streams, brush);
  drawLosses(layers.losses, scene?.losses ?? []);
  const drawn = arrows.filter(({ isLeftOut }) => !isLeftOut);
  drawArrows(layers.arrows, drawn, brush);
  drawLines(
    layers.watching,
    scene?.lines?.filter((line) => !drawn.some((arrow) => takesPlaceOf(arrow, line))) ?? [],
    brush,
  );
}
