// The id of a stream's entry: two unsigned numbers of 64 bits. Source: SPEC K60; streamID, streamGenericParseIDOrReply.

/** The id of a stream's entry, as 32 hexadecimal digits, so that ids compare as texts do. */
export type StreamId = string;

export const MAX_ID_NUMBER = 2n ** 64n - 1n;
export const MIN_ID: StreamId = '0'.repeat(32);
export const MAX_ID: StreamId = 'f'.repeat(32);

export const idOfNumber = (value: bigint): StreamId => value.toString(16).padStart(32, '0');
export const numberOfId = (id: StreamId): bigint => BigInt(`0x${id}`);
export const idOf = (ms: bigint, seq: bigint): StreamId => idOfNumber((ms << 64n) | seq);
export const msOf = (id: StreamId): bigint => numberOfId(id.slice(0, 16));
export const seqOf = (id: StreamId): bigint => numberOfId(id.slice(16));
export const idText = (id: StreamId): string => `${msOf(id)}-${seqOf(id)}`;

export const idAfter = (id: StreamId): StreamId | null =>
  id === MAX_ID ? null : idOfNumber(numberOfId(id) + 1n);

export const idBefore = (id: StreamId): StreamId | null =>
  id === MIN_ID ? null : idOfNumber(numberOfId(id) - 1n);

const LONGEST = 127;
const written = /^[ \t-\r]*\+?(\d+)(?:-[ \t-\r]*\+?(\d+))?$/;

/** Parses `ms-seq`, or `ms` alone with that sequence number. Returns null for anything else. */
export function parseId(text: string, missingSeq = 0n): StreamId | null {
  const [, first, second] = (text.length <= LONGEST && written.exec(text)) || [];
  if (first === undefined) return null;
  const ms = BigInt(first);
  const seq = second === undefined ? missingSeq : BigInt(second);
  return ms > MAX_ID_NUMBER || seq > MAX_ID_NUMBER ? null : idOf(ms, seq);
}
