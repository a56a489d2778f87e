// All that the picture shows of data, as shapes and in words. Boundary: pure; nothing where the input has no data.
import { boxesOf } from '../diagram/gaps';
import type { Box } from '../diagram/geometry';
import type { NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { wallBoxes } from '../diagram/wallBoxes';
import type { DataShapes } from './dataShapes';
import { histogramShape, hotShape } from './histogram';
import { pileShapes } from './piles';
import type { Drawn } from './pill';
import type { RingScene } from './shapes';
import { storeShapes } from './stores';
import { borderBoxes } from './walls';

/** The place that is kept for a label does not change with its words. */
function takenBy(nodes: readonly NodeShape[], drawn: Drawn): Box[] {
  return nodes.flatMap(({ name, label }) =>
    label ? [label.kept ?? boxesOf(label, drawn), drawn.layout.labels.get(name)?.box ?? []].flat() : [],
  );
}

export function dataShapes(
  input: StageInput,
  { nodes, walls, taken = [] }: Pick<RingScene, 'nodes' | 'walls' | 'taken'>,
  drawn: Drawn,
): DataShapes | null {
  const { data } = input;
  if (!data) return null;
  const isPlain = !data.disk && data.lost.length + data.atRisk.length + data.unreplicated.length === 0;
  const labels = isPlain ? [] : [...taken, ...takenBy(nodes, drawn), ...wallBoxes(walls, drawn)];
  const stores = storeShapes(input, labels, drawn);
  return {
    histogram: histogramShape(input, drawn),
    hot: hotShape(input, drawn),
    piles: pileShapes(
      data,
      nodes,
      [...labels, ...stores.map(({ box }) => box)],
      drawn,
      borderBoxes(walls, drawn),
    ),
    stores,
  };
}
