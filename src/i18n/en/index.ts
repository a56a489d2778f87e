// English.
import type { Catalogue } from '../catalogue.ts';
import { count, length, list, number, percent } from './format.ts';
import { actionOutcomes } from './actionOutcomes.ts';
import { growth } from './growth.ts';
import { app } from './app.ts';
import { storyFacts } from './storyFacts.ts';
import { lab } from './lab.ts';
import { labels } from './labels.ts';
import { role, slotsOf, stage, state, stateOf } from './stage.ts';
import { slotless } from './slotless/index.ts';
import { notes } from './notes.ts';
import { menus } from './menus.ts';
import { gestures } from './gestures.ts';
import { offers } from './offers.ts';
import { situations } from './situations.ts';
import { scenarios } from './scenarios.ts';
import { topics } from './topics.ts';
import { trouble } from './trouble.ts';
import { chapters } from './chapters.ts';
import { commands } from './commands.ts';
import { compareButtons } from './compareButtons.ts';
import { charts } from './charts.ts';
import { traffic } from './traffic.ts';
import { key } from './key.ts';
import { share } from './share.ts';
import { slots } from './slots.ts';
import { time } from './time.ts';
import { served } from './served.ts';
import { start } from './start.ts';
import { tour } from './tour.ts';
import { embed } from './embed.ts';
import { inLostZone } from './said.ts';
import { buildByTerms } from '../terminology.ts';
import { roleNouns } from './roleNoun.ts';
import type { RoleNoun } from './roleNoun.ts';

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
  share,
  slots,
  time: time(roleNoun),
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
