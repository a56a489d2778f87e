// A packet of the bus as one word: base64 of its bytes, with each run of equal bytes as its length and the byte. A packet is
// mostly zeros, so this is a tenth of its size. Boundary: the engine says what the bytes mean.

/**
 * The escape byte of the run-length encoding: a count (4 … 255) and the repeated byte follow it. This byte
 * itself is always encoded that way.
 */
const MARK = '\xa5';
const MIN_RUN_LENGTH = 4;
const MAX_RUN_LENGTH = 255;
const MAX_BYTES = 64 * 1024 * 1024;

export function pack(packet: string): string {
  let packed = '';
  for (let at = 0; at < packet.length;) {
    const byte = packet.charAt(at);
    let end = at + 1;
    while (end - at < MAX_RUN_LENGTH && packet.charAt(end) === byte && end < packet.length) end += 1;
    const isRun = end - at >= MIN_RUN_LENGTH || byte === MARK;
    packed += isRun ? MARK + String.fromCharCode(end - at) + byte : byte.repeat(end - at);
    at = end;
  }
  return btoa(packed);
}

/** Decodes a word that `pack` has made. Returns null if it is not a packet. */
export function unpack(word: string): string | null {
  const packed = fromBase64(word);
  if (packed === null) return null;
  let packet = '';
  for (let at = 0; at < packed.length; at++) {
    if (packed.charAt(at) !== MARK) packet += packed.charAt(at);
    else if (at + 2 >= packed.length) return null;
    else {
      packet += packed.charAt(at + 2).repeat(packed.charCodeAt(at + 1));
      at += 2;
    }
    if (packet.length > MAX_BYTES) return null;
  }
  return packet;
}

function fromBase64(word: string): string | null {
  try {
    return atob(word);
  } catch {
    return null;
  }
}
