// What the command field can find besides actions: settings, tools, topics, scenarios, lessons and terms. Each is
// built from the table and the texts that the page has for it. Pure.
import { glossaryOf } from '../i18n/glossary/glossaries.ts';
import { termIds } from '../i18n/index.ts';
import type { Catalogue, PresetName, TermId } from '../i18n/index.ts';
import { shareDialogTextsOf } from '../i18n/lazy/shareDialog.ts';
import { takeAlongTextsOf } from '../i18n/lazy/takeAlong.ts';
import type { SettingName } from '../i18n/texts/stage/menus.ts';
import type { Offer } from '../offers/actions/offer.ts';
import { settingChoices } from '../offers/menus/settings.ts';
import type { SettingsContext } from '../offers/menus/settings.ts';
import { scenarios as scenarioTable } from '../runs/scenarios/index.ts';
import { topics } from '../runs/scenarios/topics.ts';
import { settingText } from '../story/state/settingText.ts';
import { explainsError } from './matching.ts';
import { symptomsOf } from './searchPhrases.ts';
import { errorsOf, synonyms } from './synonyms.ts';
import { demoByTerm } from './termDemos.ts';

export type ToolName = keyof ReturnType<typeof toolTexts>;

/** What a find leads to. */
export type FindTarget =
  | { readonly kind: 'action'; readonly offer: Offer }
  | { readonly kind: 'setting'; readonly name: SettingName }
  | { readonly kind: 'tool'; readonly name: ToolName }
  | { readonly kind: 'topic' | 'scenario'; readonly name: PresetName }
  | { readonly kind: 'lesson'; readonly name: string }
  | { readonly kind: 'term'; readonly name: TermId };

/** One thing that can be found, with its words in each language that is searched. */
export interface Find {
  readonly target: FindTarget;
  /** Its title in each language, the page's first. */
  readonly titles: readonly string[];
  /** Its other names, Redis's own among them. */
  readonly synonyms: readonly string[];
  readonly text: string;
  /** The error codes and message fragments that it explains. */
  readonly errors?: readonly string[];
  /** The scenarios and lessons that show a term, the best first. */
  readonly shownBy?: readonly Find[];
}

/** The texts in each language that is searched, the page's first. */
export type Languages = readonly Catalogue[];

export function settingFind(name: SettingName, context: SettingsContext, languages: Languages): Find {
  const choices = settingChoices(name, context);
  return {
    target: { kind: 'setting', name },
    titles: languages.map(({ menus }) => menus.settings.names[name]),
    synonyms: [
      ...new Set(choices.flatMap((values) => Object.entries(values).flat())),
      ...languages.flatMap((words) => choices.map((values) => settingText(name, values, words))),
    ].filter((phrase) => !/^(?:\d|yes$|no$|$)/.test(phrase)),
    text: languages.map(({ labels }) => labels.tabs.settings).join(' '),
  };
}

const stringsIn = (texts: unknown): string[] =>
  typeof texts === 'string' ? [texts] : Object.values(texts ?? {}).flatMap(stringsIn);

/** The length up to which a text is the name of a control, and not a sentence. */
const MAX_LABEL_CHARS = 24;

/** Returns the title of each tool, followed by what the page says about it. */
function toolTexts(words: Catalogue) {
  const {
    labels: { tools, page },
    slotless,
    share,
    topics: catalogue,
  } = words;
  const ofShare = stringsIn([share, shareDialogTextsOf(words), takeAlongTextsOf(words)]);
  const hints = slotless.labels.tools;
  return {
    terminal: [tools.terminal, hints.terminal],
    writes: [tools.writes, hints.writes],
    figures: [tools.figures, hints.figures],
    compare: [tools.compare, hints.compare],
    yours: [page.yours, page.yoursHelp],
    share: [page.share, ...ofShare.filter(({ length }) => length <= MAX_LABEL_CHARS)],
    present: [page.present],
    legend: [page.legend],
    keys: [page.keys],
    designStage: [catalogue.designYourOwn],
    compareSentinelAndCluster: [catalogue.sentinelOrCluster],
  };
}

function toolFinds(languages: Languages): Find[] {
  const texts = languages.map(toolTexts);
  return (Object.keys(texts[0] ?? {}) as ToolName[]).map((name) => ({
    target: { kind: 'tool', name },
    titles: texts.flatMap((each) => each[name].slice(0, 1)),
    synonyms: texts.flatMap((each) => each[name].slice(1)),
    text: '',
  }));
}

function scenarioFind(name: PresetName, languages: Languages): Find {
  const parameters = Object.keys(scenarioTable[name].world.config.parameters ?? {});
  return {
    target: { kind: 'scenario', name },
    titles: languages.map(({ scenarios }) => scenarios[name].title),
    synonyms: languages.flatMap(({ language }) => symptomsOf(name, language)),
    text: [...languages.map(({ scenarios }) => scenarios[name].summary), ...parameters].join(' '),
  };
}

/** Returns the topics and their variants. A topic stands for its main scenario, which its question opens. */
const topicFinds = (languages: Languages): Find[] =>
  topics.flatMap(({ name, scenario, variants }): Find[] => {
    const main = scenarioFind(scenario, languages);
    return [
      {
        target: { kind: 'topic', name: scenario },
        titles: languages.map((words) => words.topics.questions[name]),
        synonyms: [name, ...main.titles, ...main.synonyms],
        text: main.text,
      },
      ...variants.map((variant) => scenarioFind(variant, languages)),
    ];
  });

/** Returns the first scenario that has one of a term's errors as a symptom, and the glossary's own demonstration. */
function placesShowing(term: TermId, errors: readonly string[], places: readonly Find[]): Find[] {
  const [kind, name] = demoByTerm[term];
  const withError = places.find(
    ({ target, synonyms: symptoms }) =>
      target.kind !== 'lesson' && explainsError({ errors }, symptoms.join(', ')),
  );
  const demo = places.find(
    ({ target }) =>
      'name' in target && target.name === name && (target.kind === 'lesson') === (kind === 'lesson'),
  );
  return [...new Set([withError, demo])].filter((place) => place !== undefined);
}

const termFinds = (languages: Languages, places: readonly Find[]): Find[] =>
  termIds.map((name) => {
    const entries = languages.map((words) => glossaryOf(words)[name]);
    const errors = entries.flatMap(({ word }) => errorsOf(name, word));
    return {
      target: { kind: 'term', name },
      titles: entries.map(({ word }) => word),
      synonyms: languages.flatMap(({ language }) => synonyms[language][name] ?? []),
      text: entries.map(({ meaning }) => meaning).join(' '),
      errors,
      shownBy: placesShowing(name, errors, places),
    };
  });

/** Returns the finds that are the same in every world. */
export function fixedFinds(languages: Languages, lessons: readonly Find[]): Find[] {
  const places = [...topicFinds(languages), ...lessons];
  return [...toolFinds(languages), ...termFinds(languages, places), ...places];
}
