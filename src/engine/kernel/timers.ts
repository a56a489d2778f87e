// Timers: one per name and key in each process, in a list, since a process has few at a time.
// Boundary: says which setting of a timer counts; the queue decides when it fires.

/** One setting of a timer. A later setting of the same timer voids it, though its event stays in the queue. */
export interface Timer {
  readonly immutable: true;
  readonly timer: string;
  readonly key: number;
  readonly stamp: number;
}

/** Sets a timer. An earlier setting of the same timer is void. */
export function arm(armed: Timer[], setting: Timer): void {
  disarm(armed, setting.timer, setting.key);
  armed.push(setting);
}

/** Cancels a timer. */
export function disarm(armed: Timer[], timer: string, key: number): void {
  for (let i = 0; i < armed.length; i++) {
    const { timer: name, key: number } = armed[i] as Timer;
    if (number === key && name === timer) return takeOut(armed, i);
  }
}

/** Removes a timer that is due. Returns false if this setting of it is void. */
export function expire(armed: Timer[], { stamp }: Timer): boolean {
  for (let i = 0; i < armed.length; i++) {
    if ((armed[i] as Timer).stamp !== stamp) continue;
    takeOut(armed, i);
    return true;
  }
  return false;
}

/** Removes a timer from the list, whose order does not matter. */
function takeOut(armed: Timer[], at: number): void {
  const last = armed.pop() as Timer;
  if (at < armed.length) armed[at] = last;
}
