// The ring, the view that answers "who agrees on what?": the slots as a circle, clients inside it, and the servers around it.
import { isZoneName } from '../../engine/names';
import type { Layout } from '../diagram/layout';
import type { StageView } from '../stage/view';
import { drawExchange, drawScene } from './drawScene';
import { hasBands, hasSameBands, nodeAt, paintBands } from './paintBands';
import { createPlacing, place } from './placing';
import { scene, withRequest } from './scene';
import type { RingLayout, RingScene } from './shapes';
import { boxAround, ringNumbers } from '../diagram/geometry';
import { streamTo } from './streams';

export const ring: StageView<RingLayout, RingScene> = {
  name: 'ring',
  createLayout() {
    const placing = createPlacing();
    return ({ input, size, measure }) => place(placing, input, size, measure);
  },
  scene,
  draw: drawScene,
  streamTo,
  occupied: ({ taken = [], clients, data, layout: { geometry } }, { type }) => [
    ...taken,
    ...clients.map(({ box }) => box),
    ...(data?.hot ? [boxAround({ ...data.hot, r: type.mono * 2.4 })] : []),
    ...ringNumbers(geometry, type.mono).map((number) => boxAround({ ...number, r: number.r * 1.2 })),
  ],
  targets: ({ zones, data, nodes }) => [
    ...zones.flatMap(({ zone: name, title }) =>
      title && isZoneName(name) ? ({ kind: 'zone', name, box: title.box } as const) : [],
    ),
    ...(data?.stores ?? []).flatMap(({ kind, box }) =>
      kind === 'disk' ? { kind, name: nodes[0]?.name ?? '', box } : [],
    ),
  ],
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
