// SHA-256, with which a file names the password of a user. Source: FIPS 180-4. Boundary: a byte string in, hex digits out.

const primes = Array.from({ length: 310 }, (_, i) => i + 2).filter((n, _, all) =>
  all.every((other) => other >= n || n % other !== 0),
);

/** The first 32 bits of the fraction of a root. In integers, since engines may round Math.cbrt differently. */
function fractionOf(prime: number, degree: bigint): number {
  const scaled = BigInt(prime) << (32n * degree);
  let root = 0n;
  for (let bit = 1n << 36n; bit > 0n; bit >>= 1n) if ((root | bit) ** degree <= scaled) root |= bit;
  return Number(BigInt.asIntN(32, root));
}

const rotate = (word: number, by: number): number => (word >>> by) | (word << (32 - by));

function compress(hash: readonly number[], block: DataView, constants: readonly number[]): number[] {
  const words = Array.from({ length: 16 }, (_, i) => block.getInt32(4 * i));
  const back = (by: number): number => words.at(-by) ?? 0;
  while (words.length < 64) {
    const far = rotate(back(15), 7) ^ rotate(back(15), 18) ^ (back(15) >>> 3);
    const near = rotate(back(2), 17) ^ rotate(back(2), 19) ^ (back(2) >>> 10);
    words.push((back(16) + far + back(7) + near) | 0);
  }
  const mixed = words.reduce(([a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0], word, i) => {
    const choice = (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g));
    const majority = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    const sum = h + choice + (constants[i] ?? 0) + word;
    return [(sum + majority) | 0, a, b, c, (d + sum) | 0, e, f, g];
  }, hash);
  return hash.map((word, i) => (word + (mixed[i] ?? 0)) | 0);
}

export function sha256(bytes: string): string {
  const padded = new DataView(new ArrayBuffer(64 * Math.ceil((bytes.length + 9) / 64)));
  for (let i = 0; i < bytes.length; i++) padded.setUint8(i, bytes.charCodeAt(i));
  padded.setUint8(bytes.length, 0x80);
  padded.setBigUint64(padded.byteLength - 8, BigInt(8 * bytes.length));
  const constants = primes.map((prime) => fractionOf(prime, 3n));
  let hash = primes.slice(0, 8).map((prime) => fractionOf(prime, 2n));
  for (let at = 0; at < padded.byteLength; at += 64)
    hash = compress(hash, new DataView(padded.buffer, at, 64), constants);
  return hash.map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
}
