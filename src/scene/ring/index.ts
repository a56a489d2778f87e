// The ring, the view that answers "who agrees on what?": the slots as a circle, clients inside it, and the servers around it.
import { isZoneName } from '../../engine/names';
import type { Layout } from '../diagram/layout';
import type { StageView } from '../stage/view';
import { drawRingRequest, drawRingScene } from './drawScene';
import { hasBands, hasSameBands, bandNodeAt, paintBands } from './paintBands';
import { createLayoutCache, cachedRingLayout } from './layoutCache';
import { buildRingScene, withRingRequest } from './scene';
import type { RingLayout, RingScene } from './shapes';
import { boxAround } from '../diagram/geometry';
import { pinTargets } from './pin';
import { ringStreamTo } from './streams';

export const ring: StageView<RingLayout, RingScene> = {
  name: 'ring',
  createLayout() {
    const placing = createLayoutCache();
    return ({ input, size, measure }) => cachedRingLayout(placing, input, size, measure);
  },
  scene: buildRingScene,
  draw: drawRingScene,
  streamTo: ringStreamTo,
  occupied: ({ taken = [], clients, data, caption, pinLabel, losses = [] }, { type }) => [
    ...taken,
    ...[...clients, ...losses].map(({ box }) => box),
    ...(data?.hot ? [boxAround({ ...data.hot, r: type.mono * 2.4 })] : []),
    ...[caption, pinLabel].flatMap((words) => words?.box ?? []),
  ],
  targets: ({ zones, data, nodes, pin, layout }, _, input) => [
    ...pinTargets(pin, layout.geometry, input),
    ...zones.flatMap(({ zone: name, title }) =>
      title && isZoneName(name) ? ({ kind: 'zone', name, box: title.box } as const) : [],
    ),
    ...(data?.stores ?? []).flatMap(({ kind, box }) =>
      kind === 'disk' ? { kind, name: nodes[0]?.name ?? '', box } : [],
    ),
  ],
  request: { scene: withRingRequest, draw: drawRingRequest },
  backdrop: {
    isUsed: hasBands,
    isSame: hasSameBands,
    paint: paintBands,
    nodeAt: (point, { layout }) => (layout.detail === 'bands' ? bandNodeAt(point, layout) : null),
  },
  placesShown: ({ zones, tags }) => [
    ...zones.flatMap(({ zone, title }) => (title ? zone : [])),
    ...tags.flatMap(({ places = [] }) => places),
  ],
  bareHeight: () => 380,
};

export const isRingLayout = (layout: Layout): layout is RingLayout => 'fullRadius' in layout;
