// How the time of a suite divides among the areas.
import { areaOf, areas } from './areas.mjs';

/** @param {readonly { ms: number }[]} parts */
const totalMs = (parts) => parts.reduce((total, { ms }) => total + ms, 0);

/**
 * Steps that run side by side share the time of their stage, and files that of their step, each in proportion to its own.
 * @param {readonly { name: string, ms: number, tally: import('./tally.mjs').Tally }[]} steps
 */
export function splitByArea(steps) {
  const share = Math.max(...steps.map(({ ms }) => ms)) / (totalMs(steps) || 1);
  return steps.flatMap((step) => {
    const parts = step.tally.files?.length ? step.tally.files : [step];
    const factor = (share * step.ms) / (totalMs(parts) || 1);
    return parts.map(({ name, ms }) => ({ area: areaOf(name)?.name ?? '', ms: ms * factor }));
  });
}

/** @param {readonly { ms: number }[]} parts */
const minutes = (parts) => (totalMs(parts) / 60_000).toFixed(1);

/** @param {Pick<import('./tally.mjs').Tally, 'times'>} tally */
export function minutesLine({ times = [] }) {
  const parts = areas.flatMap(({ name }) => {
    const own = times.filter(({ area }) => area === name);
    return own.length > 0 ? `${name} ${minutes(own)}` : [];
  });
  return `${minutes(times)} minutes: ${parts.join(', ')}`;
}
