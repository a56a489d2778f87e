// Draws the icon of index.html as a PNG, for home screens. It fills its square, and the ring is inside the part that masks keep.
import { crc32, deflateSync } from 'node:zlib';

const paper = [0xfb, 0xfa, 0xf7];
/** In degrees, clockwise from the top. */
const arcs = [
  { from: 0, to: 120, colour: [0x2b, 0x6b, 0xe0] },
  { from: 135, to: 225, colour: [0x0a, 0x80, 0x5f] },
  { from: 240, to: 345, colour: [0xae, 0x64, 0x0b] },
];
/** As shares of the side. A mask keeps a radius of 0.4. */
const [INNER, OUTER] = [0.19, 0.33];

function pixel(x: number, y: number, size: number): readonly number[] {
  const radius = Math.hypot(x, y);
  const angle = ((Math.atan2(x, -y) * 180) / Math.PI + 360) % 360;
  for (const { from, to, colour } of arcs) {
    const toEnd = (Math.min(angle - from, to - angle) * Math.PI * radius) / 180;
    const cover = Math.min(1, 0.5 + Math.min(radius - INNER * size, OUTER * size - radius, toEnd));
    if (cover > 0) return colour.map((part, i) => Math.round(part * cover + (paper[i] ?? 0) * (1 - cover)));
  }
  return paper;
}

const uint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

export function icon(size: number): Buffer {
  const steps = Array.from({ length: size }, (_, i) => i + 0.5 - size / 2);
  const rows = steps.map((y) => Buffer.from([0, ...steps.flatMap((x) => pixel(x, y, size))])); // 0: no filter
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', Buffer.concat([uint32(size), uint32(size), Buffer.from([8, 2, 0, 0, 0])])), // 8-bit RGB
    chunk('IDAT', deflateSync(Buffer.concat(rows))),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}
