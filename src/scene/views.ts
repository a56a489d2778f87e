// The table of views. CONTRIBUTING.md says how to add one.
// Boundary: a page loads this file on demand, so it imports the ring by itself. Sequence shows a span of time, and is no row.
import type { StageViewName } from '../runs/share/query';
import type { StageView } from './stage/view';
import { flow } from './flow';
import { ring } from './ring';
import { shards } from './shards';

export const stageViews: Readonly<Record<StageViewName, StageView>> = { ring, shards, flow };
