// The table of views. CONTRIBUTING.md says how to add one.
// Sequence is not listed, since it shows a span of time.
// Boundary: a page loads this file lazily, and imports the ring directly for its first picture.
import type { StageViewName } from '../runs/share/query';
import type { StageView } from './stage/view';
import { flow } from './flow';
import { ring } from './ring';
import { shards } from './shards';

export const stageViews: Readonly<Record<StageViewName, StageView>> = { ring, shards, flow };
