// The texts of the page, a catalogue for each language and terms. English comes with the page; another language is
// loaded whole.
import { isLanguage } from '../runs/languages.ts';
import type { Language } from '../runs/languages.ts';
import type { Catalogue } from './catalogue.ts';
import { catalogue as english, catalogues as englishCatalogues } from './en/index.ts';
import type { ByTerms, Terminology } from './terminology.ts';

export type { Language };
export type { ArticleTexts } from './texts/pages/articles.ts';
export type { Catalogue } from './catalogue.ts';
export type { Deployment, SlotlessLabels } from './texts/stage/slotless.ts';
export type { ClassTexts } from './texts/panels/class.ts';
export type { CompareTexts } from './texts/panels/compare.ts';
export type { DetailsSection, DetailsTexts } from './texts/panels/details.ts';
export type { PresetName } from '../runs/scenarios/index.ts';
export type { OfferKind } from './texts/stage/offers.ts';
export { deployments } from './texts/stage/slotless.ts';
export type { ShareTexts } from './texts/panels/share.ts';
export type { NetworkTexts } from './texts/panels/network.ts';
export type { Outage } from './texts/story/outage.ts';
export type {
  AbsenceReason,
  Cost,
  CutLine,
  RefusedRequests,
  HeadlineText,
  Situation,
} from './texts/story/situation.ts';
export type { SlotlessSituation } from './texts/story/slotlessSituation.ts';
export type { SlotTexts } from './texts/panels/slots.ts';
export type { StageTexts } from './texts/stage/stage.ts';
export type { TermId } from './glossary/terms.ts';
export type { TerminalTexts } from './texts/panels/terminal.ts';
export type { TimeTexts } from './texts/panels/time.ts';
export type { Text } from './formatting/text.ts';
export type { WhyTexts } from './texts/story/why.ts';
export type { WritesTexts } from './texts/panels/writes.ts';
export type { ChartTexts } from './texts/panels/charts.ts';
export { noteText } from './catalogue.ts';
export { clock, slotsText, speedText, stamp, wasNever } from './formatting/format.ts';
export { percentOf, tenths } from './texts/stage/stage.ts';
export { termIds } from './glossary/terms.ts';
export { plain } from './formatting/text.ts';
export { english, englishCatalogues };

/** The chosen language, or the first of the browser's languages that the page has. */
export function languageFor(chosen: Language | 'auto', preferred: readonly string[]): Language {
  if (chosen !== 'auto') return chosen;
  return preferred.map((tag) => tag.replace(/-.*/, '').toLowerCase()).find(isLanguage) ?? 'en';
}

const importers: Readonly<Record<Exclude<Language, 'en'>, () => Promise<ByTerms<Catalogue>>>> = {
  ko: () => import('./ko/index.ts').then(({ catalogues }) => catalogues),
};

export const loadCatalogues = async (language: Language): Promise<ByTerms<Catalogue>> =>
  language === 'en' ? englishCatalogues : importers[language]();

export const loadCatalogue = async (language: Language, terms: Terminology = 'master'): Promise<Catalogue> =>
  (await loadCatalogues(language))[terms];
