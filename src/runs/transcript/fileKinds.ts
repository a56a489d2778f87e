// The kinds of file that are not text, by their first bytes.

export const PICTURE = 'a picture';

export const binaryFileKinds: readonly (readonly [start: string, likely: string])[] = [
  ['{\\rtf', 'a rich text document (RTF)'],
  ['%PDF', 'a PDF document'],
  ['PK\x03\x04', 'a ZIP archive or an office document'],
  ['\x1f\x8b', 'a gzip archive'],
  ['\x89PNG', PICTURE],
  ['\xff\xd8\xff', PICTURE],
  ['GIF87a', PICTURE],
  ['GIF89a', PICTURE],
  ['\xd0\xcf\x11\xe0', 'an office document'],
];
