// The range of the Traffic slider, and the capacity that its quiet line names. Both in requests a second.
import { SLOW_US } from '../../../runs/share/traffic';

const SECOND_US = 1_000_000;
/** The slider ends where so many servers are fully loaded. */
const SERVERS = 6;
/** The highest rate that a world can begin with. */
const MOST = 10_000;
/** It has at least so many steps, each a power of ten. */
const STEPS = 30;

/** `rates` are those that the run has. The range includes them all. */
export function scaleOf(commandTimeUs: number, rates: readonly number[]) {
  const usual = Math.min((SERVERS * SECOND_US) / commandTimeUs, MOST);
  const most = rates.reduce((highest, rate) => Math.max(highest, rate), usual);
  const step = 10 ** Math.max(0, Math.floor(Math.log10(most / STEPS)));
  return { step, max: Math.ceil(most / step) * step };
}

/** Such as "100", or "100–200" if the servers differ. Null unless all are slowed, each to one request a second or more. */
export function capacityOf(commandTimesUs: readonly number[], print: (n: number) => string): string | null {
  if (commandTimesUs.length === 0 || commandTimesUs.some((us) => us < SLOW_US || us > SECOND_US)) return null;
  const capacities = commandTimesUs.map((us) => Number((SECOND_US / us).toPrecision(2)));
  return [...new Set([Math.min(...capacities), Math.max(...capacities)])].map(print).join('–');
}
