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
import { hasConnectionPool } from '../../story/state/run.ts';
import { drawnBounds } from '../picture/drawnBounds.ts';
import { inputFrom } from '../picture/moment.ts';
import type { Work } from '../picture/work.ts';
import { SIZE, boundsOfNodes, cropTo } from './crop.ts';
import type { PlayedScenario } from './ending.ts';

/** The stage on which Flow and a cache are laid out. On a wider one, the missing labels would leave gaps. */
const NARROW_STAGE = { width: 420, height: 260 } as const;

/** The layers that mean nothing without their words. */
const wordyLayers = ['rays', 'pills', 'tags', 'arrows'];

export interface Thumbnail {
  readonly svg: string;
  readonly scene: Scene;
  readonly streams: StageState['streams'];
  /** Returns where a box of the scene is in the picture. */
  readonly place: (box: Box) => Box;
}

/**
 * Draws a scenario at an instant (µs). A topic's `card` is cropped to the headline's subject, and has requests
 * only if they are its topic. The `legend` gets the whole picture.
 */
export function* drawThumbnail(
  { watcher, view: viewName }: PlayedScenario,
  at: number,
  purpose: 'card' | 'legend',
): Work<Thumbnail> {
  const view = stageViews[viewName];
  const moment = yield* watcher.momentAt(at);
  const { config } = moment.facts.run;
  const isCache = config.app === 'cache'; // the app's box joins the visitors, the cache and the database
  const staging = createStageState(
    viewName === 'flow' || isCache ? NARROW_STAGE : SIZE,
    estimateTextWidth,
    view,
  );
  const given = inputFrom(moment, catalogue);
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
  const hasRequests = purpose === 'legend' || isCache || hasConnectionPool(config);
  const omitted = [...wordyLayers, ...(isCache ? [] : ['client']), ...(hasRequests ? [] : ['traffic'])];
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
  const subject = purpose === 'card' ? boundsOfNodes(given.subject?.nodes ?? [], scene) : null;
  const { x, y, zoom } = cropTo(subject ?? bounds, bounds);
  const body = `<g transform="translate(${x},${y}) scale(${zoom})">${shapes}</g>`;
  const place = ({ left, right, top, bottom }: Box): Box => ({
    left: x + zoom * left,
    right: x + zoom * right,
    top: y + zoom * top,
    bottom: y + zoom * bottom,
  });
  return { scene, streams: staging.streams, place, svg: printer.file({ ...SIZE, title: '', body }) };
}
