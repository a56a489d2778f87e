// Flow for the tour. A world that does not fit into it gets the usual Flow.
import type { Layout } from '../diagram/layout';
import type { Arranging } from '../diagram/staging';
import type { StageView } from '../draw/drawScene';
import { flow } from '../flow';
import { drawFlow } from '../flow/draw';
import { fitsPlain, plainLayout } from './layout';
import type { PlainLayout } from './layout';
import { plainScene } from './scene';
import type { PlainScene } from './scene';

const isPlain = (layout: Layout): layout is PlainLayout => 'app' in layout;
const printed = (layout: Layout): string => JSON.stringify([layout, [...layout.seats]]);

/** The same object for as long as nothing moves. */
function place(request: Arranging): Layout {
  if (!fitsPlain(request.input)) return flow.place(request);
  const { placing } = request;
  const [before, layout] = [placing.layout, plainLayout(request)];
  placing.input = null;
  return (placing.layout = before && printed(before) === printed(layout) ? before : layout);
}

export const plainFlow: StageView = {
  name: 'flow',
  place,
  scene: ({ layout, ...request }) =>
    isPlain(layout) ? plainScene({ ...request, layout }) : flow.scene({ ...request, layout }),
  draw(layers, scene: Omit<PlainScene, 'arrows'> & Partial<PlainScene>, brush) {
    drawFlow(layers, scene, brush);
    layers.spokes
      .selectAll('path')
      .data(scene.arrows ?? [])
      .join('path')
      .attr('class', ({ tone }) => `hs-app-arrow hs-tone-${tone}`)
      .attr('d', ({ path }) => path);
  },
};
