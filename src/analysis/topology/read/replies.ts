// Replies that are lists: SHARDS, SLOTS, SENTINEL and CONFIG GET, one after the other in a run of lines.
// Boundary: finds where each begins. Lines that belong to none are prose, or are returned as unread.
import { damageIn, isProse } from './damage';
import type { Line } from './lines';
import { readPairs } from './pairs';
import { isDashed, isParameter, isRelevantParameter } from './replyNames';
import { readSentinel } from './sentinel';
import { readShard, readSlotsEntry } from './shards';
import type { Finding, Taken } from './sighting';
import { ownerIn } from './title';
import { wordsIn } from './words';
import type { Word } from './words';

export function readReplies(lines: readonly Line[]): readonly Finding[] {
  const words = wordsIn(lines);
  const found: Finding[] = [];
  const loose = new Set<number>();
  for (let at = 0; at < words.length;) {
    const taken = readOne(words, at);
    if (!taken) loose.add(words[at]?.line ?? 0);
    for (const finding of taken?.found ?? []) found.push(finding);
    at = taken?.next ?? at + 1;
  }
  for (const { number: line, text } of lines) {
    if (!loose.has(line)) continue;
    const why = damageIn(text) ?? (isProse(text) || ownerIn(text) ? null : 'unknown');
    if (why) found.push({ type: 'unread', line, why });
  }
  return found;
}

function readOne(words: readonly Word[], at: number): Taken | null {
  const text = words[at]?.text ?? '';
  if (text === 'slots' || text === 'id') return readShard(words, at);
  if (text === 'name') return readSentinel(words, at);
  return /^\d/.test(text) ? readSlotsEntry(words, at) : readConfig(words, at);
}

/** Passwords are not kept: what is read may be shared. */
const isSecret = (name: string): boolean => /^(?:requirepass|masterauth|user)$|-pass$/.test(name);

function readConfig(words: readonly Word[], at: number): Taken | null {
  if (!isParameter(words[at]?.text ?? '')) return null;
  const isName = (word: string): boolean => isParameter(word) || isDashed(word);
  const { next, fields } = readPairs(words, at, isName, isParameter);
  if (![...fields.keys()].some(isRelevantParameter)) return null;
  const settings = [...fields].map(([name, value]): Finding => {
    const shown = value !== '' && isSecret(name) ? '***' : value;
    return { type: 'setting', name, value: shown };
  });
  return { next, found: [{ type: 'source', source: 'CONFIG GET' }, ...settings] };
}
