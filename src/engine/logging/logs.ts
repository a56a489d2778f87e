// The log of each server and sentinel: its newest lines, as plain data in the state of the run. Source: SPEC L9 (ours).
// Boundary: no process reads a log. writer.ts decides what is written.
import type { RunState } from '../kernel/state';
import { logLine } from '../machine/log';
import type { LogRole } from '../machine/log';

const KEPT_LINES = 200;

export interface LogEntry {
  readonly immutable: true;
  readonly pid: number;
  readonly role: LogRole;
  readonly unixMs: number;
  /** The mark and the message. */
  readonly text: string;
  /** It tells of an attempt to connect to the master. */
  readonly isAttempt?: boolean;
}

export interface Log {
  readonly entries: LogEntry[];
  /** How many were written in all. */
  total: number;
  /** How far a start has been logged. `new` and `known`: not at all, and whether a node has found its nodes.conf. */
  start: 'new' | 'known' | 'loading' | 'done';
  /** The latest sync with its master is a full one. */
  isCopying: boolean;
}

const logsOf = (run: RunState) => run.logs as Map<number, Log>;

export function openLog(run: RunState, index: number): Log {
  const log = logsOf(run).get(index) ?? { entries: [], total: 0, start: 'done', isCopying: false };
  logsOf(run).set(index, log);
  return log;
}

/** Drops the oldest entries, except those of the present millisecond, which the lab may not have printed yet. */
export function append(log: Log, entry: LogEntry): void {
  const { entries } = log;
  log.total += 1;
  entries.push(entry);
  while (entries.length > KEPT_LINES && entries[0]?.unixMs !== entry.unixMs) entries.shift();
}

export const totalLogged = (run: RunState, index: number): number => logsOf(run).get(index)?.total ?? 0;

/** The kept entries, without the first `skipped` that were ever written. */
export function entriesAfter(run: RunState, index: number, skipped: number): readonly LogEntry[] {
  const log = logsOf(run).get(index);
  return log && log.total > skipped ? log.entries.slice(skipped - log.total) : [];
}

export const lineOf = ({ pid, role, unixMs, text }: LogEntry): string => logLine(pid, role, unixMs, text);
