// Keys and values as they are shown: on one line, with redis-cli's escapes for what is not printable, and shortened. Pure.
import type { Catalogue } from '../../i18n';
import { quotable } from '../../runs/rediscli/printable';
import { toText } from '../../runs/transcript/bytes';
import type { ShortValue } from '../../worker/key/values';

const KEY_LETTERS = 20;
const VALUE_LETTERS = 22;

/** At most so many letters, the ellipsis included. */
export function cutTo(text: string, most: number): string {
  const letters = Array.from(text);
  return letters.length > most ? `${letters.slice(0, most - 1).join('')}…` : text;
}

/** In quotes only if it would not be read as one word. */
export function keyTextWithin(key: string, letters: number): string {
  const text = cutTo(quotable(key), letters);
  return /^[^\s\\]+$/.test(text) ? text : `"${text}"`;
}

export const keyText = (key: string): string => keyTextWithin(key, KEY_LETTERS);

export const commandName = ([name = '']: readonly string[]): string =>
  keyText(name.replace(/[a-z]/g, (letter) => letter.toUpperCase()));

/** `"Ada"`, a list `[a, b]`, a stream `[1-0, 2-0]`, a set `{a, b}`, a hash `{field: value}` or a sorted set `{member (1)}`. */
export function valueText({ type, elements, count }: ShortValue, most = VALUE_LETTERS): string {
  const texts = elements.map((parts) => {
    const [first = '', second = ''] = parts.map(quotable);
    return type === 'hash' ? `${first}: ${second}` : type === 'zset' ? `${first} (${second})` : first;
  });
  if (type === 'string') return `"${cutTo(texts.join(''), most)}"`;
  const shown = texts.filter((_, at) => at === 0 || texts.slice(0, at + 1).join(', ').length <= most);
  const inside = cutTo(shown.join(', '), most) + (count > shown.length ? ` +${count - shown.length}` : '');
  return type === 'list' || type === 'stream' ? `[${inside}]` : `{${inside}}`;
}

/** A value in a sentence. `unlike` is another value in it, which is known to differ. */
export type Show = (value: ShortValue, unlike?: ShortValue | null) => string;

/** The ids of a stream tell a reader nothing, so its entries are counted. */
export const showIn =
  ({ key }: Catalogue): Show =>
  (value, unlike) =>
    value.type === 'stream'
      ? key.stream(value.count, unlike?.type === 'stream' && unlike.count === value.count)
      : valueText(value);

/** The whole key, as `data-key` has it. */
export const wholeKeyText = (key: string): string => toText(key) ?? quotable(key);
