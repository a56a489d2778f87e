// Flow, the view that answers "who has this write?": a row for each server, with its latest writes as tiles.
import { isSentinel, isServer } from '../../story/state/servers.ts';
import { zoneTargets } from '../diagram/targets.ts';
import { nodeGroupsOf } from '../diagram/zones.ts';
import type { StageView } from '../stage/view.ts';
import { flowStreamTo } from './clients.ts';
import { drawFlow } from './draw.ts';
import { createFlowLayout } from './layout.ts';
import type { FlowLayout } from './layoutTypes.ts';
import { MAX_SERVER_ROWS } from './rows.ts';
import { flowOccupiedBoxes, flowScene } from './scene.ts';
import type { FlowScene } from './shapes.ts';

/**
 * The parts of the height of a bare figure (the picture alone, embedded in a document), in px: its margin,
 * each row, and the extra for sentinels, for a sentinel in a zone without servers, and for a partition.
 */
const heights = { margin: 30, row: 90, sentinels: 60, sentinelApart: 70, partition: 50 } as const;

/** The Flow view, as the functions that the stage calls to lay it out, draw it and hit-test it. */
export const flow: StageView<FlowLayout, FlowScene> = {
  name: 'flow',
  // Asks the worker for the extra data that this layout shows: the tiles, and with a disk row the storage.
  wants: ({ tiles, disk }) => ({ tiles, ...(disk && { storage: true }) }),
  createLayout: createFlowLayout,
  scene: flowScene,
  draw: drawFlow,
  // Returns the route of the dots that show the requests to a server.
  streamTo: flowStreamTo,
  // Returns the hit targets: the zones' labels, the disk, and the keys in memory.
  targets({ texts, storage, nodes }, typography) {
    // A disk is drawn only in a world with a single server, and its target has that server's name.
    const onlyServer = nodes[0]?.name ?? '';
    const disks = storage.flatMap(({ kind, box }) =>
      kind === 'disk' ? { kind, name: onlyServer, box } : [],
    );
    const keys = storage.flatMap(({ held: storedKey, box }) =>
      storedKey ? ({ kind: 'key', name: storedKey.key, box } as const) : [],
    );
    return [...zoneTargets(texts, typography), ...disks, ...keys];
  },
  occupied: flowOccupiedBoxes,
  placesShown: ({ layout }) => layout.zones.map(({ name }) => name),
  // Returns the height of a bare figure in px, which is the same at every width.
  bareHeight({ nodes, deployment, data, isParted }) {
    const sentinels = new Set(nodes.filter(isSentinel).map(({ name }) => name));
    const sentinelsApart = nodeGroupsOf({ nodes, deployment, isBare: true }).flatMap(({ members }) =>
      members.every((name) => sentinels.has(name)) ? members : [],
    );
    const rows = Math.min(MAX_SERVER_ROWS, nodes.filter(isServer).length) + (data?.disk ? 1 : 0);
    return (
      heights.margin +
      heights.row * Math.max(1, rows) +
      (sentinels.size > 0 ? heights.sentinels : 0) +
      heights.sentinelApart * Math.min(MAX_SERVER_ROWS, sentinelsApart.length) +
      (isParted ? heights.partition : 0)
    );
  },
};
