// The colour (tone) of a headline or chapter: red for failed, amber for suspected or redirected, violet for
// asking for votes, green for agreed and served.
import type { SummaryType } from '../../i18n/texts/story/chapters';

/** A named colour. `ink` is the normal text colour, and `quiet` a muted one. */
export type Tone = 'ink' | 'quiet' | 'failed' | 'suspected' | 'asking' | 'agreed' | 'redirected';

/** The default tone for each type of chapter. i18n/texts/story/chapters.ts says what each type means. */
const tones: Readonly<Record<SummaryType, Tone>> = {
  action: 'failed',
  loaded: 'agreed',
  ended: 'failed',
  cut: 'failed',
  healed: 'agreed',
  did: 'quiet',
  repointed: 'agreed',
  condition: 'suspected',
  traffic: 'quiet',
  strain: 'failed',
  growth: 'ink',
  remedy: 'asking',
  relief: 'agreed',
  keysLost: 'failed',
  oldAddress: 'failed',
  forced: 'asking',
  converted: 'quiet',
  added: 'quiet',
  suspected: 'suspected',
  cleared: 'agreed',
  resumed: 'agreed',
  failed: 'failed',
  election: 'asking',
  standsNot: 'failed',
  promoted: 'agreed',
  followed: 'agreed',
  replaced: 'quiet',
  minority: 'failed',
  uncovered: 'failed',
  ordered: 'asking',
  missed: 'suspected',
  unreached: 'suspected',
  stranded: 'failed',
  down: 'failed',
  lead: 'asking',
  chosen: 'agreed',
  noneChosen: 'failed',
  told: 'agreed',
  tilt: 'suspected',
  master: 'agreed',
  follows: 'quiet',
  copied: 'quiet',
  continued: 'quiet',
  lost: 'failed',
  moved: 'suspected',
  migration: 'suspected',
  claimed: 'asking',
  joined: 'quiet',
  forgotten: 'quiet',
  leftShard: 'quiet',
  reset: 'failed',
  asked: 'quiet',
  redirected: 'suspected',
  answered: 'agreed',
  abandoned: 'failed',
  stale: 'suspected',
  refused: 'failed',
  fault: 'failed',
};

/** The actions that are repairs. Unlike other actions, they are not red. */
const REPAIR_ACTIONS = new Set(['thawed', 'restarted', 'emptied']);

/**
 * Returns the tone of a chapter from its summary, the data that its text is made from. A few fields override
 * the type's default: a planned stop or a repair is not red, for example.
 */
export function toneOfSummary(summary: {
  readonly type: SummaryType;
  readonly did?: string;
  readonly isRefused?: boolean;
  readonly isError?: boolean;
  readonly isPlanned?: boolean;
  readonly step?: string;
  readonly hasLost?: boolean;
  readonly deleted?: number;
  readonly writes?: number;
  readonly recovered?: number;
}): Tone {
  if (summary.isError) return 'failed';
  if (summary.deleted) return 'suspected';
  if (summary.recovered && summary.writes === 0) return 'quiet';
  if (summary.type === 'growth' && (summary.step === 'stopped' || summary.hasLost)) return 'failed';
  if (summary.type === 'growth' && summary.step === 'done') return 'agreed';
  if (summary.isPlanned) return 'quiet';
  if (summary.isRefused) return 'suspected';
  if (summary.did !== undefined && REPAIR_ACTIONS.has(summary.did)) return 'agreed';
  return tones[summary.type];
}
