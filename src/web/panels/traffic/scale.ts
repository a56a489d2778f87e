// Computes the range of the Traffic slider, and the server capacity shown with it, both in requests a second.
import { SLOW_US } from '../../../runs/scenarios/traffic.ts';

const SECOND_US = 1_000_000;
/** The number of servers that the slider's highest request rate loads fully. */
const SATURATED_SERVERS = 6;
/** The highest request rate that a world can begin with, in requests a second. */
const MAX_INITIAL_RATE = 10_000;
/** The smallest number of steps of the Traffic slider. The step size is a power of ten. */
const MIN_SLIDER_STEPS = 30;

/**
 * Returns the slider's maximum and step. The range includes all `rates`, which are those that the run uses.
 */
export function trafficSliderRange(commandTimeUs: number, rates: readonly number[]) {
  const defaultMax = Math.min((SATURATED_SERVERS * SECOND_US) / commandTimeUs, MAX_INITIAL_RATE);
  const highestRate = rates.reduce((highest, rate) => Math.max(highest, rate), defaultMax);
  const step = 10 ** Math.max(0, Math.floor(Math.log10(highestRate / MIN_SLIDER_STEPS)));
  return { step, max: Math.ceil(highestRate / step) * step };
}

/**
 * Formats the requests a second that one server can handle, such as "100", or "100–200" if the servers
 * differ. Null unless all servers are slowed and each still handles at least one request a second.
 */
export function formatCapacity(
  commandTimesUs: readonly number[],
  print: (n: number) => string,
): string | null {
  if (commandTimesUs.length === 0 || commandTimesUs.some((us) => us < SLOW_US || us > SECOND_US)) return null;
  const capacities = commandTimesUs.map((us) => Number((SECOND_US / us).toPrecision(2)));
  return [...new Set([Math.min(...capacities), Math.max(...capacities)])].map(print).join('–');
}
