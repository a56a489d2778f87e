// The colour (tone) of a headline or chapter: red for failed, amber for suspected or redirected, violet for
// asking for votes, green for agreed and served.
import type { ChapterSummary } from '../../i18n/texts/story/chapters';
import { chapterTraits } from './kinds';

/** A named colour. `ink` is the normal text colour, and `quiet` a muted one. */
export type Tone = 'ink' | 'quiet' | 'failed' | 'suspected' | 'asking' | 'agreed' | 'redirected';

/** The actions that are repairs. Unlike other actions, they are not red. */
const REPAIR_ACTIONS = new Set(['thawed', 'restarted', 'emptied']);

/**
 * Returns the tone of a chapter from its summary, the data that its text is made from. A few fields override
 * the type's default: a planned stop or a repair is not red, for example.
 */
export function toneOfSummary(summary: ChapterSummary): Tone {
  if ('isError' in summary && summary.isError) return 'failed';
  if (summary.type === 'loaded' && summary.deleted) return 'suspected';
  if (summary.type === 'lost' && summary.recovered && summary.writes === 0) return 'quiet';
  if (summary.type === 'growth' && summary.step === 'stopped') return 'failed';
  if (summary.type === 'growth' && summary.step === 'done') return summary.hasLost ? 'failed' : 'agreed';
  if ('isPlanned' in summary && summary.isPlanned) return 'quiet';
  if (summary.type === 'followed' && summary.isRefused) return 'suspected';
  if (summary.type === 'action' && REPAIR_ACTIONS.has(summary.did)) return 'agreed';
  return chapterTraits[summary.type].tone;
}
