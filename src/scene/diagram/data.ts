// All that the picture shows of data, as shapes and in words. Boundary: pure; nothing where the input has no data.
import type { DataShapes } from './dataShapes';
import { boxesOf } from './gaps';
import type { Box } from './geometry';
import { histogramShape, hotShape } from './histogram';
import { keyCountOf } from './keyCounts';
import { pileShapes, pileText, pilesIn } from './piles';
import type { Drawn } from './pill';
import type { NodeShape, Scene } from './shapes';
import type { NodeView, StageInput } from './stage';
import { storeShapes, storeText, storesIn } from './stores';
import { borderBoxes, wallBoxes } from './wallBoxes';

/** The place that is kept for a label does not change with its words. */
function takenBy(nodes: readonly NodeShape[], drawn: Drawn): Box[] {
  return nodes.flatMap(({ name, label }) =>
    label ? [label.kept ?? boxesOf(label, drawn), drawn.layout.labels.get(name)?.box ?? []].flat() : [],
  );
}

export function dataShapes(
  input: StageInput,
  { nodes, walls }: Pick<Scene, 'nodes' | 'walls'>,
  drawn: Drawn,
): DataShapes | null {
  const { data } = input;
  if (!data) return null;
  const isPlain = !data.disk && data.lost.length + data.atRisk.length + data.unreplicated.length === 0;
  const labels = isPlain ? [] : [...takenBy(nodes, drawn), ...wallBoxes(walls, drawn)];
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

/** What the picture shows at a server besides its label. */
export function dataBeside(name: string, input: StageInput): string[] {
  const { data, texts } = input;
  if (!data) return [];
  return [
    ...(data.disk?.name === name ? storesIn(input).map(storeText) : []),
    ...pilesIn(data, texts).flatMap((pile) => (pile.name === name ? pileText(pile) : [])),
  ];
}

/** For a server's accessible description. */
export const spokenData = (node: NodeView, input: StageInput): string =>
  [keyCountOf(node, input)?.text ?? [], dataBeside(node.name, input)].flat().join(', ');
