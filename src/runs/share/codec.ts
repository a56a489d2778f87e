// A run as the hash of an address: codec:length.payload. The payload is base64url of a CRC-32 and of JSON, deflated (d1)
// or as it is (j1, where a browser cannot deflate). A lesson (l1) and a figure's transcript (f1) are packed in the same way.
// Source: RFC 1951, RFC 4648 §5.
// Boundary: texts and bytes; readLink.ts reads the run in the JSON.
import { crc32 } from './crc32';
import { limits } from './refusal';
import type { ShareRefusal } from './refusal';
import { printRun, mayFit } from './printRun';
import type { SharedRun } from './run';

const CHECK_BYTES = 4;
const MAX_PAYLOAD_LENGTH = 2 * limits.bytes; // no packing makes more of so many bytes
const MAX_LENGTH_DIGITS = 6; // characters

type Codec = 'd1' | 'j1' | 'l1' | 'f1';

/** Encodes a run as the hash of a URL. Returns null if the run is too large for a link. */
export async function printLink(run: SharedRun): Promise<string | null> {
  if (!mayFit(run, limits.bytes)) return null;
  const plain = new TextEncoder().encode(JSON.stringify(printRun(run)));
  if (plain.length > limits.bytes) return null;
  const canPack = typeof CompressionStream === 'function';
  const data = canPack ? await through(new CompressionStream('deflate-raw'), plain, Infinity) : plain;
  return data && printPayload(canPack ? 'd1' : 'j1', data);
}

function printPayload(codec: Codec, data: Uint8Array): string {
  const bytes = new Uint8Array(CHECK_BYTES + data.length);
  new DataView(bytes.buffer).setUint32(0, crc32(data));
  bytes.set(data, CHECK_BYTES);
  const payload = toBase64(bytes);
  return `${codec}:${payload.length.toString(36)}.${payload}`;
}

/**
 * Compresses a text into the hash of a URL. Returns null if the text is too large, or if the browser cannot
 * compress.
 */
export async function pack(codec: Codec, text: string): Promise<string | null> {
  const plain = new TextEncoder().encode(text);
  if (plain.length > limits.bytes || typeof CompressionStream !== 'function') return null;
  const data = await through(new CompressionStream('deflate-raw'), plain, Infinity);
  return data && printPayload(codec, data);
}

export const printLessonLink = (lesson: string): Promise<string | null> => pack('l1', lesson);

export const readLessonLink = (text: string): Promise<{ readonly text: string } | ShareRefusal> =>
  unpack(text, ['l1']);

export const isTranscriptLink = (text: string): boolean => /^f1(?::|%(?:25)*3a)/i.test(text);

export async function unpack(
  input: string,
  codecs: readonly Codec[],
): Promise<{ readonly text: string } | ShareRefusal> {
  const text = unescaped(input);
  const [, name = '', length = '', rest = ''] =
    /^([a-z]\d{1,3}):([^.]*)\.?(.*)$/.exec(text.replace(/[^\w:.-]+/g, '')) ?? [];
  if (name === '') return { why: 'damaged' };
  const codec = codecs.find((known) => known === name);
  if (!codec) return { why: 'unknownCodec', codec: name };
  if (rest === '' && length.length <= MAX_LENGTH_DIGITS) return { why: 'cutShort', have: 0, need: 0 };
  if (!/^[1-9a-z][0-9a-z]*$/.test(length) || length.length > MAX_LENGTH_DIGITS) return { why: 'damaged' };
  const need = Number.parseInt(length, 36);
  if (need > MAX_PAYLOAD_LENGTH) return { why: 'tooLarge', limit: limits.bytes };
  const data = dataOf(rest.replace(/[:.]+/g, '').slice(0, need), need);
  return data ? plainText(codec, data) : damage(text.slice(text.indexOf('.') + 1), need);
}

/** Returns the bytes of a payload, or null if it has another length or another checksum. */
function dataOf(payload: string, need: number): Uint8Array | null {
  const bytes = payload.length === need ? fromBase64(payload) : null;
  if (!bytes || bytes.length < CHECK_BYTES) return null;
  const data = bytes.subarray(CHECK_BYTES);
  return new DataView(bytes.buffer).getUint32(0) === crc32(data) ? data : null;
}

/**
 * Undoes percent escapes in a link, and removes white space. Mail, chats and Markdown escape characters,
 * break lines, and add quotes, brackets and parameters. A payload has no other foreign character, and what
 * follows it is beyond its length.
 */
function unescaped(input: string): string {
  let text = input;
  for (let pass = 0; pass < 3; pass += 1)
    // some programs escape what is escaped already
    text = text.replace(/%[\da-f]{2}/gi, (code) => String.fromCharCode(Number.parseInt(code.slice(1), 16)));
  return text.replace(/\s+/g, '');
}

/**
 * Returns why a link's payload is invalid: `cutShort` if its end is missing, even if other text follows, or
 * `damaged` if a character within is wrong. `need` is the length that the link states.
 */
function damage(rest: string, need: number): ShareRefusal {
  const [own = ''] = /^[\w-]*/.exec(rest) ?? [];
  const isWhole = /^(?:[\w-]*[^\w&-])?[\w-]+$/.test(rest.slice(0, need)) && rest.length >= need;
  return isWhole ? { why: 'damaged' } : { why: 'cutShort', have: own.length, need };
}

async function plainText(codec: Codec, data: Uint8Array): Promise<{ readonly text: string } | ShareRefusal> {
  if (codec !== 'j1' && typeof DecompressionStream !== 'function') return { why: 'noUnpacking' };
  try {
    const plain =
      codec === 'j1' ? data : await through(new DecompressionStream('deflate-raw'), data, limits.bytes);
    if (!plain || plain.length > limits.bytes) return { why: 'tooLarge', limit: limits.bytes };
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(plain) };
  } catch {
    return { why: 'damaged' };
  }
}

/**
 * Pipes bytes through a stream and returns the output. Returns null as soon as that is longer than `limit`
 * bytes, so that the rest is not even unpacked.
 */
async function through(
  stream: CompressionStream | DecompressionStream,
  bytes: Uint8Array,
  limit: number,
): Promise<Uint8Array | null> {
  const reader = new Blob([bytes as Uint8Array<ArrayBuffer>]).stream().pipeThrough(stream).getReader();
  const parts: Uint8Array[] = [];
  let total = 0;
  for (;;) {
    const { done, value } = (await reader.read()) as ReadableStreamReadResult<Uint8Array>;
    if (done) return joined(parts, total);
    total += value.length;
    if (total > limit) {
      await reader.cancel();
      return null;
    }
    parts.push(value);
  }
}

function joined(parts: readonly Uint8Array[], total: number): Uint8Array {
  const all = new Uint8Array(total);
  let offset = 0;
  for (const part of parts) {
    all.set(part, offset);
    offset += part.length;
  }
  return all;
}

function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Decodes base64url. Returns null unless the text is exactly what toBase64 writes. */
function fromBase64(text: string): Uint8Array<ArrayBuffer> | null {
  if (!/^[\w-]*$/.test(text) || text.length % 4 === 1) return null;
  const bytes = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
    character.charCodeAt(0),
  );
  return toBase64(bytes) === text ? bytes : null;
}
