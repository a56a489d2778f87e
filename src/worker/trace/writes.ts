// Keeps the latest writes of each server, so that a trace can show a lost write with its reply and its
// replication.
// Boundary: older writes are dropped, and their loss is then drawn without messages.
import type { ServerMessage } from '../../engine';
import type { Sent } from './types';

interface Write {
  readonly key: string;
  readonly offset: number;
  readonly request: Sent;
}

/** The latest writes of each server, by its process index. */
export type Writes = Map<number, Write[]>;

const MOST_WRITES = 20_000;
/** A master replicates a write within this time of its reply. */
const COPIED_WITHIN = 100_000;

export const createWrites = (): Writes => new Map();

export function onWrite(writes: Writes, request: Sent, { key, offset }: Omit<Write, 'request'>): void {
  const own = writes.get(request.to) ?? [];
  writes.set(request.to, own);
  if (own.push({ key, offset, request }) > MOST_WRITES) own.splice(0, MOST_WRITES / 4);
  const turn = request.answer?.batch ?? [];
  for (const sent of turn) if (sent.message.kind === 'stream') onCopy(writes, sent, sent.message);
}

/**
 * Links a message of the replication stream to the writes that it carries. Returns the request of the first
 * such write, or null.
 */
export function onCopy(
  writes: Writes,
  sent: Sent,
  stream: Extract<ServerMessage, { kind: 'stream' }>,
): Sent | null {
  const own = writes.get(sent.from) ?? [];
  let first: Sent | null = null;
  for (let i = own.length - 1; i >= 0; i--) {
    const { key, offset, request } = own[i] as Write;
    if (offset <= stream.offset - stream.bytes || sent.at - (request.answer?.at ?? 0) > COPIED_WITHIN) break;
    const isNew = !request.copies?.some(({ to }) => to === sent.to);
    if (!isNew || offset > stream.offset || !stream.commands.some((argv) => argv.includes(key))) continue;
    (request.copies ??= []).push(sent);
    first = request;
  }
  return first;
}

export const writeOf = (writes: Writes, server: number, lost: Omit<Write, 'request'>): Sent | null =>
  writes.get(server)?.findLast(({ key, offset }) => key === lost.key && offset === lost.offset)?.request ??
  null;
