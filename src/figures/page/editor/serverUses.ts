// Finds the places where a text names a server. Pure.

/** Returns the offsets of a server's name in prose. A part of a key and the name of a setting do not count. */
export function usesInText(name: string, text: string): readonly number[] {
  const pattern = new RegExp(`(?<![^\\s="“<|])${name.replaceAll('.', '\\.')}(?![\\w:={}-]|\\.\\w)`, 'g');
  return Array.from(text.matchAll(pattern), ({ index }) => index);
}

/**
 * Returns the offsets of a server's name in a line of a transcript. The line's verb and a mark's name do not
 * count, and the words of a client's command are data.
 */
export function usesInLine(name: string, line: string): readonly number[] {
  if (/^\s*(?:at\s+\S+\s+)?client\s/.test(line)) return [];
  const skipped = /^\s*(?:mark\s+)?\S*/.exec(line)?.[0] ?? '';
  return usesInText(name, line).filter((index) => index >= skipped.length);
}
