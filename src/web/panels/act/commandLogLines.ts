// Filters, shortens and prints the lines of the command log, for the Details tab and for Share.
import { OPERATOR, readable } from '../../../i18n/formatting/wire.ts';
import type { SlotlessLabels } from '../../../i18n/index.ts';
import { echoed } from '../../../runs/rediscli/echo.ts';
import { formatReply } from '../../../runs/rediscli/index.ts';
import { withLetters } from '../../../runs/transcript/words.ts';
import { headOfCommand, headOfReply } from '../../../runs/rediscli/head.ts';
import type { Reply } from '../../../runs/rediscli/index.ts';
import type { SaidLine } from '../../store/index.ts';

/** Formats a line of the command log as a terminal would show it. */
export function formatCommandLogLine(line: SaidLine, { ended }: SlotlessLabels['said']): string {
  switch (line.type) {
    case 'sent':
      return line.to === OPERATOR
        ? `$ ${line.argv.join(' ')}`
        : `${line.to}> ${readable(line.argv.map(echoed).join(' '))}`;
    case 'answered':
      return withLetters(readable(formatReply(line.reply, line.argv)));
    case 'printed':
      return line.text;
    case 'ended':
      return ended(line.ok);
  }
}

/**
 * Keeps the commands that `server` was sent or has answered, with their output, and those of redis-cli
 * --cluster, which talks to all servers. Null keeps every line.
 */
export function linesAboutServer(server: string | null, lines: readonly SaidLine[]): readonly SaidLine[] {
  if (server === null) return lines;
  const commands: SaidLine[][] = [];
  for (const line of lines) {
    if (line.type === 'sent' || commands.length === 0) commands.push([]);
    commands.at(-1)?.push(line);
  }
  const concerns = (line: SaidLine): boolean =>
    line.type === 'sent'
      ? line.to === server || line.to === OPERATOR
      : line.type !== 'answered' || line.by === server;
  return commands.filter((command) => command.some(concerns)).flat();
}

/**
 * Returns the server to name beside a reply. Returns null if the line is no reply, or if the previous line
 * already names that server.
 */
export const replySenderLabel = (line: SaidLine, before: SaidLine | undefined): string | null =>
  line.type === 'answered' && !(before?.type === 'sent' && before.to === line.by) ? line.by : null;

/** The size above which a command or a reply is shortened in the command log. The reply to INFO ALL fits. */
const MAX_LOG_LINE_BYTES = 20_000;

const sum = (sizes: readonly number[]): number => sizes.reduce((all, size) => all + size, 0);

function replySize(reply: Reply): number {
  if (reply.type === 'bulk') return reply.value?.length ?? 0;
  if ('text' in reply) return reply.text.length;
  const parts = 'items' in reply ? (reply.items ?? []) : 'pairs' in reply ? reply.pairs.flat() : [];
  return parts.length + sum(parts.map(replySize));
}

/**
 * Cuts a command or reply that is so large that rendering it would freeze the page. Returns any other line
 * itself.
 */
export function truncateLogLine(line: SaidLine): SaidLine {
  if (line.type === 'sent' && sum(line.argv.map(({ length }) => length)) > MAX_LOG_LINE_BYTES)
    return { ...line, argv: headOfCommand(line.argv) };
  if (line.type === 'answered' && replySize(line.reply) > MAX_LOG_LINE_BYTES)
    return { ...line, reply: headOfReply(line.reply) };
  return line;
}
