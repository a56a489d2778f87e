// Finds the array replies in a sequence of lines (CLUSTER SHARDS and SLOTS, ROLE, SENTINEL, CONFIG GET), and
// passes each to its parser.
// Boundary: lines that belong to no reply count as prose, or are returned as unread.
import { readConfig } from './config';
import { damageIn, isProse } from '../text/damage';
import { isErrorReply } from './errors';
import type { Line } from '../text/lines';
import { readMasterAddress, readRole } from './role';
import { readSentinel } from '../sentinel/sentinel';
import { readShard, readSlots } from './shards';
import type { Scanned, Taken } from '../sighting';
import { ownerIn } from '../text/title';
import { wordsIn } from '../text/words';
import type { Word } from '../text/words';

/** Parses all array replies in these lines. `prompt` is the command line above them, or empty. */
export function readReplies(lines: readonly Line[], prompt: string): readonly Scanned[] {
  const words = wordsIn(lines);
  const found: Scanned[] = [];
  const isConfig = /\bconfig get\b/i.test(prompt);
  let loose: Line | null = null;
  for (let at = 0, word = words[at]; word; word = words[at]) {
    const taken =
      readRole(words, at, prompt) ?? readMasterAddress(words, at, prompt) ?? readOne(words, at, isConfig);
    if (!taken && !word.isGap && word.source !== loose) {
      loose = word.source;
      found.push(looseLine(loose), ...unknownCommandIn(loose));
    }
    for (const item of taken?.found ?? []) found.push(item);
    at = taken?.next ?? at + 1;
  }
  return found;
}

function looseLine({ number: line, text }: Line): Scanned {
  if (isErrorReply(text)) return { type: 'unread', line, why: 'error' };
  const why = damageIn(text) ?? (isProse(text) || ownerIn(text) ? null : 'unknown');
  return why ? { type: 'unread', line, why } : { type: 'heading', text };
}

function unknownCommandIn({ number: line, text }: Line): readonly Scanned[] {
  const command = /\bERR unknown command ['`"](\w{1,20})['`"]/.exec(text.slice(0, 500))?.[1]?.toLowerCase();
  return command ? [{ type: 'unknownCommand', line, command, owner: null }] : [];
}

function readOne(words: readonly Word[], at: number, isConfig: boolean): Taken | null {
  const text = words[at]?.text ?? '';
  if (text === 'slots' || text === 'id') return readShard(words, at);
  if (text === 'name') return readSentinel(words, at);
  return /^\d/.test(text) ? readSlots(words, at) : readConfig(words, at, isConfig);
}
