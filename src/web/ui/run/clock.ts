// Formats virtual times and playback speeds for the time bar.
import { speedText } from '../../../i18n/index.ts';

/** Formats a time to a tenth of a second, such as "0:09.7". */
export function clockText(us: number): string {
  const tenths = Math.floor(us / 100_000);
  const seconds = (tenths % 600) / 10;
  return `${Math.floor(tenths / 600)}:${seconds.toFixed(1).padStart(4, '0')}`;
}

/** Formats a time to the microsecond, such as "0:09.682 114". */
export function exactClockText(us: number): string {
  const digits = String(us % 1_000_000).padStart(6, '0');
  return `${clockText(us).slice(0, -2)}.${digits.slice(0, 3)} ${digits.slice(3)}`;
}

const SLOW_MOTION_BELOW = 0.095;

/**
 * Formats a continuously changing speed, rounded down to a few steps. Below a tenth it returns the label
 * `slowMotion`.
 */
export function roundedSpeedText(speed: number, slowMotion: string): string {
  if (speed < SLOW_MOTION_BELOW) return slowMotion;
  const rounds = [0.1, 0.25, 0.5, 1, 2, 5, 10, 20, 50, 100];
  return speedText(rounds.findLast((round) => speed >= round * 0.95) ?? speed);
}
