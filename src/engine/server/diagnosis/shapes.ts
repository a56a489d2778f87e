// What a server keeps about slow commands. Plain data. Source: slowlogEntry, latencyTimeSeries.

/** One command that was slow. */
export interface SlowCommand {
  readonly immutable: true;
  readonly id: number;
  /** When the command ran, in seconds since 1970. */
  readonly at: number;
  readonly usec: number;
  readonly argv: readonly string[];
  readonly from: string;
  readonly name: string;
}

/** The slow log, with the newest command first. */
export interface Slowlog {
  nextId: number;
  entries: readonly SlowCommand[];
}

/** The longest event of one second. */
interface LatencySample {
  /** When the event happened, in seconds since 1970. */
  readonly at: number;
  readonly ms: number;
}

export interface LatencyEvent {
  max: number;
  /** The sum of all recorded durations of this latency event, in milliseconds. */
  sum: number;
  count: number;
  /** The event's samples, at most one for each second, the oldest first. */
  samples: readonly LatencySample[];
}

/** C92. The totals of commands and bytes at one instant. */
export interface Sample {
  readonly immutable: true;
  readonly at: number;
  readonly commands: number;
  readonly input: number;
  readonly output: number;
  readonly replInput: number;
  readonly replOutput: number;
}

/** S34. What the requests for one slot have cost. */
export interface SlotUsage {
  usec: number;
  input: number;
  output: number;
}

/** C92. A server's traffic in bytes, since the start or CONFIG RESETSTAT. */
export interface Traffic {
  input: number;
  /** The bytes sent, not counting the `bytesOut` of clients that are still connected. */
  output: number;
  replInput: number;
  replOutput: number;
  /** How many commands of its master's stream the server has carried out. */
  applied: number;
  /** The latest samples of the totals, from which rates are computed. The oldest comes first. */
  readonly samples: Sample[];
  readonly slots: Map<number, SlotUsage>;
}

export const createTraffic = (): Traffic => ({
  input: 0,
  output: 0,
  replInput: 0,
  replOutput: 0,
  applied: 0,
  samples: [],
  slots: new Map(),
});

/** C93. A server's processor times since the start, in microseconds. */
export interface Times {
  busy: number;
  /** The part of `busy` in which it has slept, or waited for its disk. */
  asleep: number;
  /** The processor time of child processes that have ended, in microseconds. */
  children: number;
}

export const createTimes = (): Times => ({ busy: 0, asleep: 0, children: 0 });
