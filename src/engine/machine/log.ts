// A line of a server's log. Source: serverLogRaw. Boundary: the form of a line; the machine's time zone is UTC.

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec';
const DAY = 86_400_000;
const padded = (number: number, length = 2): string => String(Math.floor(number)).padStart(length, '0');

/** Formats a time as the log does: `26 Dec 2026 10:31:16.133`. Source: Howard Hinnant's civil_from_days. */
export function timeText(unixMs: number): string {
  const days = Math.floor(unixMs / DAY) + 719_468;
  const ofEra = days % 146_097;
  const year = Math.floor(
    (ofEra - Math.floor(ofEra / 1460) + Math.floor(ofEra / 36_524) - Math.floor(ofEra / 146_096)) / 365,
  );
  const ofYear = ofEra - (365 * year + Math.floor(year / 4) - Math.floor(year / 100));
  const fromMarch = Math.floor((5 * ofYear + 2) / 153);
  const day = ofYear - Math.floor((153 * fromMarch + 2) / 5) + 1;
  const fullYear = Math.floor(days / 146_097) * 400 + year + (fromMarch >= 10 ? 1 : 0);
  const ms = unixMs % DAY;
  const clock = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60].map((part) => padded(part)).join(':');
  return `${padded(day)} ${months.split(' ')[(fromMarch + 2) % 12]} ${fullYear} ${clock}.${padded(ms % 1000, 3)}`;
}

/** The role in a log line. C: it has not begun to serve · M: master · S: replica · X: sentinel. */
export type LogRole = 'C' | 'M' | 'S' | 'X';

/** Formats a whole log line. `entry` begins with its level: `*` notice, `#` warning. */
export const logLine = (pid: number, role: LogRole, unixMs: number, entry: string): string =>
  `${pid}:${role} ${timeText(unixMs)} ${entry}`;
