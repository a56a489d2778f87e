// When each server was under CLIENT PAUSE, for the story and the timeline. A pause makes no note, since notes count in a run's hash.
// Source: SPEC C53. Boundary: an observer's memory; the pauses of a failover and a shutdown are told by their notes.
import { LONG_WAIT, serverOf } from '../availability/condition';
import { isServer } from '../checkers/world';
import type { RunState } from '../kernel/state';
import type { PastCondition } from './view';

interface Period extends PastCondition {
  /** It is told if it lasts until then. */
  readonly countsAt: number;
  isOpen: boolean;
  overAt: number | null;
}

/** By the index of the server. */
export type Pauses = Map<number, Period[]>;

const MOST_PERIODS = 20;

/** Runs after each input of a process, so the usual case must cost almost nothing. */
export function followPause(pauses: Pauses, { processes, now }: RunState, index: number): void {
  const process = processes[index];
  if (process === undefined || !isServer(process.kind)) return;
  const present = serverOf(process).pauses;
  if (present.size === 0 && pauses.size === 0) return;
  const isDead = process.status === 'dead';
  const pause = isDead ? undefined : present.get('command');
  const condition = pause?.what === 'all' ? 'paused' : 'writesPaused';
  const periods = pauses.get(index) ?? [];
  const last = periods.at(-1);
  if (last?.isOpen) {
    if (pause && last.condition === condition) return;
    last.isOpen = false;
    if (!pause && !isDead) last.overAt = now;
    if (now < last.countsAt) periods.pop();
  }
  if (!pause) return;
  const countsAt = pause.until - now < LONG_WAIT ? now + LONG_WAIT : now;
  const begun: Period = { condition, command: null, from: now, countsAt, isOpen: true, overAt: null };
  pauses.set(index, [...periods.slice(-MOST_PERIODS), begun]);
}

export const pastPauses = (pauses: Pauses, index: number, now: number): PastCondition[] =>
  (pauses.get(index) ?? [])
    .filter(({ countsAt }) => countsAt <= now)
    .map(({ condition, command, from, overAt }) => ({ condition, command, from, overAt }));
