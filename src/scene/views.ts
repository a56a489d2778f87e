// The table of views. CONTRIBUTING.md says how to add one.
// Sequence is not listed, since it shows a span of time.
// Boundary: a page loads this file lazily, and imports the ring directly for its first picture.
import type { StageViewName } from '../runs/urls/query.ts';
import type { StageView } from './stage/view.ts';
import { flow } from './flow/index.ts';
import { ring } from './ring/index.ts';
import { shards } from './shards/index.ts';

export const stageViews: Readonly<Record<StageViewName, StageView>> = { ring, shards, flow };
