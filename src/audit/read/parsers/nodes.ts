// Parses the output of CLUSTER NODES and the file nodes.conf, and joins lines that a mail program has
// wrapped.
// Boundary: it decides which lines belong together. nodeLine.ts parses each line.
import { damageIn, isLogLine } from '../text/damage';
import { EMPTY_CELL } from '../text/lines';
import type { Line } from '../text/lines';
import { fitsAt, mayBeginAt, readNodeLine } from './nodeLine';
import { allOf } from '../sighting';
import type { Scanned, SeenOpenSlot, Taken } from '../sighting';

/** The longest prefix before a node's id. Logs put a time and a name there, and some clients `txt:`. */
const PREFIX = 300;
const start = /(?:^|[^\da-z])(?=[\da-f]{40} (?:\S{0,600}:\d|\S{0,100}[x*>\]] (?:myself|master|slave)\b))/;
/**
 * Matches an id and an address that are followed by flags. Log messages name nodes by id and address, too,
 * but without flags.
 */
const withFlags = /[\da-f]{40} [^\s(]\S{0,600} (?:myself|master|slave|handshake|noflags|noaddr)\b/;
const isMessage = (text: string): boolean => isLogLine(text) && !withFlags.test(text.slice(0, PREFIX + 700));
const isLastLine = (text: string): boolean => text.startsWith('vars currentEpoch');

export function readNodes(lines: readonly Line[], at: number): Taken | null {
  if (startsAt(lines, at) === null && !isLastLine(lines[at]?.text ?? '')) return null;
  const found: Scanned[] = [];
  let isFile = /nodes[\w-]{0,20}\.conf\W*$/.test(lines[at - 1]?.text.slice(-PREFIX) ?? '');
  let next = at;
  for (let line = lines[next]; line; line = lines[next]) {
    const start = startsAt(lines, next);
    const node = start === null ? null : takeNode(lines, next, start);
    const damage = node || isMessage(line.text) ? null : damageIn(line.text);
    if (node) found.push(...node.found);
    else if (damage) found.push({ type: 'unread', line: line.number, why: damage });
    else if (!isLastLine(line.text)) break;
    next = node?.next ?? next + 1;
    if (isLastLine(line.text)) {
      isFile = true;
      break;
    }
  }
  const hasServer = isFile || found.some(({ type }) => type === 'server');
  const source = isFile ? 'nodes.conf' : 'CLUSTER NODES';
  const all = withMarksAtMaster(isFile ? found.map(asSaved) : found);
  return { next, found: hasServer ? [{ type: 'source', source }, { type: 'cluster' }, ...all] : all };
}

/**
 * Moves the open slots on a replica's line to its master. A Valkey replica prints its master's open slots as
 * its own (M8).
 */
function withMarksAtMaster(found: readonly Scanned[]): readonly Scanned[] {
  const replica = allOf(found, 'server').find(
    ({ seen }) => seen.role === 'replica' && seen.migrating.length + seen.importing.length > 0,
  )?.seen;
  if (!replica) return found;
  const { master } = replica;
  const atReplica = (open: SeenOpenSlot): SeenOpenSlot => ({ ...open, isAtReplica: true });
  const migrating = replica.migrating.map(atReplica);
  const importing = replica.importing.map(atReplica);
  const masterId = master && 'id' in master ? master.id : undefined;
  return found.map((one) => {
    if (one.type !== 'server') return one;
    const { seen } = one;
    if (seen.role === 'replica') return { ...one, seen: { ...seen, migrating: [], importing: [] } };
    return seen.id === masterId && !seen.isOwn ? { ...one, seen: { ...seen, migrating, importing } } : one;
  });
}

/**
 * Marks a server as read from nodes.conf, and ignores `disconnected`. The file is written when roles or slots
 * change, often before the links are up.
 */
function asSaved(item: Scanned): Scanned {
  if (item.type !== 'server') return item;
  const { seen } = item;
  return {
    type: 'server',
    seen: { ...seen, isSaved: true, state: seen.state === 'unreachable' ? 'ok' : seen.state },
  };
}

/** Removes a closing quote. CLUSTER REPLICAS prints each line in quotes. */
const unquote = (text: string): string => text.replace(/["'],?$/, '');

/** Returns the text of a line from the node's id on, or null if no node's line begins there. */
function startsAt(lines: readonly Line[], at: number): string | null {
  const text = lines[at]?.text ?? '';
  const found = start.exec(text.slice(0, PREFIX + 700));
  if (found && found.index < PREFIX)
    return isMessage(text) ? null : unquote(text.slice(found.index + found[0].length));
  // The line may be wrapped within the id, right after it, or within the address.
  if (!/^(?:[\da-f]{4,40}|[\da-f]{40} [\w.:[\]@-]{1,200})$/.test(text)) return null;
  const more = lines[at + 1]?.text.slice(0, PREFIX) ?? '';
  const whole = text.length === 40 ? `${text} ${more}` : text + more;
  return /^[\da-f]{40} \S{0,200}:\d{1,5}(?:[@, ]|$)/.test(whole) ? text : null;
}

function takeNode(lines: readonly Line[], at: number, text: string): Taken {
  const words = wordsOf(text);
  let next = at + 1;
  for (; next < lines.length; next++) {
    const isOther = isSlotsReply(lines, next) || (words.length > 1 && startsAt(lines, next) !== null);
    if (isOther || !append(words, wordsOf(lines[next]?.text ?? ''))) break;
  }
  const line = lines[at]?.number ?? 0;
  const { seen, why } = readNodeLine(line, words);
  const found: Scanned[] = [];
  if (seen) found.push({ type: 'server', seen });
  if (why) found.push({ type: 'unread', line, why });
  return { next, found };
}

/** Whether a CLUSTER SLOTS reply begins here, with two lines of one number each. */
const isSlotsReply = (lines: readonly Line[], at: number): boolean =>
  isLoneSlot(lines[at]?.text ?? '') && isLoneSlot(lines[at + 1]?.text ?? '');

const wordsOf = (text: string): string[] =>
  text.split(' ').filter((word) => word !== '' && word !== EMPTY_CELL);

/**
 * Appends the words of the next line to `words` if they continue the node's line, and returns whether they
 * do. The line may have been wrapped at a space or inside a word.
 */
function append(words: string[], more: readonly string[]): boolean {
  const place = words.length - 1;
  const last = words[place] ?? '';
  const [first, ...others] = more;
  if (first === undefined) return false;
  const isApart = fitsAt(place, last) && goesOn(more, place + 1);
  const isInside = goesOn([last + first, ...others], place);
  if (!isApart && !isInside) return false;
  if (isInside && (!isApart || isLoneSlot(last) || isLoneSlot(first))) {
    words[place] = last + first;
    for (const word of others) words.push(word);
  } else for (const word of more) words.push(word);
  return true;
}

const goesOn = (words: readonly string[], from: number): boolean =>
  words.every((word, i) => fitsAt(from + i, word) || (i === words.length - 1 && mayBeginAt(from + i, word)));

/**
 * Whether a word is a single number. At a line break, `0-54` and `60` are more likely 0-5460 than a range and
 * a single slot.
 */
const isLoneSlot = (word: string): boolean => /^\d+$/.test(word);
