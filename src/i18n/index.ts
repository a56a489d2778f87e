// The texts of the page, a catalogue for each language and terms. English comes with the page; another language is
// loaded whole.
import { isLanguage } from '../runs/share/languages';
import type { Language } from '../runs/share/languages';
import type { Catalogue } from './catalogue';
import { catalogue as english, catalogues as englishCatalogues } from './en';
import type { ByTerms, Terminology } from './terminology';

export type { Language };
export type { ArticleTexts } from './articles';
export type { Catalogue, SituationTexts } from './catalogue';
export type { Deployment, FormField, SlotlessLabels, SlotlessTexts } from './slotless';
export type { ClassTexts } from './class';
export type { CompareTexts } from './compare';
export type { DetailsSection, DetailsTexts } from './details';
export type { Labels } from './labels';
export type { PresetName } from '../runs/share/scenarios';
export type { OfferGroup, OfferKind, OfferTexts, OfferValues } from './offers';
export { offerGroups } from './offers';
export { deployments } from './slotless';
export type { LearnTexts } from './learn';
export type { ShareTexts } from './share';
export type { NetworkTexts } from './network';
export type { Outage } from './outage';
export type {
  AbsenceReason,
  Cost,
  CutLine,
  RefusedRequests,
  ReturnPhase,
  HeadlineText,
  Situation,
} from './situation';
export type { SlotlessSituation, SlotlessSituationTexts } from './slotlessSituation';
export type { SlotTexts } from './slots';
export type { StageTexts } from './stage';
export type { TermId } from './terms';
export type { TerminalTexts } from './terminal';
export type { TimeTexts } from './time';
export type { Term, Text } from './text';
export type { WhyTexts } from './why';
export type { WritesTexts } from './writes';
export type { ChartTexts } from './charts';
export { noteText } from './catalogue';
export { clock, slotsText, speedText, stamp, wasNever } from './format';
export { percentOf, tenths } from './stage';
export { termIds } from './terms';
export { plain } from './text';
export { english, englishCatalogues };

/** The chosen language, or the first of the browser's languages that the page has. */
export function languageFor(chosen: Language | 'auto', preferred: readonly string[]): Language {
  if (chosen !== 'auto') return chosen;
  return preferred.map((tag) => tag.replace(/-.*/, '').toLowerCase()).find(isLanguage) ?? 'en';
}

export async function loadCatalogues(language: Language): Promise<ByTerms<Catalogue>> {
  if (language === 'en') return englishCatalogues;
  const others = import.meta.glob<ByTerms<Catalogue>>(['./*/index.ts', '!./en/index.ts'], {
    import: 'catalogues',
  });
  const load = others[`./${language}/index.ts`];
  if (!load) throw new Error(`src/i18n/${language}/index.ts is missing`);
  return load();
}

export const loadCatalogue = async (language: Language, terms: Terminology = 'master'): Promise<Catalogue> =>
  (await loadCatalogues(language))[terms];
