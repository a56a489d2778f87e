// Which screens there are, and the way to each. The lists come from the product. Boundary: page.ts knows what to press.
import { builtInLessons } from '../../src/lessons/builtIn.ts';
import type { Challenge, Puzzle, Question, Step } from '../../src/lessons/lesson.ts';
import { SHOP, lessonGroups } from '../../src/runs/scenarios/lessonOrder.ts';
import { answerOrder } from '../../src/lessons/play/shuffle.ts';
import { presetNamed } from '../../src/runs/scenarios/presets.ts';
import { scenarioNames } from '../../src/runs/scenarios/index.ts';
import { isAboutLoad } from '../../src/runs/scenarios/traffic.ts';
import { galleryWalks } from './gallery.ts';
import type { Condition } from './inPage/main.ts';
import * as page from './page.ts';
import type { Circumstances } from './rules.ts';
import type { Tab } from './tab.ts';
import type { JudgeScreen, Walk } from './walk.ts';

// All times are virtual: what a person at the page would wait.
const PLAYING_PAUSE_MS = 700;
const AFTER_MS = 500;
const STUCK_MS = 300_000;
/** By then a failover has come to its suspicions or its vote. */
const MIDWAY_MS = 5000;
/** A scenario that suggests nothing for so long is over. */
const SUGGESTS_WITHIN_MS = 30_000;
/** The next suggestion may appear before the outcome is told. */
const OUTCOME_MS = 3000;
const SUGGESTIONS = 3;
const RESTS = 8;

const STOPPED = { lacks: page.PLAYING };

const within =
  (look: JudgeScreen, prefix: string, usual?: Circumstances): JudgeScreen =>
  (moment, circumstances) =>
    look(`${prefix} ${moment}`, { ...usual, ...circumstances });

/** Looks while it plays and afterwards. Returns false if `start` does. */
async function watch(
  tab: Tab,
  look: JudgeScreen,
  start: () => Promise<boolean | void>,
  end: Condition = STOPPED,
): Promise<boolean> {
  await tab.takeTrail();
  if ((await start()) === false) return false;
  if (!(await tab.pass(PLAYING_PAUSE_MS, end))) await look('playing');
  if (!(await tab.pass(STUCK_MS, end))) throw new Error('it plays without end');
  await tab.pass(AFTER_MS);
  await look('after', { trail: await tab.takeTrail() });
  return true;
}

async function showHints(tab: Tab, look: JudgeScreen, { hints }: Challenge): Promise<void> {
  for (const index of hints.keys()) {
    await page.showHint(tab);
    await look(`hint ${index + 1}`);
  }
}

async function walkTask(tab: Tab, look: JudgeScreen, challenge: Challenge): Promise<void> {
  await showHints(tab, look, challenge);
  await page.showSolution(tab);
  await look('solution');
  await watch(tab, within(look, 'solution'), () => page.playSolution(tab), { has: page.SOLVED });
}

/** A move that the solution lacks, if one can be made, or else one that is out of turn. */
async function makeWrongMove(tab: Tab, look: JudgeScreen, puzzle: Puzzle): Promise<void> {
  const unused = [...puzzle.moves.keys()].filter((move) => !puzzle.best.includes(move));
  for (const move of [...unused, ...puzzle.best.slice(1)])
    if (await watch(tab, within(look, 'wrong move'), () => page.makeMove(tab, puzzle, move))) return;
  throw new Error('no wrong move is offered');
}

async function walkPuzzle(tab: Tab, look: JudgeScreen, challenge: Challenge, puzzle: Puzzle): Promise<void> {
  await makeWrongMove(tab, look, puzzle);
  await showHints(tab, look, challenge);
  await page.undoMove(tab);
  for (const [index, move] of puzzle.best.entries())
    if (!(await watch(tab, within(look, `move ${index + 1}`), () => page.makeMove(tab, puzzle, move))))
      throw new Error(`the move is not offered: ${puzzle.moves[move]?.lines[0]}`);
  if (!(await tab.has(page.SOLVED))) throw new Error('the solution does not win');
}

/** The wrong answer with the longest explanation needs most room. */
function worstAnswer({ answers }: Question): number {
  const lengths = answers.map(({ isRight, why = '' }) => (isRight ? -1 : why.length));
  return lengths.indexOf(Math.max(...lengths));
}

async function walkStep(
  tab: Tab,
  look: JudgeScreen,
  step: Step,
  place: { id: string; step: number },
): Promise<void> {
  const { challenge, question, does } = step;
  await look('before');
  if (challenge?.puzzle) return walkPuzzle(tab, look, challenge, challenge.puzzle);
  if (challenge) return walkTask(tab, look, challenge);
  if (question) {
    const order = answerOrder(question.answers.length, { ...place, seed: null });
    await page.showQuestion(tab);
    await page.chooseAnswer(tab, order.indexOf(worstAnswer(question)));
    await look('chosen');
  }
  if (question || does) await watch(tab, look, () => page.playStep(tab));
}

