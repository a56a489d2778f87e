// The ring, the view that answers "who agrees on what?": the slots as a circle, clients inside it, and the bus around it.
import type { Layout } from '../diagram/layout';
import type { StageView } from '../diagram/view';
import { drawExchange, drawScene } from './drawScene';
import { hasBands, hasSameBands, nodeAt, paintBands } from './paintBands';
import { createPlacing, place } from './placing';
import { scene, withRequest } from './scene';
import type { RingLayout, RingScene } from './shapes';

export const ring: StageView<RingLayout, RingScene> = {
  name: 'ring',
  createLayout() {
    const placing = createPlacing();
    return ({ input, size, measure }) => place(placing, input, size, measure);
  },
  scene,
  draw: drawScene,
  request: { scene: withRequest, draw: drawExchange },
  backdrop: {
    isUsed: hasBands,
    isSame: hasSameBands,
    paint: paintBands,
    nodeAt: (point, { layout }) => (layout.detail === 'bands' ? nodeAt(point, layout) : null),
  },
  bareHeight: () => 380,
};

export const isRingLayout = (layout: Layout): layout is RingLayout => 'fullRadius' in layout;
