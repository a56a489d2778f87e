// The playback speeds that the user can choose, in virtual seconds per real second.
/** The speeds in the time bar's select box. */
export const listedSpeeds: readonly number[] = [0.01, 0.1, 0.5, 1, 10];

/** The speeds through which the < and > keys step. */
const keyboardSpeeds = [
  0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100,
] as const;

/** Returns the next faster or slower playback speed, or the same one at the end of the range. */
export function nextSpeed(now: number, faster: boolean): number {
  const next = faster
    ? keyboardSpeeds.find((speed) => speed > now * 1.01)
    : keyboardSpeeds.findLast((speed) => speed < now * 0.99);
  return next ?? now;
}
