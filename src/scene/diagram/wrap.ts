// Word wrapping, which SVG does not have. Korean is broken at spaces, too.
// Boundary: the caller measures the text.

const lastFitting = (letters: readonly string[], fits: (text: string) => boolean): number =>
  Math.max(1, letters.findLastIndex((_, i) => fits(letters.slice(0, i + 1).join(''))) + 1);

/** Splits a word that is longer than a line into pieces that fit. */
function piecesOf(word: string, fits: (text: string) => boolean): string[] {
  if (fits(word)) return [word];
  const letters = Array.from(word);
  const end = lastFitting(letters, fits);
  return [
    letters.slice(0, end).join(''),
    ...(end < letters.length ? piecesOf(letters.slice(end).join(''), fits) : []),
  ];
}

function fill(words: readonly string[], fits: (text: string) => boolean): string[] {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && fits(`${last} ${word}`)) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

const STEP = 8;

/** Wraps a text into as few lines as fit `width`, and balances them to about the same width. */
export function wrap(text: string, width: number, widthOf: (text: string) => number): string[] {
  const fitsWithin = (maxWidth: number) => (line: string) => widthOf(line) <= maxWidth;
  const words = text.split(' ').flatMap((word) => (word === '' ? [] : piecesOf(word, fitsWithin(width))));
  let lines = fill(words, fitsWithin(width));
  for (let maxWidth = width - STEP; lines.length > 1 && maxWidth > 0; maxWidth -= STEP) {
    const narrower = fill(words, fitsWithin(maxWidth));
    if (narrower.length > lines.length) break;
    lines = narrower;
  }
  return lines;
}
