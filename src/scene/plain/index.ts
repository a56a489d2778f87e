// The simplified Flow view for the tour. A world that does not fit into it gets the usual Flow.
import { reuseEqualLayout } from '../diagram/layout';
import type { Layout } from '../diagram/layout';
import type { StageView } from '../stage/view';
import { flow } from '../flow';
import { drawFlow } from '../flow/draw';
import type { FlowLayout } from '../flow/layoutTypes';
import { PLAIN_SIZE, fitsPlainLayout, plainLayout } from './layout';
import type { PlainLayout } from './layout';
import { plainScene } from './scene';
import type { PlainScene } from './scene';

const isPlain = (layout: Layout): layout is PlainLayout => 'app' in layout;

export const plainFlow: StageView<FlowLayout, PlainScene> = {
  ...flow,
  request: undefined,
  moving: undefined,
  bareHeight: () => PLAIN_SIZE.height,
  createLayout() {
    const usualLayout = flow.createLayout();
    let last: PlainLayout | null = null;
    return (request) =>
      fitsPlainLayout(request.input)
        ? (last = reuseEqualLayout(last, plainLayout(request)))
        : usualLayout(request);
  },
  scene: ({ layout, ...request }) =>
    isPlain(layout)
      ? plainScene({ ...request, layout })
      : { ...flow.scene({ ...request, layout }), arrows: [] },
  draw(layers, scene, brush) {
    drawFlow(layers, scene, brush);
    layers.spokes
      .selectAll('path')
      .data(scene.arrows)
      .join('path')
      .attr('class', ({ tone }) => `hs-app-arrow hs-tone-${tone}`)
      .attr('d', ({ path }) => path);
  },
};
