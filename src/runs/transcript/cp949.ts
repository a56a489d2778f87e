// Decodes CP949. Node's decoder knows only the 2,350 syllables of EUC-KR, and misreads the other 8,822 without an error.
// Source: the Encoding Standard's index for EUC-KR, which has those others in the order of Unicode.

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** Returns the syllables that CP949 adds to EUC-KR, by their two-byte code. */
function addedSyllables(decoder: TextDecoder): ReadonlyMap<number, string> {
  const common = range(0xb0, 0xc8).flatMap((lead) => range(0xa1, 0xfe).flatMap((trail) => [lead, trail]));
  const known = new Set(decoder.decode(Uint8Array.from(common)));
  const syllables = range(0xac00, 0xd7a3).map((code) => String.fromCharCode(code));
  const codes = range(0x81, 0xc6).flatMap((lead) =>
    [...range(0x41, 0x5a), ...range(0x61, 0x7a), ...range(0x81, lead < 0xa1 ? 0xfe : 0xa0)].map(
      (trail) => lead * 256 + trail,
    ),
  );
  return new Map(syllables.filter((one) => !known.has(one)).map((one, i) => [codes[i] ?? 0, one]));
}

/** Decodes CP949. `decoder` is the platform's for EUC-KR, which throws on invalid bytes. */
export function decodeCp949(bytes: Uint8Array, decoder: TextDecoder): string {
  const added = addedSyllables(decoder);
  let text = '';
  let from = 0;
  for (let at = 0; at < bytes.length; at += (bytes[at] ?? 0) < 0x80 ? 1 : 2) {
    const syllable = added.get((bytes[at] ?? 0) * 256 + (bytes[at + 1] ?? 0));
    if (syllable === undefined) continue;
    text += decoder.decode(bytes.subarray(from, at)) + syllable;
    from = at + 2;
  }
  return text + decoder.decode(bytes.subarray(from));
}
