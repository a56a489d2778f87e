// Numbers as bytes, the most significant first.

export function writeInteger(value: bigint, size: number): string {
  let bytes = '';
  for (let at = size - 1; at >= 0; at--)
    bytes += String.fromCharCode(Number((value >> BigInt(8 * at)) & 255n));
  return bytes;
}

/** Reads big-endian bytes as an integer. Only the last eight count. */
export function readInteger(bytes: string, isSigned: boolean): number {
  let value = 0n;
  for (const byte of bytes) value = (value << 8n) | BigInt(byte.charCodeAt(0));
  const bits = Math.min(8 * bytes.length, 64);
  return Number(isSigned ? BigInt.asIntN(bits, value) : BigInt.asUintN(bits, value));
}

export function writeFloat(value: number, size: number): string {
  // JavaScript does not say which bits a NaN has.
  if (Number.isNaN(value)) return (size === 4 ? '\xff\xc0' : '\xff\xf8').padEnd(size, '\0');
  const view = new DataView(new ArrayBuffer(size));
  if (size === 4) view.setFloat32(0, value);
  else view.setFloat64(0, value);
  return String.fromCharCode(...new Uint8Array(view.buffer));
}

export function readFloat(bytes: string): number {
  const view = new DataView(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)).buffer);
  return bytes.length === 4 ? view.getFloat32(0) : view.getFloat64(0);
}
