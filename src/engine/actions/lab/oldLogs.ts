// Reduces a server's log to what an earlier release printed, if a line of that release has started the
// server. Source: SPEC T19 (ours).
// Later lines may read the log. And each print is an event, so one more changes the message numbers that
// `tamper` uses.
import type { LogEntry } from '../../logging/logs';

/**
 * Matches the log lines that rules 4 printed: start, end, the cluster's state, a promotion by command, and a
 * sentinel's events. The match is all that the line had.
 */
const OF_RULES_4 =
  /^. (?:(?:oO0|\w+ version=|Running mode|Sentinel ID|Node configuration loaded|No cluster configuration|Ready to accept|Cluster state changed|\w+ is now ready to exit|[+-][a-z]).*|\w+ MODE enabled|User requested shutdown\.{3}|\w+ \S+ crashed by signal: 11)/;

/**
 * Matches the log lines that releases before rules 8 did not print: those about keys in slots that the node
 * does not own.
 */
const SINCE_RULES_8 = /^. (?:I have keys for|Deleting keys in dirty slot) /;

/**
 * Returns the log entries as the release with these rules printed them. Under rules 4, the last lines had the
 * time and the role of `now`, when the process was gone.
 */
export function printedUnder(
  rules: number | undefined,
  logged: readonly LogEntry[],
  now: Pick<LogEntry, 'unixMs' | 'role'>,
): readonly LogEntry[] {
  if (rules === undefined || rules > 7) return logged;
  const entries = logged.filter(({ text }) => !SINCE_RULES_8.test(text));
  if (rules > 5) return entries;
  if (rules === 5) return entries.filter(({ isAttempt }) => !isAttempt);
  return entries.flatMap((entry) => {
    const text = OF_RULES_4.exec(entry.text)?.[0];
    return text === undefined
      ? []
      : [{ ...entry, text, ...(/^. User req|bye bye|crashed by/.test(text) && now) }];
  });
}
