// Korean.
import type { Catalogue } from '../catalogue';
import { josa } from '../formatting/josa';
import { length, list, number, percent } from './format';
import { actionOutcomes } from './actionOutcomes';
import { growth } from './growth';
import { slotless } from './slotless';
import { app } from './app';
import { storyFacts } from './storyFacts';
import { lab } from './lab';
import { labels } from './labels';
import { notes } from './notes';
import { menus } from './menus';
import { gestures } from './gestures';
import { offers } from './offers';
import { situations } from './situations';
import { process, role, slotsOf, stage, state, stateOf } from './stage';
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

/**
 * Returns the subject with its particle. It is empty for the user, and for the network and the run itself
 * (`-`).
 */
const subject = (who: string): string => (who === '' || who === '-' ? '' : josa(who, '이/가'));

const buildCatalogue = (roleNoun: RoleNoun): Catalogue => ({
  language: 'ko',
  terms: roleNoun.terms,
  labels,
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
  you: '',
  clientOf: (server) => `${server}의 클라이언트`,
  chaos: '카오스',
  scenario: '운영자',
  subject,
  whole: (who, what) => `${subject(who)} ${what}`.trim(),
  also: (others) =>
    others.length > 4 ? `${list(others.slice(0, 3))} 외 ${others.length - 3}대도` : `${list(others)}도`,
  length,
  number,
  percent,
  masters: (n) => `${roleNoun.master} ${number(n)}대`,
  replicas: (n) => `레플리카 ${number(n)}대`,
  role: role(roleNoun),
  state,
  process,
  stateOf,
  slotsOf,
});

export const catalogues = buildByTerms(roleNouns, buildCatalogue);

/** The catalogue with the default terms. */
export const catalogue = catalogues.master;
