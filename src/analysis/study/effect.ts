// What a loss does to a deployment: the rules say it, or the runs. Boundary: types, and how it ends.
import type { Ruling } from './losses';
import type { Summary } from './summary';

export interface Effect {
  readonly ruling: Ruling;
  /** Null while nothing has been lived through. */
  readonly summary: Summary | null;
}

/** Down: it stays so until somebody acts. Back: after a failover. Fine: nobody notices. */
export type End = 'down' | 'back' | 'fine';

export function endOf({ ruling: { rule }, summary }: Effect): End {
  if (rule === 'served') return 'fine';
  if (rule !== 'open') return 'down';
  return summary !== null && summary.stuck > 0 ? 'down' : 'back';
}
