// Full caches, streams and bitmaps in random runs. Boundary: pure.
import { drawData } from '../../../src/node/cli/swarm/drawData';
import type { Draw } from './randomActions';
import { oneOf } from './randomWorld';

/** Lines for the beginning of a move. */
export function drawCacheLines({ chance, survey }: Pick<Draw, 'chance' | 'survey'>): string[] {
  const masters = survey.nodes.filter(({ role, process }) => role === 'master' && process === 'up');
  if (masters.length === 0) return [];
  return drawData(chance, oneOf(chance, masters).name).map(
    ({ id, argv }) => `${id === 'c1' ? 'client' : 'node'} ${id} ${argv.join(' ')}`,
  );
}
