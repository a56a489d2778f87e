// The text in the middle: the client's command, and one quiet line with the key's slot or with what became of the request.
// Boundary: pure; where room is short, it says less.
import { detailOf, seeksMaster } from '../diagram/exchange';
import type { Exchange } from '../diagram/stage';
import type { TypeScale } from '../diagram/type';
import type { Drawn } from './pill';
import type { CentreLine, CentreShape } from './shapes';

/** A word, or an argument in quotes, which may have been cut short. */
const argument = /"(?:\\.|[^"\\])*"?|[^ ]+/g;

/** The room for letters in a circle at this distance from its middle: its width, less a margin at the edge. */
export const chord = (radius: number, y: number) => 2 * Math.sqrt(Math.max(0, radius ** 2 - y ** 2)) * 0.9;

/** Each way to leave out the middle, the longest first. */
function withoutMiddle(key: string): string[] {
  const letters = Array.from(key);
  const ways = [key];
  for (let kept = letters.length - 2; kept > 2; kept--)
    ways.push(`${letters.slice(0, kept >> 1).join('')}…${letters.slice((kept >> 1) - kept).join('')}`);
  return ways;
}

/** The same with only the hash tag and the end of the key. */
function fromTag(key: string, tag: string): string[] {
  const at = key.indexOf(tag);
  const [head, rest] = [at > 0 ? `…${tag}` : tag, Array.from(key.slice(at + tag.length))];
  return [head + rest.join(''), ...rest.slice(2).map((_, cut) => `${head}…${rest.slice(cut + 2).join('')}`)];
}

/** Real programs have long keys, which mostly differ in their hash tags and at their ends. */
function shortKeys(key: string): string[] {
  const [ways, [tag = ''] = []] = [withoutMiddle(key), /\{[^}]+\}/.exec(key) ?? undefined];
  return [...ways.filter((way) => way.includes(tag)), ...(tag ? [...fromTag(key, tag), ...ways] : [])];
}

const leastOf = ({ least = 12 }: TypeScale): number => least;

/** The lines in the largest letters that fit into the circle, or null. */
function stacked(
  command: readonly string[],
  detail: string,
  { layout, type, measure }: Drawn,
): CentreLine[] | null {
  const texts = detail === '' ? command : [...command, detail];
  const fits = ({ kind, text, size, y }: CentreLine): boolean =>
    measure(text, kind === 'command' ? 'mono' : 'plain', size) <=
    chord(layout.geometry.client + 2, Math.abs(y) + size * 0.3);
  const linesIn = (size: number) =>
    texts.map((text, at): CentreLine => {
      const y = (at - (texts.length - 1) / 2) * size * 1.2 - (texts.length > 2 ? size * 0.3 : 0); // a verb is short
      return at < command.length
        ? { kind: 'command', text, size, y }
        : { kind: 'detail', text, size: Math.min(size, type.facts), y };
    });
  return [type.title, leastOf(type)].map(linesIn).find((lines) => lines.every(fits)) ?? null;
}

/** One word alone. The circle grows for it, or stays empty if the ring is too small. */
function wordCentre(text: string, { layout, type, measure }: Drawn): Pick<CentreShape, 'lines' | 'radius'> {
  const { client, ringInner } = layout.geometry;
  const radiusFor = (size: number): number => measure(text, 'mono', size) / 2 + 3;
  const size = radiusFor(type.facts) <= client ? type.facts : leastOf(type);
  if (radiusFor(size) > ringInner) return { lines: [] };
  return { radius: Math.max(client * 0.62, radiusFor(size)), lines: [{ kind: 'command', text, size, y: 0 }] };
}

export function centreOf(exchange: Exchange | null, drawn: Drawn): CentreShape {
  if (!exchange) return { idle: true, tone: 'quiet', ...wordCentre(drawn.texts.idle, drawn) };
  const text = exchange.text
    .replace(seeksMaster, '$1') // the quiet line says what it asks
    .replace(/^(REPLICAOF NO) /i, '$1\u00a0'); // "REPLICAOF NO" alone would say nothing
  const { text: detail, tone, kind } = detailOf(exchange, drawn.texts);
  const [verb = '', key] = text.match(argument) ?? [];
  const keys = key === undefined ? [] : exchange.program === undefined ? [key] : shortKeys(key);
  const commands = [
    [text],
    ...(key === undefined ? [] : [[`${verb} ${key}`]]),
    ...keys.map((each) => [verb, each]),
  ];
  // What became of a request matters more than its key, and the key more than its slot.
  const wordings = [
    ...[...commands, ...(kind === 'slot' ? [] : [[verb]])].map((command) => ({ command, detail })),
    ...commands.map((command) => ({ command, detail: '' })),
  ];
  for (const wording of wordings) {
    const lines = stacked(wording.command, wording.detail, drawn);
    if (lines) return { idle: false, tone, lines };
  }
  return { idle: false, tone, ...wordCentre(verb, drawn) };
}
