// What a script may use. All is counted and nothing is timed, so a script stops at the same place everywhere.

export interface Limits {
  /** The most steps of one script: instructions, and library work in units of about one instruction. */
  readonly steps: number;
  /** The most bytes that a script may allocate for strings, tables and functions. Garbage counts too. */
  readonly bytes: number;
  /** The most calls that may be in progress at once. */
  readonly depth: number;
}

export const defaultLimits: Limits = { steps: 20_000_000, bytes: 64 * 1024 * 1024, depth: 20_000 };

/** Lua 5.1's limit of nested syntax, and of calls through library functions and metamethods. */
export const MAX_LEVELS = 200;
/** Lua 5.1's limit of the arguments and results of a library function. */
export const MAX_VALUES = 8000;
/** The greatest depth to which JSON and MessagePack data may nest. */
export const deepestData = 1000;

/** The error that ends a script's run: `pcall` does not catch it. */
export class Halt extends Error {
  readonly reason: 'steps' | 'memory' | 'left out';
  constructor(reason: Halt['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

export class Meter {
  steps = 0;
  bytes = 0;
  readonly limits: Limits;
  private isOn = false;
  constructor(limits: Limits) {
    this.limits = limits;
  }

  /**
   * Resets the counts, and turns the limits on or off. They hold during a run, and not for what the host does
   * between runs.
   */
  reset(isOn: boolean): void {
    [this.steps, this.bytes, this.isOn] = [0, 0, isOn];
  }

  step(count: number): void {
    this.steps += count;
    if (this.steps > this.limits.steps && this.isOn)
      throw new Halt('steps', `script exceeded the limit of ${this.limits.steps} steps`);
  }

  /** Counts the steps for reading that many bytes in one go: one for every 16. */
  scan(bytes: number): void {
    this.step(Math.floor(bytes / 16));
  }

  /** Counts memory, and halts the script beyond the limit. Call it before the memory is taken. */
  allocate(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes > this.limits.bytes && this.isOn)
      throw new Halt(
        'memory',
        `script exceeded the limit of ${this.limits.bytes} bytes of memory, garbage included`,
      );
  }
}

/** A string that is built from pieces, each counted as it comes. */
export class Builder {
  text = '';
  private readonly meter: Meter;
  constructor(meter: Meter) {
    this.meter = meter;
  }

  add(piece: string, steps = 1): void {
    if (piece === '') return;
    this.meter.step(steps);
    this.meter.allocate(piece.length + 32);
    this.text += piece;
  }
}
