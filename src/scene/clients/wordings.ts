// The ways to write a command on a client's card, the longest first. Pure.
import { seeksMaster } from '../diagram/exchange';
import type { Exchange, Hop, StageInput } from '../diagram/stage';
import { shownName } from '../diagram/marks';

/** A word, or an argument in quotes, which may have been cut short. */
const argument = /"(?:\\.|[^"\\])*"?|[^ ]+/g;

/** Each way to leave out the middle, the longest first. */
function withoutMiddle(key: string): string[] {
  const letters = Array.from(key);
  const ways = [key];
  for (let kept = letters.length - 2; kept > 5; kept--)
    ways.push(`${letters.slice(0, kept >> 1).join('')}…${letters.slice((kept >> 1) - kept).join('')}`);
  return ways;
}

/** The same with only the hash tag and the end of the key. */
function fromTag(key: string, tag: string): string[] {
  const at = key.indexOf(tag);
  const head = at > 0 ? `…${tag}` : tag;
  const rest = Array.from(key.slice(at + tag.length));
  return [head + rest.join(''), ...rest.slice(2).map((_, cut) => `${head}…${rest.slice(cut + 2).join('')}`)];
}

/** Real programs have long keys, which mostly differ in their hash tags and at their ends. */
function shortKeys(key: string): string[] {
  const [ways, [tag = ''] = []] = [withoutMiddle(key), /\{[^}]+\}/.exec(key) ?? undefined];
  return [...ways.filter((way) => way.includes(tag)), ...(tag ? [...fromTag(key, tag), ...ways] : [])];
}

/** Each in one or two parts. The last is the command's name alone. */
export function commandWordings({ text: whole, keys = [], program }: Exchange): string[][] {
  if (seeksMaster.test(whole)) return [[]]; // the detail says what it asks
  const text = whole.replace(/^(REPLICAOF NO) /i, '$1\u00a0'); // "REPLICAOF NO" alone would say nothing
  const [verb = '', key] = text.match(argument) ?? [];
  const complete = text.endsWith('…') ? [] : [[text]];
  if (key === undefined || keys.length > 1) return [...complete, [verb]];
  const parted = (program === undefined ? [key] : shortKeys(key)).map((each) => [verb, each]);
  return [...complete, [`${verb} ${key}`], ...parted, [verb]];
}

/** The server whose address a sentinel has answered. */
export const masterIn = ({ answer }: Hop, { nodes }: Pick<StageInput, 'nodes'>): string =>
  shownName(nodes.find(({ address }) => address === answer)?.name ?? answer);
