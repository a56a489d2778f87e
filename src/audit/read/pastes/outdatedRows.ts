// Finds the rows of a kubectl table that a later table replaces.
// Boundary: it only returns their line numbers. supersede.ts removes them.
import type { LineBlock } from '../text/scan';
import { allOf } from '../sighting';
import type { Scanned } from '../sighting';

export const rowsIn = (found: readonly Scanned[]): readonly string[] => [
  ...allOf(found, 'pod').map(({ pod }) => pod.name),
  ...allOf(found, 'kubeNode').map(({ node }) => node.name),
];

/**
 * Returns the line numbers of the rows that the `later` items replace. A later table may list only some pods
 * or nodes, so rows are replaced one by one. A row without a host or zone does not replace one that has it.
 */
export function outdatedRows({ found, lines }: LineBlock, later: readonly Scanned[]): readonly number[] {
  const placedIn = (all: readonly Scanned[]) =>
    new Set(
      rowsIn(
        all.filter((one) => (one.type === 'pod' ? one.pod.node : one.type === 'kubeNode' && one.node.zone)),
      ),
    );
  const names = new Set(rowsIn(later));
  const placed = placedIn(later);
  const wasPlaced = placedIn(found);
  const rows = rowsIn(found);
  const isOutdatedRow = (name: string): boolean => (wasPlaced.has(name) ? placed : names).has(name);
  const numbers = lines.map(({ number }) => number);
  if (rows.length > 0 && rows.every(isOutdatedRow)) return numbers;
  return numbers.slice(numbers.length - rows.length).filter((_, at) => isOutdatedRow(rows[at] ?? ''));
}
