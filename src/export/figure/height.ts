// The height of the stage in a picture. That of a bare one fits what it shows, and is the same at every width. Pure.
import { isSentinel, isServer } from '../../scene/diagram/servers';
import { MOST_SERVERS } from '../../scene/flow/rows';
import type { FigureOptions, FigureRun } from './figure';
import type { Moment } from './watch';

/** px. The element has the same figures for a figure without a picture: web/player/bare.ts. */
const heights = { usual: 440, ring: 380, margin: 30, row: 90, sentinels: 60, partition: 50 } as const;

/** `last` is the moment at which the picture ends. */
export function stageHeight(
  run: FigureRun,
  last: Moment,
  { bare, only }: FigureOptions,
  isFlow: boolean,
): number {
  if (!bare) return heights.usual;
  if (!isFlow) return heights.ring;
  const nodes = last.nodes.filter(({ name }) => only?.includes(name) ?? true);
  const rows = Math.min(MOST_SERVERS, nodes.filter(isServer).length) + (last.data?.disk ? 1 : 0);
  const isParted = run.timeline.some(({ action }) => action.type === 'cut' && !action.oneWay);
  return (
    heights.margin +
    heights.row * Math.max(1, rows) +
    (nodes.some(isSentinel) ? heights.sentinels : 0) +
    (isParted ? heights.partition : 0)
  );
}
