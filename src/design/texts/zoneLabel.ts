/** A longer name, such as eu-west-1a, needs no word before it, and has no room for one. */
const MAX_NAME_AFTER_WORD = 3;

/** Returns the label of a zone, such as "Zone 1" for z1. */
export function zoneLabel(name: string, word: string): string {
  const short = name.replace(/^z(?=\d+$)|^zone-/, '');
  return short.length > MAX_NAME_AFTER_WORD ? name : `${word} ${short}`;
}
