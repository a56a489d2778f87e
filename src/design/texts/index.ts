// The words of the design board in each language, and the sentences that page, picture and command line share.
import { sentences } from '../../i18n/formatting/sentences.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { Language } from '../../runs/languages.ts';
import { settingText } from '../../story/state/settingText.ts';
import { causesOfWorst } from '../causes.ts';
import { piecesWith, timeoutMsOf, timeoutSettingOf } from '../design.ts';
import type { Design } from '../design.ts';
import { MAX_SCORED_SERVERS, MAX_SCORED_ZONES, hasTooManyServersOrZones } from '../faults.ts';
import { failingBeforeFault, worstOf } from '../scorecard.ts';
import type { ScoredBox } from '../scorecard.ts';
import { diskOf } from '../settings.ts';
import { en } from './en.ts';
import { ko } from './ko.ts';
import type { DesignTexts } from './types.ts';

const byLanguage: Readonly<Record<Language, DesignTexts>> = { en, ko };

export const designTextsOf = ({ language }: Pick<Catalogue, 'language'>): DesignTexts => byLanguage[language];

/** Says what a design is made of. */
export const summaryOf = (design: Design, texts: DesignTexts): string =>
  texts.summary({
    deployment: design.config.deployment,
    masters: piecesWith(design, 'master').length,
    replicas: piecesWith(design, 'replica').length,
    sentinels: piecesWith(design, 'sentinel').length,
    disk: diskOf(design),
  });

export const timeoutText = (ms: number, words: Catalogue): string =>
  settingText('downAfter', { value: `${ms}` }, words);

/** States a design's timeout beside Redis's default. Null if nothing fails over. */
export function timeoutLineOf(design: Design, words: Catalogue): string | null {
  const [ms, setting] = [timeoutMsOf(design), timeoutSettingOf(design.config)];
  if (ms === null || !setting) return null;
  const usual = ms === setting.defaultMs ? null : timeoutText(setting.defaultMs, words);
  return designTextsOf(words).timeout(timeoutText(ms, words), usual);
}

/** Returns the headline of a finished scorecard, which names its worst box. */
export function headlineOf(boxes: readonly ScoredBox[], texts: DesignTexts, worst = worstOf(boxes)): string {
  if (failingBeforeFault(boxes)) return texts.headlines.failsBefore;
  if (!worst) return texts.headlines.served;
  return texts.headlines.worst(worst.fault, texts.zone(worst.zone ?? ''), worst.result);
}

/** Says why a design is too large for the scorecard. */
export const tooLargeHeadlineOf = (design: Design, { headlines }: DesignTexts): string =>
  hasTooManyServersOrZones(design)
    ? headlines.tooLarge(MAX_SCORED_SERVERS, MAX_SCORED_ZONES)
    : headlines.tooManyMessages;

/** Says why the worst box is so bad, where that is known. Orders that fail before any fault also get the remedy. */
export const explanationOf = (design: Design, boxes: readonly ScoredBox[], { causes }: DesignTexts): string =>
  causesOfWorst(design, boxes)
    .flatMap((cause) => causes[cause].slice(0, failingBeforeFault(boxes) ? 2 : 1))
    .join(' ');

/** Says what every box assumes. */
export const premisesOf = (design: Design, { scorecard }: DesignTexts): string =>
  sentences(
    scorecard.eachBox,
    design.config.deployment === 'cluster' && scorecard.orderLists[design.config['order-lists']],
    diskOf(design) !== 'log' && scorecard.beginsEmpty,
  );
