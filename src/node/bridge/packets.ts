// Cuts a stream of bytes into packets of the bus. Each packet says how long it is. Source: SPEC G14; clusterReadHandler.
// Boundary: the engine says whether a packet is valid. One that cannot be is handed on alone, and nothing after it.
import { Buffer } from 'node:buffer';

const SIGNATURE = Buffer.from('RCmb');
const LENGTH_AT = 4;
const HEAD = 8; // signature and length
const MIN_PACKET_BYTES = 2256;
/**
 * The longest packet that is accepted. A real server takes up to 4 GB, but nothing on the bus is that long.
 */
const MAX_PACKET_BYTES = 64 * 1024 * 1024;

export interface Cut {
  readonly packets: readonly Buffer[];
  readonly rest: Buffer;
}

export function cutPackets(before: Buffer, bytes: Buffer): Cut {
  let rest = before.length === 0 ? bytes : Buffer.concat([before, bytes]);
  const packets: Buffer[] = [];
  while (rest.length >= HEAD) {
    const length = rest.readUInt32BE(LENGTH_AT);
    const isOne =
      rest.subarray(0, LENGTH_AT).equals(SIGNATURE) &&
      length >= MIN_PACKET_BYTES &&
      length <= MAX_PACKET_BYTES;
    if (!isOne) return { packets: [...packets, rest.subarray(0, HEAD)], rest: Buffer.alloc(0) };
    if (rest.length < length) break;
    packets.push(rest.subarray(0, length));
    rest = rest.subarray(length);
  }
  return { packets, rest };
}
