// The lines of CLUSTER NODES or of nodes.conf, one after the other, and those that mail has broken in two or more.
// Boundary: which lines belong together. What one line says is nodeLine.ts.
import { damageIn, isLogLine } from '../text/damage';
import { EMPTY_CELL } from '../text/lines';
import type { Line } from '../text/lines';
import { fitsAt, mayBeginAt, readNodeLine } from './nodeLine';
import { allOf } from '../sighting';
import type { Scanned, SeenOpenSlot, Taken } from '../sighting';

/** Logs put a time and a name in front, and some clients `txt:`. */
const PREFIX = 300;
const start = /(?:^|[^\da-z])(?=[\da-f]{40} (?:\S{0,600}:\d|\S{0,100}[x*>\]] (?:myself|master|slave)\b))/;
/** A log's own messages name nodes by id and address, too, and then no flags follow. */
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

/** M8. A Valkey replica prints its master's open slots on its own line. */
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

/** The file is written when roles or slots change, often before the links are up. So `disconnected` says nothing there. */
function asSaved(item: Scanned): Scanned {
  if (item.type !== 'server') return item;
  const { seen } = item;
  return {
    type: 'server',
    seen: { ...seen, isSaved: true, state: seen.state === 'unreachable' ? 'ok' : seen.state },
  };
}

/** CLUSTER REPLICAS has each line in quotes. */
const unquote = (text: string): string => text.replace(/["'],?$/, '');

/** The text from the node's id on, or null if no node's line begins here. */
function startsAt(lines: readonly Line[], at: number): string | null {
  const text = lines[at]?.text ?? '';
  const found = start.exec(text.slice(0, PREFIX + 700));
  if (found && found.index < PREFIX)
    return isMessage(text) ? null : unquote(text.slice(found.index + found[0].length));
  // Broken within the id, right behind it, or within the address.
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

/** CLUSTER SLOTS begins with two lines of a number each. */
const isSlotsReply = (lines: readonly Line[], at: number): boolean =>
  isLoneSlot(lines[at]?.text ?? '') && isLoneSlot(lines[at + 1]?.text ?? '');

const wordsOf = (text: string): string[] =>
  text.split(' ').filter((word) => word !== '' && word !== EMPTY_CELL);

/** Adds the words of the next line if they go on with the node. The line was broken at a blank, or inside a word. */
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

/** `0-54` and `60` are more likely 0-5460 than a range and a slot that stands alone. */
const isLoneSlot = (word: string): boolean => /^\d+$/.test(word);
