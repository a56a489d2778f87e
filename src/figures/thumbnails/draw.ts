// Draws a moment of a scenario as a small picture without words.
// Boundary: the build calls it; the page gets only the result.
import { catalogue } from '../../i18n/en/index.ts';
import type { Box } from '../../scene/diagram/geometry.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import { createStageState } from '../../scene/stage/stageState.ts';
import type { StageState } from '../../scene/stage/stageState.ts';
import { drawVirtualSvg, stagePrinter } from '../../scene/stage/still.ts';
import { stageViews } from '../../scene/views.ts';
import { drawnBounds } from '../picture/drawnBounds.ts';
import { inputFrom } from '../picture/moment.ts';
import type { Moment } from '../picture/watch.ts';
import type { Work } from '../picture/work.ts';
import type { PlayedScenario } from './ending.ts';

export const SIZE = { width: 560, height: 340 } as const;
/** The stage on which Flow is laid out. On a wider one, the labels would leave a gap between servers and tiles. */
const NARROW_STAGE = { width: 440, height: 300 } as const;
const MARGIN_PX = 14;
const MAX_ZOOM = 1.8;

/** The layers that mean nothing without their words. */
const wordyLayers = ['client', 'rays', 'pills', 'tags', 'arrows'];

export interface Thumbnail {
  readonly svg: string;
  readonly scene: Scene;
  readonly streams: StageState['streams'];
  /** Returns where a box of the scene is in the picture. */
  readonly place: (box: Box) => Box;
}

/** Returns the transform that centres a drawing in the picture, and enlarges it to fill that. */
function fitToPicture({ left, right, top, bottom }: Box): { x: number; y: number; zoom: number } {
  const largest = Math.min(
    MAX_ZOOM,
    (SIZE.width - 2 * MARGIN_PX) / (right - left),
    (SIZE.height - 2 * MARGIN_PX) / (bottom - top),
  );
  const zoom = Math.round(largest * 100) / 100;
  return {
    x: Math.round((SIZE.width - zoom * (left + right)) / 2),
    y: Math.round((SIZE.height - zoom * (top + bottom)) / 2),
    zoom,
  };
}

/** Draws one of the pauses of a scenario. Requests are left out, unless `hasRequests` is set. */
export function* drawThumbnail(
  { watcher, view: viewName }: PlayedScenario,
  { at }: Moment,
  hasRequests: boolean,
): Work<Thumbnail> {
  const view = stageViews[viewName];
  const staging = createStageState(viewName === 'flow' ? NARROW_STAGE : SIZE, estimateTextWidth, view);
  const given = inputFrom(yield* watcher.momentAt(at), catalogue);
  // The line of a network cut leaves no gap for words that are not drawn.
  const texts = { ...given.texts, flow: { ...given.texts.flow, cut: () => '' } };
  const input = { ...given, texts, exchanges: [], isStill: true };
  const first = drawVirtualSvg(staging, input);
  const wanted = view.wants?.(first.scene.layout);
  const { root, scene } = wanted
    ? drawVirtualSvg(staging, { ...input, data: yield* watcher.dataWith(wanted) })
    : first;
  // These lead to a text, or surround one.
  for (const selector of ['.hs-leader', '.hs-arrow > rect'])
    for (const element of root.querySelectorAll(selector)) element.setAttribute('opacity', 0);
  const omitted = hasRequests ? wordyLayers : [...wordyLayers, 'traffic'];
  const printer = stagePrinter('target');
  const shapes = root.children
    .filter((layer) => {
      const name = layer.getAttribute('class')?.replace('hs-layer-', '');
      return name !== undefined && !omitted.includes(name); // the dots of messages have no named layer
    })
    .flatMap((layer) => printer.children(layer, [root]))
    .join('')
    .replaceAll(/<text\b.*?<\/text>/gs, '');
  const bounds = drawnBounds(shapes);
  if (!bounds) throw new Error('a thumbnail is empty');
  const { x, y, zoom } = fitToPicture(bounds);
  const body = `<g transform="translate(${x},${y}) scale(${zoom})">${shapes}</g>`;
  const place = ({ left, right, top, bottom }: Box): Box => ({
    left: x + zoom * left,
    right: x + zoom * right,
    top: y + zoom * top,
    bottom: y + zoom * bottom,
  });
  return { scene, streams: staging.streams, place, svg: printer.file({ ...SIZE, title: '', body }) };
}
