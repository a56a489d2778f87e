// The page object: every selector and address of the page, and how a person works it. No other file here knows the layout.
// Boundary: a function only presses or reads. walks.ts lets time pass, and says when to measure.
import type { Puzzle } from '../../src/lessons/lesson.ts';
import { editorPath, galleryFolder } from '../../src/figures/gallery/paths.ts';
import type { Landmarks } from './geometry.ts';
import type { Tab } from './tab.ts';
import { storedStep } from '../../src/lessons/places.ts';
import { versionsOf } from '../../src/lessons/versions.ts';

const STEP_BUTTON = '[data-press]';

/** There while a step, a solution or a move plays. */
export const PLAYING = '[data-press="skip"]';
/** There when the solution of a task has been played, or a puzzle is won. */
export const SOLVED = '.lesson .over, .lesson .won';
/** The next suggested action of a scenario. The first match counts. */
export const SUGGESTION = '.present-next, .prompt button, .sequence-prompt button, .next-steps .primary';

/** Present rests at each result, until this is pressed. */
export const CONTINUE = '.present-skip';

/** The result of a comparison, with all its seeds. */
export const RESULT = '.result-card:has(.result-range:not(:empty))';

export const TRAFFIC = '.traffic input';

export const LESSON_LIST = '.topics';
/** No design on the board lacks a box. */
export const SCORED = '.design-main:not(:has(.workbench:not([data-status="done"])))';
export const GALLERY = '.gallery';
/** The editor has drawn its figure. */
export const PREVIEW = '.figure-preview[aria-busy="false"] img';

export const landmarks: Landmarks = {
  picture: '.hs-stage, .sequence, .still, .figure-preview',
  world: '.scene, .lesson-picture',
  control: 'button, a[href], input, select, textarea',
  needed: `.question label, [data-move], ${STEP_BUTTON}, ${SUGGESTION}, ${TRAFFIC}`,
  overlay: 'dialog, [role="dialog"], .popover',
  scrolls: '.terminal-window, pre, [role="log"]',
  scrollsVertically:
    '.sequence, .panels[data-panel="story"], dialog.worlds, .result-card, .design-main, .design-panel-body, .lesson-pane:has(.solution), html:has(.gallery, .workspace)',
  ignored: '.skip',
};

function open(tab: Tab, query: string): Promise<void> {
  const parameters = [query, `lang=${tab.language}`, tab.device.name === 'present' && 'present'];
  return tab.open(`?${parameters.filter(Boolean).join('&')}`);
}

export const openFirstScreen = (tab: Tab) => open(tab, '');
export const openLesson = (tab: Tab, name: string) => open(tab, `lesson=${name}`);
export const openScenario = (tab: Tab, name: string) => open(tab, `scenario=${name}`);
export const openCompare = (tab: Tab) => open(tab, 'scenario=sentinel&compare=three-masters');
export const openDesign = (tab: Tab) => open(tab, 'design&scenario=sentinel');
export const openTwoDesigns = (tab: Tab) => open(tab, 'design&compare=sentinel-or-cluster');
export const openLastLevel = (tab: Tab) => open(tab, 'lesson=shop&step=rush');
export const openSequence = (tab: Tab) => open(tab, 'scenario=three-masters&view=sequence');
export const openShards = (tab: Tab, scenario: string) => open(tab, `scenario=${scenario}&view=shards`);
export const openBothMoves = (tab: Tab) =>
  open(tab, 'scenario=reshard&compare=atomic-migration&t=3.5s&autoplay=no');
export const openShardsFigure = (tab: Tab) =>
  tab.open(`embed.html?scenario=reshard&view=shards&t=3.5s&autoplay=no&lang=${tab.language}`);

export const openGallery = (tab: Tab) => tab.open(galleryFolder(tab.language));
export const openEditor = (tab: Tab, example: string) => tab.open(editorPath(example, tab.language));
export const showCode = (tab: Tab) => tab.press('.figure-exports [aria-expanded]');
export const showExamples = (tab: Tab) => tab.press('.editor-head > button');
/** In the page itself, since the texts in an image cannot be measured. */
export const showStill = (tab: Tab, svg: string) =>
  tab.show(`<!doctype html><meta charset="utf-8"><div class="still">${svg}</div>`);

export async function openLessonList(tab: Tab): Promise<void> {
  await open(tab, '');
  await tab.press('.world-door, .present-question');
}

/** `step` counts from 1. The address has the name of a step that a later version has added or moved. */
export const isAtStep = async (tab: Tab, lesson: string, step: number): Promise<boolean> =>
  ((await tab.query()).get('step') ?? '1') === String(step === 1 ? 1 : storedStep(versionsOf(lesson), step));

/** A case shows its terminal first. */
export async function showQuestion(tab: Tab): Promise<void> {
  if (await tab.has('[data-press="diagnose"]')) await tab.press(STEP_BUTTON);
}

/** `position` is the answer's place on the screen, from 0. */
export const chooseAnswer = (tab: Tab, position: number) => tab.press('[type="radio"]', position);
/** Plays the step's event, or checks the answer. */
export const playStep = (tab: Tab) => tab.press(STEP_BUTTON);
export const nextStep = (tab: Tab) => tab.press(STEP_BUTTON);

export const showHint = (tab: Tab) => tab.press(STEP_BUTTON);
export const showSolution = (tab: Tab) => tab.press(STEP_BUTTON);
export const playSolution = (tab: Tab) => tab.press(STEP_BUTTON);

/** `move` is a position in the puzzle's moves. Returns false if the page does not offer that move now. */
export async function makeMove(tab: Tab, { moves }: Puzzle, move: number): Promise<boolean> {
  const button = `[data-move="${move}"]:not([aria-disabled="true"])`;
  const server = /\b[ns]\d+\b/.exec(moves[move]?.lines[0] ?? '')?.[0];
  if (server) await tab.press(`.hs-node[data-node="${server}"]`);
  if (await tab.has(button)) await tab.press(button);
  return tab.has(PLAYING);
}

export const undoMove = (tab: Tab) => tab.press('.lesson-actions > button:not([data-press], .play, .replay)');
export const takeSuggestion = (tab: Tab) => tab.press(SUGGESTION);
/** Present rests before the result of a comparison, unless its last press has played that far. */
export async function presentResult(tab: Tab): Promise<void> {
  if (!(await tab.has('.result-card'))) await tab.press('.present-press');
}
export const hasTraffic = (tab: Tab) => tab.has(TRAFFIC);
export const raiseTraffic = (tab: Tab) => tab.slideToEnd(TRAFFIC);
