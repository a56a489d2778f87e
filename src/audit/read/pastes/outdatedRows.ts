// The rows of a kubectl table that a later table replaces.
// Boundary: finds their lines. supersede.ts takes them out.
import type { LineBlock } from '../text/scan';
import { allOf } from '../sighting';
import type { Scanned } from '../sighting';

export const rowsIn = (found: readonly Scanned[]): readonly string[] => [
  ...allOf(found, 'pod').map(({ pod }) => pod.name),
  ...allOf(found, 'kubeNode').map(({ node }) => node.name),
];

/** A table may list only some pods or nodes, so it outdates rows. One without hosts or zones leaves those that have them. */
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
