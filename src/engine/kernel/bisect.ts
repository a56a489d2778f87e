// Binary search over positions, for anything that is kept in order.

/** The first of 0 … length - 1 for which `holds` is false, or `length`. It must hold for no later one. */
export function bisect(length: number, holds: (i: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
