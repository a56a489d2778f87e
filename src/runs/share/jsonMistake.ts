// Where a text stops being JSON. Browsers say it each in their own way, or not at all.
// Boundary: JSON.parse decides whether it is JSON; this only finds the place.

const blank = /[\t\n\r ]*/y;
const scalar =
  /"(?:[^"\\\n\r\t]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/uy;

/** Returns the index of the first character at which the text is no longer valid JSON. */
export function jsonMistake(text: string): number {
  let at = 0;
  const skip = (pattern: RegExp): boolean => {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    at += found?.[0].length ?? 0;
    return found !== null;
  };
  const take = (character: string): boolean => {
    skip(blank);
    if (text[at] !== character) return false;
    at += 1;
    return true;
  };
  /** The closing brackets that are still expected, the innermost last. */
  const open: string[] = [];
  for (;;) {
    skip(blank);
    const opens = { '{': '}', '[': ']' }[text[at] ?? ''];
    if (opens !== undefined) {
      at += 1;
      if (!take(opens)) {
        open.push(opens);
        if (opens === '}' && !name()) return at;
        continue;
      }
    } else if (!skip(scalar)) return at;
    while (open.length > 0 && take(open.at(-1) ?? '')) open.pop();
    const isWhole = open.length === 0;
    skip(blank);
    if (isWhole || !take(',')) return at;
    if (open.at(-1) === '}' && !name()) return at;
  }

  /** Skips the name of a member with its colon, and returns whether there was one. */
  function name(): boolean {
    skip(blank);
    return text[at] === '"' && skip(scalar) && take(':');
  }
}

/** Returns the line and the column of an index, both from 1, as in an editor. */
export function placeOf(text: string, index: number): { readonly line: number; readonly column: number } {
  const before = text.slice(0, index).split(/\r\n|[\r\n]/);
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}
