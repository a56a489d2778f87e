// Fills in what poorer forms lack: today's wording for Redis 3 and 4, and the writer's role for syslog and Windows.
import { readMessage } from '../../../engine/log/read';
import type { LogEvent, LogEventType } from '../../../engine/log/table';

const wordings: readonly (readonly [RegExp, string])[] = [
  [
    /^Server started, Redis version (\S+)$/,
    'Redis version=$1, bits=64, commit=00000000, modified=0, pid=0, just started',
  ],
  [/^The server is now ready to accept connections/, 'Ready to accept connections'],
  [/^SLAVE OF/, 'REPLICAOF'],
  [/SLAVE/g, 'REPLICA'],
  [/Slave/g, 'Replica'],
  [/slave/g, 'replica'],
];

export function eventOf(message: string): LogEvent | null {
  const event = readMessage(message);
  if (event || !/slave|server/i.test(message)) return event;
  return readMessage(wordings.reduce((text, [old, present]) => text.replace(old, present), message));
}

/** Only a server with this role writes them. */
const letters: Partial<Record<LogEventType, string>> = {
  sentinelId: 'X',
  madeMaster: 'M',
  handoverTaken: 'M',
  replidShifted: 'M',
  epochWon: 'M',
  voteGranted: 'M',
  madeReplica: 'S',
  masterTurnsReplica: 'S',
  connecting: 'S',
  reconnecting: 'S',
  connectFailed: 'S',
  masterTimedOut: 'S',
  electionDelayed: 'S',
};

/** These count only while no role is known. A replica that starts says so in its next line. */
const firstLetters: typeof letters = { ready: 'M', syncAsked: 'M', replicaLost: 'M', masterLost: 'S' };

/** The letter that the line would have had, or nothing. */
export function letterOf(event: LogEvent | null, hasRole: boolean): string {
  if (!event) return '';
  if (/^[+-]/.test(event.type) || (event.type === 'running' && event.mode === 'sentinel')) return 'X';
  return letters[event.type] ?? (hasRole ? '' : (firstLetters[event.type] ?? ''));
}

/** A process that begins with such a line was forked for a snapshot. */
export const isOfChild = (message: string): boolean =>
  /^(?:DB saved|BGSAVE done|Child |Parent agreed|Concatenating|SYNC append|Write error|Failed opening)|CoW|copy-on-write|temp(?:orary)? (?:DB|AOF)/.test(
    message,
  );
