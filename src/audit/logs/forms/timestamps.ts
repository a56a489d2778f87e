// Parses the timestamps of log lines into milliseconds, and guesses the year where they have none.
// Boundary: a time without a zone is read as UTC, so that it prints as it was written.

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const DAY_MS = 86_400_000;
const HALF_YEAR_MS = 183 * DAY_MS;
const MAX_SEARCHED_LENGTH = 100_000;
/**
 * Matches a date with its year: in a timestamp of Redis or of a log collector, or in a sentinel's "not
 * before".
 */
const FULL_DATE =
  /(?<=\d(?::[MSCX]|\]) )\d\d \w{3} 20\d\d(?= )|\b20\d\d-\d\d-\d\d(?=[T ]\d)|(?<=before \w{3} )\w{3} [ \d]\d [\d:]{8} 20\d\d/;

/**
 * Returns the latest time that a timestamp without a year can mean: half a year after a full date in these
 * texts, or else two days from now.
 */
export function latestPlausibleTime(texts: readonly string[], now: number): number {
  const dates = texts
    .map((text) => FULL_DATE.exec(text.slice(0, MAX_SEARCHED_LENGTH))?.[0] ?? '')
    .map((date) => Date.parse(date.includes(' ') ? `${date} UTC` : date));
  const date = dates.find((one) => !Number.isNaN(one));
  return date === undefined ? now + 2 * DAY_MS : date + HALF_YEAR_MS;
}

export interface TimestampParser {
  /** Returns the time in milliseconds, or NaN if the timestamp is not valid. */
  readonly timeIn: (stamp: string) => number;
  /** Whether a year had to be guessed for any timestamp so far. */
  readonly hasGuessed: () => boolean;
}

/**
 * Creates a parser for the timestamps of one text. A date without a year gets the year that puts it nearest
 * to the previous date, and keeps it when it occurs again. The first such date is not later than `horizon`.
 */
export function createTimestampParser(horizon: number): TimestampParser {
  const days = new Map<string, number>();
  let latest: number | null = null;
  function dayIn(date: string): number {
    const month = MONTHS.findIndex((name) => date.includes(name));
    const [day = NaN, year] = (date.match(/\d+/g) ?? []).map(Number);
    if (month < 0) return NaN;
    if (year !== undefined) return Date.UTC(year, month, day);
    const limit = latest === null ? horizon : latest + HALF_YEAR_MS;
    const last = new Date(limit).getUTCFullYear();
    latest = Date.UTC(Date.UTC(last, month, day) <= limit ? last : last - 1, month, day);
    return latest;
  }
  function timeIn(stamp: string): number {
    const found = /^(\d\d? \w{3}(?: \d{4})?|\w{3} +\d\d?) (\d\d):(\d\d):(\d\d(?:\.\d{1,3})?)\d*$/.exec(stamp);
    if (!found) return parseIsoTime(stamp);
    const date = found[1] ?? '';
    let day = days.get(date);
    if (day === undefined) days.set(date, (day = dayIn(date)));
    return day + Math.round(((Number(found[2]) * 60 + Number(found[3])) * 60 + Number(found[4])) * 1000);
  }
  return { timeIn, hasGuessed: () => latest !== null };
}

function parseIsoTime(stamp: string): number {
  if (/^\d{13}$/.test(stamp)) return Number(stamp);
  const [, day, time, zone = 'Z'] = /^(\d{4}-\d\d-\d\d)[T ]([\d:.]+)(Z|[+-]\d\d:?\d\d)?$/.exec(stamp) ?? [];
  return day ? Date.parse(`${day}T${time}${zone.replace(/(\d\d)(\d\d)/, '$1:$2')}`) : NaN;
}
