// Draws what all views share on top of a view's own picture: the streams of requests, the signs for lost
// writes, and the arrows of messages.
import type { StageState } from './stageState';
import { setAttribute } from '../draw/drawHelpers';
import type { DrawOptions } from '../draw/drawHelpers';
import { drawArrows } from '../draw/drawArrows';
import { drawLosses } from '../draw/drawLosses';
import { drawTraffic } from '../draw/drawTraffic';
import type { Layers } from '../draw/layers';

export function drawSigns(
  root: Element | null,
  layers: Layers,
  { streams, arrows, scene }: Pick<StageState, 'streams' | 'arrows' | 'scene'>,
  brush: DrawOptions,
): void {
  setAttribute(root, 'data-focus', arrows.length > 0 ? 'arrows' : scene?.mesh?.length ? 'mesh' : null);
  drawTraffic(layers.traffic, streams, brush);
  drawLosses(layers.losses, scene?.losses ?? []);
  drawArrows(
    layers.arrows,
    arrows.filter(({ isLeftOut }) => !isLeftOut),
    brush,
  );
}
