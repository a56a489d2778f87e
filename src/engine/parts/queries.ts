// The optional part that reads a run for the page's panels, and for the views other than Ring.
import { answer } from '../insight';
import { createPlacementReader } from '../survey/placement';
import { createTileReader } from '../survey/tiles';
import { optionalQueries } from '../queries';

export function installQueries(): void {
  optionalQueries.install({ answer, createPlacementReader, createTileReader });
}
