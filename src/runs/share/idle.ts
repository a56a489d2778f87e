// An action of a saved run that does nothing, because somebody wrote a name into it that no process has.
// Boundary: servers and sentinels only; clients and terminals begin with their first command.
import { printTimed, processesIn } from '../transcript';
import type { SharedRun } from './run';

export interface Idle {
  /** From 1. */
  readonly number: number;
  readonly text: string;
  /** The name that no process has. */
  readonly missing: string;
}

/** The first one, or null. Servers are added one by one. */
export function idleAction({ config, timeline }: SharedRun): Idle | null {
  const { masters, replicas, spares, sentinels } = config;
  const counts = new Map([
    ['n', masters * (1 + replicas) + spares],
    ['s', config.deployment === 'sentinel' ? sentinels : 0],
  ]);
  for (const [index, timed] of timeline.entries()) {
    if (timed.action.type === 'add') counts.set('n', (counts.get('n') ?? 0) + 1);
    const missing = processesIn(timed.action).find((name) => {
      const [, kind = '', number] = /^([ns])(\d+)/.exec(name) ?? [];
      return Number(number) > (counts.get(kind) ?? Infinity);
    });
    if (missing !== undefined) return { number: index + 1, text: printTimed(timed), missing };
  }
  return null;
}
