// Between text (UTF-8) and the engine's byte strings, whose characters are at most 0xFF.
// Boundary: the engine and rediscli see byte strings only; files, consoles and JSON see text.

const BEYOND_ASCII = /[^\0-\x7f]/;
const CHUNK = 8192; // arguments of one call

export function toBytes(text: string): string {
  if (!BEYOND_ASCII.test(text)) return text;
  const codes = new TextEncoder().encode(text);
  let bytes = '';
  for (let at = 0; at < codes.length; at += CHUNK)
    bytes += Reflect.apply(String.fromCharCode, null, codes.subarray(at, at + CHUNK));
  return bytes;
}

export function codesOf(bytes: string): Uint8Array<ArrayBuffer> {
  const codes = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at++) codes[at] = bytes.charCodeAt(at);
  return codes;
}

const lenient = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Decodes a byte string, or returns null if it is not UTF-8. A decoder that throws would take far longer on
 * binary data.
 */
export function toText(bytes: string): string | null {
  if (!BEYOND_ASCII.test(bytes)) return bytes;
  const text = lenient.decode(codesOf(bytes));
  // Each mistake has become U+FFFD, which the bytes may also spell themselves.
  return text.split('\ufffd').length === bytes.split('\xef\xbf\xbd').length ? text : null;
}

/** Converts a byte string for JSON: to text if it is UTF-8, or else to base64. */
export function toJson(bytes: string): string | { readonly base64: string } {
  return toText(bytes) ?? { base64: btoa(bytes) };
}

/** Reads what toJson has written; null when it is neither. */
export function fromJson(value: unknown): string | null {
  if (typeof value === 'string') return toBytes(value);
  const { base64 } = (typeof value === 'object' ? (value ?? {}) : {}) as { readonly base64?: unknown };
  if (typeof base64 !== 'string') return null;
  try {
    return atob(base64);
  } catch {
    return null;
  }
}
