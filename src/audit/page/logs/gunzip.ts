// Decompresses a gzip file, including one with several members, as `cat a.gz b.gz` makes. The browser's
// DecompressionStream checks the CRC but reads only one member. fflate checks nothing, so it only finds where
// the members begin.
import { Gunzip } from 'fflate';

type Bytes = Uint8Array<ArrayBuffer>;

/**
 * The size of an input chunk. It is small because a chunk is decompressed at once, and may grow a
 * thousandfold.
 */
const CHUNK_BYTES = 16_384;

/**
 * Returns the decompressed bytes, or null if there are more than `maxBytes`. Throws if the file is damaged.
 */
export async function gunzip(bytes: Bytes, maxBytes: number): Promise<Uint8Array | null> {
  try {
    return await unpack([bytes], maxBytes);
  } catch {
    const members = splitMembers(bytes, maxBytes);
    return members && unpack(members, maxBytes);
  }
}

function splitMembers(bytes: Bytes, maxBytes: number): Bytes[] | null {
  const starts = [0];
  let length = 0;
  const stream = new Gunzip((part) => void (length += part.length));
  stream.onmember = (offset) => void starts.push(offset);
  for (let sent = 0; sent < bytes.length; sent += CHUNK_BYTES) {
    stream.push(bytes.subarray(sent, sent + CHUNK_BYTES));
    if (length > maxBytes) return null;
  }
  return starts.map((start, index) => bytes.subarray(start, starts[index + 1]));
}

function readerOf(member: Bytes) {
  let sent = 0;
  const pieces = new ReadableStream<BufferSource>({
    pull: (stream) =>
      sent < member.length ? stream.enqueue(member.subarray(sent, (sent += CHUNK_BYTES))) : stream.close(),
  });
  return pieces.pipeThrough(new DecompressionStream('gzip')).getReader();
}

async function unpack(members: readonly Bytes[], maxBytes: number): Promise<Uint8Array | null> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for (const member of members) {
    const reader = readerOf(member);
    for (let step = await reader.read(); !step.done; step = await reader.read()) {
      length += step.value.length;
      if (length > maxBytes) return reader.cancel().then(() => null);
      parts.push(step.value);
    }
  }
  const all = new Uint8Array(length);
  for (const part of parts.toReversed()) all.set(part, (length -= part.length));
  return all;
}
