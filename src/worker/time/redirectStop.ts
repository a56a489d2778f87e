// Decides whether a clicker stops at the redirect that follows a failover. It does if the headline will be
// about that redirect: see `preferFailoverRedirect` in story/headline/cluster/calm.ts.
import { awaitsRedirect, redirectStepEnd } from '../../runs/timeline/failoverRedirect';
import type { OpenRun } from '../openRun';

/** Whether nothing matters more than a redirect of the workload: no key is followed, and no write is at risk. */
export const mayStopAtRedirect = ({ framing: { key, survey } }: OpenRun): boolean =>
  key === null && survey?.totals.writesAtRisk === 0 && survey.clients.some(({ workload }) => workload?.rate);

const isShowingRedirect = (side: OpenRun): boolean =>
  mayStopAtRedirect(side) && side.framing.survey?.ring.every(({ blocker }) => !blocker) === true;

/** Returns the instant (µs) at which a clicker stops to show the redirect, or null if none has come. */
export function redirectStopOf(side: OpenRun): number | null {
  const { redirect } = side.framing.traffic.failover.progress;
  return redirect && isShowingRedirect(side)
    ? redirectStepEnd(redirect, side.player.simulation.config)
    : null;
}

/** Whether the redirect is still to come or on screen, so that the failover's last picture is still ahead. */
export function isRedirectPending(side: OpenRun): boolean {
  const { now } = side.player.simulation;
  return awaitsRedirect(side.framing.traffic.failover.progress, now)
    ? isShowingRedirect(side)
    : now <= (redirectStopOf(side) ?? -1);
}
