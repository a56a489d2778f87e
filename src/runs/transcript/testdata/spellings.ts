// One text as people save it: by encoding, by ends of lines, by blanks. Every door reads each of them as the same text.
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

function utf16(text: string, littleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let i = 0; i < text.length; i++) view.setUint16(i * 2, text.charCodeAt(i), littleEndian);
  return new Uint8Array(view.buffer);
}

export const spellings = {
  'UTF-8': utf8,
  'UTF-8 with a mark': (text) => utf8(`\ufeff${text}`),
  'UTF-16, as Windows PowerShell writes it': (text) => utf16(`\ufeff${text}`, true),
  'UTF-16, big end first': (text) => utf16(`\ufeff${text}`, false),
  'ends of lines of Windows': (text) => utf8(text.replaceAll('\n', '\r\n')),
  'ends of lines of old Macs': (text) => utf8(text.replaceAll('\n', '\r')),
  'ends of lines of a word processor': (text) => utf8(text.replaceAll('\n', '\u2028')),
  'blank lines around it': (text) => utf8(`\n\n${text}\n\n\n`),
  'blanks at the ends of lines': (text) => utf8(text.replaceAll('\n', ' \t\n')),
  'no end of the last line': (text) => utf8(text.trimEnd()),
} satisfies Readonly<Record<string, (text: string) => Uint8Array>>;

/** Also by what stands between words. In a command of a client, blanks are a part of it. */
export const blanks: Readonly<Record<string, (text: string) => Uint8Array>> = {
  tabs: (text) => utf8(text.replaceAll(' ', '\t')),
  'several blanks': (text) => utf8(text.replaceAll(' ', '   ')),
  'no-break spaces, as from a web page': (text) => utf8(text.replaceAll(' ', '\u00a0')),
  'a blank without a width behind each word': (text) => utf8(text.replaceAll(/(?= |\n)/g, '\u200b')),
};
