// English.
import type { Catalogue } from '../catalogue';
import { count, length, list, number, percent } from './format';
import { actionOutcomes } from './actionOutcomes';
import { growth } from './growth';
import { app } from './app';
import { storyFacts } from './storyFacts';
import { lab } from './lab';
import { labels } from './labels';
import { role, slotsOf, stage, state, stateOf } from './stage';
import { slotless } from './slotless';
import { notes } from './notes';
import { menus } from './menus';
import { gestures } from './gestures';
import { offers } from './offers';
import { situations } from './situations';
import { scenarios } from './scenarios';
import { topics } from './topics';
import { trouble } from './trouble';
import { chapters } from './chapters';
import { commands } from './commands';
import { compareButtons } from './compareButtons';
import { charts } from './charts';
import { traffic } from './traffic';
import { key } from './key';
import { sequence } from './sequence';
import { share } from './share';
import { slots } from './slots';
import { time } from './time';
import { articles } from './articles';
import { served } from './served';
import { start } from './start';
import { tour } from './tour';
import { embed } from './embed';
import { inLostZone } from './said';
import { buildByTerms } from '../terminology';
import { roleNouns } from './roleNoun';
import type { RoleNoun } from './roleNoun';

/** Returns the subject of a sentence, which is empty for `-`: the network and the run itself. */
const subject = (who: string): string => (who === '-' ? '' : who);

/** The capitalised forms of subjects that are not names, such as "You", for the beginning of a sentence. */
const begins: Readonly<Record<string, string>> = {
  you: 'You',
  chaos: 'Chaos',
  'an operator': 'An operator',
};

const buildCatalogue = (roleNoun: RoleNoun): Catalogue => ({
  language: 'en',
  terms: roleNoun.terms,
  labels: labels(roleNoun),
  notes: notes(roleNoun),
  slotless: slotless(roleNoun),
  lab: lab(roleNoun),
  facts: storyFacts(roleNoun),
  app: app(roleNoun),
  inLostZone,
  situations: situations(roleNoun),
  trouble: trouble(roleNoun),
  offers: offers(roleNoun),
  gestures: gestures(roleNoun),
  growth: growth(roleNoun),
  actionOutcomes: actionOutcomes(roleNoun),
  topics: topics(roleNoun),
  scenarios: scenarios(roleNoun),
  menus,
  stage: stage(roleNoun),
  chapters: chapters(roleNoun),
  compare: compareButtons(roleNoun),
  charts,
  traffic,
  key: key(roleNoun),
  commands: commands(roleNoun),
  sequence: sequence(roleNoun),
  share,
  slots,
  time: time(roleNoun),
  articles,
  served,
  start,
  tour,
  embed,
  you: 'you',
  clientOf: (server) => `${server}’s client`,
  chaos: 'chaos',
  scenario: 'an operator',
  subject,
  whole: (who, what) => `${begins[who] ?? subject(who)} ${what}`.trim(),
  also: (others) =>
    others.length > 4
      ? `${others.slice(0, 3).join(', ')} and ${others.length - 3} more too`
      : `${list(others)} too`,
  length,
  number,
  percent,
  masters: (n) => count(n, roleNoun.master, roleNoun.masters),
  replicas: (n) => count(n, 'replica', 'replicas'),
  role: role(roleNoun),
  state,
  process: { up: 'runs', frozen: 'frozen', dead: 'dead' },
  stateOf,
  slotsOf,
});

export const catalogues = buildByTerms(roleNouns, buildCatalogue);

/** The catalogue with the default terms. */
export const catalogue = catalogues.master;
