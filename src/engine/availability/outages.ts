// The periods without service, as an immutable value that checkpoints share. Source: SPEC V4.
export type Period = readonly [from: number, to: number];

export interface Outages {
  readonly immutable: true;
  readonly ended: readonly Period[];
  /** The total length of the outages that have ended, µs. */
  readonly total: number;
  /** When the present outage began, µs, or null without one. */
  readonly since: number | null;
}

export const noOutages: Outages = { immutable: true, ended: [], total: 0, since: null };

/** Opens or closes a period without service. Returns `outages` itself if nothing has changed. */
export function record(outages: Outages, isDown: boolean, now: number): Outages {
  const { ended, total, since } = outages;
  if (since === null) return isDown ? { ...outages, since: now } : outages;
  if (isDown) return outages;
  if (since === now) return { ...outages, since: null };
  return { immutable: true, ended: [...ended, [since, now]], total: total + now - since, since: null };
}

export const totalAt = ({ total, since }: Outages, now: number): number => total + now - (since ?? now);

/**
 * Returns when the first ended outage began that came after the first `earlier` µs of outage time. Undefined
 * if there is none.
 */
export function firstAfter({ ended }: Outages, earlier: number): number | undefined {
  let sum = 0;
  return ended.find(([from, to]) => (sum += to - from) > earlier)?.[0];
}
