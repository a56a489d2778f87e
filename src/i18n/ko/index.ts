// Korean.
import type { Catalogue } from '../catalogue.ts';
import { josa } from '../formatting/josa.ts';
import { length, list, number, percent } from './format.ts';
import { actionOutcomes } from './actionOutcomes.ts';
import { growth } from './growth.ts';
import { slotless } from './slotless/index.ts';
import { app } from './app.ts';
import { storyFacts } from './storyFacts.ts';
import { lab } from './lab.ts';
import { labels } from './labels.ts';
import { notes } from './notes.ts';
import { menus } from './menus.ts';
import { gestures } from './gestures.ts';
import { offers } from './offers.ts';
import { situations } from './situations.ts';
import { process, role, slotsOf, stage, state, stateOf } from './stage.ts';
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
  share,
  slots,
  time: time(roleNoun),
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
