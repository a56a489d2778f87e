// Follows the notes of a cluster's failover up to the first MOVED that names the new master. That redirect is
// a short step of its own after the promotion, with its own headline, picture and clicker stop. Pure.
import type { Config, Note } from '../../engine';
import { isAction } from '../../engine/actions/notes';

export type RedirectNote = Extract<Note, { readonly type: 'redirected' }>;

export interface FailoverProgress {
  /** The replica that was last told to take over. The promotion of that replica is planned, and has no such step. */
  readonly plannedReplica: string | null;
  /** The last unplanned promotion, or null if somebody has acted since. */
  readonly promotion: Note | null;
  /** The first redirect to the promoted node, or null if none has come. */
  readonly redirect: RedirectNote | null;
}

export const noFailover: FailoverProgress = { plannedReplica: null, promotion: null, redirect: null };

/** How long after a promotion a redirect still belongs to the failover. */
const MAX_REDIRECT_DELAY_US = 2_000_000;
/** How long the step lasts beyond the travel time of its messages. */
const STEP_MARGIN_US = 2000;

/** Whether a node has just been promoted, and no client has been redirected to it yet. */
export const awaitsRedirect = ({ promotion, redirect }: FailoverProgress, now: number): boolean =>
  promotion !== null && redirect === null && now - promotion.at <= MAX_REDIRECT_DELAY_US;

/** Returns the progress after one more note. It is the same object if the note changes nothing. */
export function trackFailover(progress: FailoverProgress, note: Note): FailoverProgress {
  switch (note.type) {
    case 'manualFailoverStarted':
      return { ...noFailover, plannedReplica: note.process };
    case 'manualFailoverTimedOut':
      return { ...progress, plannedReplica: null };
    case 'promoted':
      return { ...noFailover, promotion: note.process === progress.plannedReplica ? null : note };
    case 'redirected':
      return note.to === progress.promotion?.process && awaitsRedirect(progress, note.at)
        ? { ...progress, redirect: note }
        : progress;
    default:
      return progress.promotion && isAction(note) ? noFailover : progress;
  }
}

/**
 * Returns the last instant of a redirect's step. By then MOVED has reached the client, the request has reached
 * the new master, and its reply has come back.
 */
export const redirectStepEnd = ({ at }: RedirectNote, { latency }: Pick<Config, 'latency'>): number =>
  at + 4 * latency + STEP_MARGIN_US;

/**
 * Returns the redirect if its step is on screen at `now`, or else null. The step begins just after the note,
 * so the note's own instant is the last one that shows the promotion alone.
 */
export const redirectOnScreen = (
  { redirect }: FailoverProgress,
  now: number,
  config: Pick<Config, 'latency'>,
): RedirectNote | null =>
  redirect && now > redirect.at && now <= redirectStepEnd(redirect, config) ? redirect : null;

/** Returns the progress after all of these notes. */
export const failoverProgressOf = (notes: readonly Note[]): FailoverProgress =>
  notes.reduce(trackFailover, noFailover);
