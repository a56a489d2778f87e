// Says when each step of a switch of masters has taken effect, so that the next one may be sent. Pure.
// Boundary: the page sends the actions, and lets time pass.
import type { Action } from '../../engine/record.ts';
import type { NodeView } from '../../story/state/run.ts';
import { actionOfStep } from './offer.ts';
import type { SwitchStep } from './switchSteps.ts';

/** Actions that are sent together. The next ones wait until `isDone`, which gets the µs since these. */
export interface Move {
  readonly actions: readonly Action[];
  readonly isDone: (nodes: readonly NodeView[], elapsedUs: number) => boolean;
  /** Set if the move is played even after the others have been stopped or given up. */
  readonly isDue?: boolean;
}

/** The time for a command to arrive. */
export const SEND_US = 100_000;
/** Sentinels read the replicas' priorities every ten seconds. */
const PRIORITY_US = 11_000_000;
/** How long a move of an offer may take before the rest is given up. */
export const MAX_SWITCH_MOVE_US = 40_000_000;

const isLinked = (nodes: readonly NodeView[], replica: string, master: string): boolean =>
  nodes.some((one) => one.name === replica && one.role === 'replica' && one.master === master && one.linkUp);

/** Whether `replica` copies `master`, and no running sentinel is busy with a failover. */
export const copies = (nodes: readonly NodeView[], replica: string, master: string): boolean =>
  isLinked(nodes, replica, master) &&
  nodes.every((one) => one.role !== 'sentinel' || one.process !== 'up' || one.failover === null);

export function switchConditionOf(step: SwitchStep): Move['isDone'] {
  switch (step.type) {
    case 'attach':
      return (nodes, us) => us >= SEND_US && isLinked(nodes, step.on, step.master);
    case 'prefer':
      return (_, us) => us >= PRIORITY_US;
    case 'handover':
      return (nodes) => copies(nodes, step.on, step.to);
    case 'sentinelFailover':
      return (nodes) =>
        nodes.every((one) => one.role !== 'sentinel' || one.process !== 'up' || one.follows !== step.master);
    case 'disconnect':
      return (nodes, us) => us >= SEND_US && copies(nodes, step.on, step.to);
    case 'readOnly':
    case 'downAfter':
    case 'restore':
    case 'follow':
      return (_, us) => us >= SEND_US;
  }
}

/**
 * Returns when a step of an offer is done. Unlike a fix, an offer is also made during a fault. So only the
 * sentinel that leads the failover counts, and the switch goes on only while it would choose the right replica.
 */
function conditionAmong(steps: readonly SwitchStep[], step: SwitchStep): Move['isDone'] {
  const isDone = switchConditionOf(step);
  const failover = steps.find((each) => each.type === 'sentinelFailover');
  if (!failover) return isDone;
  return (all, us) => {
    const nodes = all.filter(({ role, name }) => role !== 'sentinel' || name === failover.on);
    const leader = nodes.find((one) => one.role === 'sentinel');
    const isReady = leader?.relations.wouldPromote === failover.to && leader.failover === null;
    return isDone(nodes, us) && (step.type !== 'prefer' || isReady);
  };
}

/** Returns the moves of an offer. Steps of one type that follow each other are one move. */
export function movesOfSwitch(steps: readonly SwitchStep[]): readonly Move[] {
  return steps.flatMap((step, index) => {
    if (steps[index - 1]?.type === step.type) return [];
    const end = steps.findIndex(({ type }, at) => at > index && type !== step.type);
    return {
      actions: steps.slice(index, end < 0 ? undefined : end).map(actionOfStep),
      isDone: conditionAmong(steps, step),
      isDue: step.type === 'restore' || (step.type === 'downAfter' && step.isRestore),
    };
  });
}
