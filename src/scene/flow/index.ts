// Flow, the view that answers "who has this write?": a row for each server, with its latest writes as tiles.
import { zoneTargets } from '../diagram/targets';
import { isSentinel, isServer } from '../../story/state/servers';
import type { StageView } from '../stage/view';
import { flowOccupiedBoxes } from './overlaps';
import { flowStreamTo } from './clients';
import { drawFlow } from './draw';
import { createFlowLayout } from './layout';
import type { FlowLayout } from './layoutTypes';
import { MAX_SERVER_ROWS } from './rows';
import { flowScene } from './scene';
import type { FlowScene } from './shapes';

/**
 * The parts of a bare figure's height in px: its margin, each row, and the extra for sentinels and for a
 * partition.
 */
const heights = { margin: 30, row: 90, sentinels: 60, partition: 50 } as const;

export const flow: StageView<FlowLayout, FlowScene> = {
  name: 'flow',
  wants: ({ tiles, disk }) => ({ tiles, ...(disk && { storage: true }) }),
  createLayout: createFlowLayout,
  scene: flowScene,
  draw: drawFlow,
  streamTo: flowStreamTo,
  targets: ({ texts, storage, nodes }, letters) => [
    ...zoneTargets(texts, letters),
    ...storage.flatMap(({ kind, box }) => (kind === 'disk' ? { kind, name: nodes[0]?.name ?? '', box } : [])),
    ...storage.flatMap(({ held, box }) => (held ? ({ kind: 'key', name: held.key, box } as const) : [])),
  ],
  occupied: flowOccupiedBoxes,
  bareHeight({ nodes, data, isParted }) {
    const rows = Math.min(MAX_SERVER_ROWS, nodes.filter(isServer).length) + (data?.disk ? 1 : 0);
    return (
      heights.margin +
      heights.row * Math.max(1, rows) +
      (nodes.some(isSentinel) ? heights.sentinels : 0) +
      (isParted ? heights.partition : 0)
    );
  },
};