async function walkLesson(tab: Tab, look: JudgeScreen, id: string): Promise<void> {
  const steps =
    builtInLessons(tab.language)
      .get(id)
      ?.parts.flatMap((part) => part.steps) ?? [];
  await page.openLesson(tab, id);
  for (const [index, step] of steps.entries()) {
    const number = index + 1;
    // An event without an explanation may have led on by itself.
    if (!(await page.isAtStep(tab, id, number))) {
      await page.nextStep(tab);
      await tab.pass(AFTER_MS);
    }
    if (!(await page.isAtStep(tab, id, number))) throw new Error(`the page is not at step ${number}`);
    await walkStep(tab, within(look, `step ${number}`, { isTextOnly: step.isCard }), step, {
      id,
      step: number,
    });
  }
}

/** A scenario with a script of its own suggests nothing until that has played. */
async function followSuggestions(tab: Tab, look: JudgeScreen, count: number): Promise<void> {
  const playOut = async (name: string): Promise<void> => {
    await tab.pass(MIDWAY_MS);
    if (!(await tab.has(page.SUGGESTION))) await look(`${name} playing`);
    for (let rest = 1; rest <= RESTS && (await tab.has(page.CONTINUE)); rest++) {
      await tab.press(page.CONTINUE);
      await tab.pass(MIDWAY_MS);
      await look(`${name} continued ${rest}`);
    }
    if (await tab.pass(SUGGESTS_WITHIN_MS, { has: page.SUGGESTION })) await tab.pass(OUTCOME_MS);
    await look(`${name} after`);
  };
  await look('start');
  if (!(await tab.has(page.SUGGESTION))) await playOut('script');
  for (let number = 1; number <= count && (await tab.has(page.SUGGESTION)); number++) {
    await page.takeSuggestion(tab);
    await look(`action ${number} begun`);
    await playOut(`action ${number}`);
  }
}

async function walkScenario(tab: Tab, look: JudgeScreen, name: string): Promise<void> {
  await page.openScenario(tab, name);
  await followSuggestions(tab, look, SUGGESTIONS);
  const preset = presetNamed(name);
  if (!preset || !isAboutLoad(preset.config, preset.timeline)) return;
  if (name === 'grow' && !(await page.hasTraffic(tab))) return; // a phone has the field for keys in its place
  await tab.takeTrail();
  await page.raiseTraffic(tab);
  await tab.pass(MIDWAY_MS);
  await look('most traffic', { trail: await tab.takeTrail() });
}

const failoverIn =
  (open: (tab: Tab) => Promise<void>): Walk['go'] =>
  async (tab, look) => {
    await open(tab);
    if (!(await tab.has(page.SUGGESTION))) throw new Error('no action is suggested');
    await followSuggestions(tab, look, 1);
  };

const scoredBoard =
  (open: (tab: Tab) => Promise<void>): Walk['go'] =>
  async (tab, look) => {
    await open(tab);
    if (!(await tab.pass(STUCK_MS, { has: page.SCORED }))) throw new Error('no scorecard is shown');
    await look('scored', { isTextOnly: true }); // the board has no stage
  };

const views: Readonly<Record<string, Walk['go']>> = {
  first: (tab, look) => page.openFirstScreen(tab).then(() => look('start')),
  async list(tab, look) {
    await page.openLessonList(tab);
    if (!(await tab.has(page.LESSON_LIST))) throw new Error('the list of lessons is not shown');
    await look('start', { isTextOnly: true });
  },
  async compare(tab, look) {
    await failoverIn(page.openCompare)(tab, look);
    if (tab.device.name === 'present') await page.presentResult(tab);
    if (!(await tab.pass(STUCK_MS, { has: page.RESULT }))) throw new Error('no result is shown');
    await look('result');
  },
  design: scoredBoard(page.openDesign),
  'design-two': scoredBoard(page.openTwoDesigns),
  sequence: failoverIn(page.openSequence),
  // The scenarios with a reshard and with zones open in Shards by themselves.
  shards: failoverIn((tab) => page.openShards(tab, 'three-masters')),
  'shards-six': (tab, look) => page.openShards(tab, 'six-masters-two-replicas').then(() => look('start')),
  'shards-compare': (tab, look) => page.openBothMoves(tab).then(() => look('half moved')),
  async 'shards-figure'(tab, look) {
    if (tab.device.name === 'present') return; // a figure has no such mode
    await page.openShardsFigure(tab);
    await look('half moved');
  },
};

export const walks: readonly Walk[] = [
  ...lessonGroups.flatMap(({ group, names }) =>
    names.map((name): Walk => ({
      group: group === 'puzzles' || group === 'cases' ? group : 'lessons',
      name,
      go: name === SHOP ? scoredBoard(page.openLastLevel) : (tab, look) => walkLesson(tab, look, name),
    })),
  ),
  ...scenarioNames.map((name): Walk => ({
    group: 'scenarios',
    name,
    go: (tab, look) => walkScenario(tab, look, name),
  })),
  ...Object.entries(views).map(([name, go]) => ({ group: 'views', name, go })),
  ...galleryWalks,
];
