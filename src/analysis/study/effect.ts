// What a loss does to a deployment: the rules say it, or the runs. Boundary: types, and how it ends.
import type { Ruling } from './losses';
import type { Summary } from './summary';

export interface Effect {
  readonly ruling: Ruling;
  /** Null until a trial has ended. */
  readonly summary: Summary | null;
}

/** Down: it stays so until an operator acts. Back: after a failover. Fine: no interruption. */
export type End = 'down' | 'back' | 'fine';

export function endOf({ ruling: { rule }, summary }: Effect): End {
  if (rule === 'served') return 'fine';
  if (rule !== 'open') return 'down';
  return summary !== null && summary.stuck > 0 ? 'down' : 'back';
}
