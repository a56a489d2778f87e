// The readers of a run that come with the part `queries`. The worker calls them through this file.
import type { answer } from './insight';
import { optional } from './kernel/optional';
import type { createPlacementReader } from './survey/placement';
import type { createTileReader } from './survey/tiles';

export const optionalQueries = optional<{
  readonly answer: typeof answer;
  readonly createPlacementReader: typeof createPlacementReader;
  readonly createTileReader: typeof createTileReader;
}>('queries');
