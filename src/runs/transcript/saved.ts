// Text as people save it. UTF-8 and UTF-16 are read, with or without a mark; anything else is named, or read as the caller says.
// Boundary: bytes in, text out. What the text means, and where its lines end, is for the parsers.
import { decodeCp949 } from './cp949';
import { binaryFileKinds } from './fileKinds';

/** Why bytes cannot be read as text. The descriptions complete the words "it is". */
export type NotTextReason =
  /** Text in another encoding. `name` is the value for --encoding. */
  | { readonly why: 'encoding'; readonly name: string; readonly likely: string }
  /** Text that does not fit the encoding that was asked for. */
  | { readonly why: 'otherEncoding'; readonly name: string }
  | { readonly why: 'unknownEncoding'; readonly name: string }
  /** A file of a program, such as Word. */
  | { readonly why: 'notText'; readonly likely: string };

export const isNotText = (read: string | NotTextReason): read is NotTextReason => typeof read !== 'string';

const marks: readonly (readonly [mark: string, name: string])[] = [
  ['\xef\xbb\xbf', 'utf-8'],
  ['\xff\xfe', 'utf-16le'],
  ['\xfe\xff', 'utf-16be'],
];

/**
 * Decodes a file's bytes, or says why it cannot. `encoding` is a name such as cp949 or latin1; without it,
 * UTF-8 and UTF-16 are detected.
 */
export function readText(bytes: Uint8Array, encoding: string | null = null): string | NotTextReason {
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  const kind = binaryFileKinds.find(([magic]) => start.startsWith(magic));
  if (kind) return { why: 'notText', likely: kind[1] };
  if (encoding !== null) return decodeAs(bytes, encoding);
  const name = marks.find(([mark]) => start.startsWith(mark))?.[1] ?? unmarked(bytes);
  return decode(bytes, name) ?? guess(bytes);
}

/** Decodes bytes in an encoding, without the byte order mark. Returns null if they are invalid. */
function decode(bytes: Uint8Array, name: string): string | null {
  try {
    const decoder = new TextDecoder(name, { fatal: true });
    return decoder.encoding === 'euc-kr' ? decodeCp949(bytes, decoder) : decoder.decode(bytes);
  } catch {
    return null;
  }
}

/** Converts a common name of an encoding, such as ansi or cp949, to its label for TextDecoder. */
const labelOf = (name: string): string =>
  name
    .trim()
    .toLowerCase()
    .replace(/^(?:ansi|cp-?1252|iso-?latin-?1)$/, 'windows-1252')
    .replace(/^(?:cp|ms)-?(\d{3,4})$/, 'windows-$1')
    .replace('windows-932', 'shift_jis')
    .replace('windows-936', 'gbk')
    .replace('windows-950', 'big5');

function decodeAs(bytes: Uint8Array, name: string): string | NotTextReason {
  const label = labelOf(name);
  if (decode(new Uint8Array(), label) === null) return { why: 'unknownEncoding', name };
  return decode(bytes, label) ?? { why: 'otherEncoding', name };
}

/**
 * Detects UTF-8 or UTF-16 without a byte order mark. In UTF-16 every second byte of plain English is zero,
 * and in UTF-8 none is.
 */
function unmarked(bytes: Uint8Array): string {
  const sample = bytes.subarray(0, 1000);
  const zeros = [0, 0];
  sample.forEach((byte, at) => byte === 0 && (zeros[at % 2] = (zeros[at % 2] ?? 0) + 1));
  const [even = 0, odd = 0] = zeros;
  if (Math.max(even, odd) * 4 < sample.length) return 'utf-8';
  return odd > even ? 'utf-16le' : 'utf-16be';
}

const latin = { name: 'latin1', likely: 'Latin-1 (Windows calls it ANSI)' };

/** The legacy encodings that are guessed, each with the letters that a right decoding would give. */
const scripts = [
  { name: 'shift_jis', likely: 'Japanese (Shift JIS)', letters: /[ぁ-んァ-ヶ]/g },
  { name: 'cp949', likely: 'Korean (CP949, also called EUC-KR)', letters: /[가-힣]/g },
  { name: 'windows-1251', likely: 'Cyrillic (Windows-1251)', letters: /[а-я]/g },
  { name: 'gbk', likely: 'Chinese (GBK)', letters: /[一-龥]/g },
] as const;

function guess(bytes: Uint8Array): NotTextReason {
  const isHigh = (at: number): boolean => (bytes[at] ?? 0) > 0x7f;
  const high = [...bytes.keys()].filter(isHigh);
  // In Latin letters with accents stand alone, elsewhere a letter is two such bytes, or a word is made of them.
  const alone = high.filter((at) => !isHigh(at - 1) && !isHigh(at + 1)).length;
  const { name, likely } = alone * 2 > high.length ? latin : (scripts.find(fits) ?? latin);
  return { why: 'encoding', name, likely };

  function fits({ name: label, letters }: (typeof scripts)[number]): boolean {
    const text = decode(bytes, labelOf(label)) ?? '';
    const others = text.replaceAll(/[\0-\x7f]/g, '');
    return (others.match(letters)?.length ?? 0) > others.length * 0.8;
  }
}

/** Describes in English why a file cannot be read, for programs. The page has its own texts. */
export function describeNotText(reason: NotTextReason): string {
  switch (reason.why) {
    case 'encoding':
      return `it is not UTF-8 but probably ${reason.likely}: save it as UTF-8, or name its encoding with --encoding ${reason.name}`;
    case 'otherEncoding':
      return `it is not ${reason.name}`;
    case 'unknownEncoding':
      return `there is no encoding ${reason.name}: try utf-8, utf-16le, cp949, latin1 or shift_jis`;
    case 'notText':
      return `it is ${reason.likely}: save it as plain text`;
  }
}
