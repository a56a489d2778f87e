// CONFIG GET: names of parameters and their values, of which many are empty.
// Boundary: from the words of a reply. Whose settings they are, headings.ts says.
import { readPairs } from '../text/pairs';
import { isParameter, isRecordName, isRelevantParameter, mayBeParameter } from './replyNames';
import type { Taken } from '../sighting';
import type { Word } from '../text/words';

/** CONFIG GET * has no order, so it may begin with names that only newer versions or modules have. */
const FIRST_WORDS = 60;

/** Redis 5 renamed slave to replica, and Valkey master to primary. Both spellings still work. */
export const usualName = (name: string): string =>
  name.replace('slave', 'replica').replace('primary', 'master');

/** In quotes, any word may be the name of a new parameter, unless another reply begins with it. */
const isName = (word: string, isSure: boolean): boolean =>
  mayBeParameter(word) || (isSure && /^[a-z]{2,40}$/.test(word) && !isRecordName(word));

/** `isAsked`: the command above is CONFIG GET, so `port` and `hz` are parameters, too. */
export function readConfig(words: readonly Word[], at: number, isAsked: boolean): Taken | null {
  if (!mayBeParameter(words[at]?.text ?? '')) return null;
  const first = readPairs(words.slice(at, at + FIRST_WORDS), 0, mayBeParameter, isParameter);
  const save = first.fields.get('save');
  const isSave = save === '' ? words[at]?.isSure : /^\d+ \d/.test(save ?? '');
  if (!isSave && ![...first.fields.keys()].some(isAsked ? isParameter : isRelevantParameter)) return null;
  const { next, line, fields } = readPairs(words, at, isName, isParameter);
  const settings = Object.fromEntries([...fields].map(([name, value]) => [usualName(name), value]));
  return {
    next,
    found: [
      { type: 'source', source: 'CONFIG GET' },
      { type: 'settings', line, owner: null, settings, isFile: false },
    ],
  };
}
