// The speeds that a person can choose: virtual seconds in a second.
export const listedSpeeds: readonly number[] = [0.01, 0.1, 0.5, 1, 10];

/** The keyboard goes through all of these. */
const speeds = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100] as const;

/** The next slower or faster speed in the list. */
export function nextSpeed(now: number, faster: boolean): number {
  const next = faster
    ? speeds.find((speed) => speed > now * 1.01)
    : speeds.findLast((speed) => speed < now * 0.99);
  return next ?? now;
}
