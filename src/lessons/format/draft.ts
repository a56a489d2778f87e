// A lesson while it is read, and what must hold of it at the end. Source: docs/lessons.md. Boundary: parse.ts fills it.
import { isMistake } from '../../runs/transcript/index.ts';
import type { OpenQuestion } from './answers.ts';
import type {
  Block,
  Button,
  Challenge,
  DeadEnd,
  Lesson,
  Level,
  Part,
  Step,
  WrittenFact,
  WrittenLimit,
} from '../lesson.ts';
import { checkDesign } from './level.ts';
import { WrongLine } from './outline.ts';
import { bestOf } from './puzzle.ts';
import type { OpenPuzzle } from './puzzle.ts';
import type { Rotation } from '../play/rotate.ts';
import { scriptOfBlocks } from '../play/script.ts';

type MutableDraft<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer U)[] ? U[] : T[K] };
export type OpenStep = Omit<MutableDraft<Step>, 'challenge' | 'level' | 'question'> & {
  question: OpenQuestion | null;
  goal: WrittenFact[];
  hints: string[];
  solution: Block | null;
  buttons: Button[];
  deadEnds: DeadEnd[];
  puzzle: OpenPuzzle | null;
  faults: Level['faults'] | null;
  limits: readonly WrittenLimit[];
  /** Whether the step has a do block, even if that has not been read yet. */
  hasEvent: boolean;
};
export interface OpenPart {
  readonly title: string | null;
  readonly line: number;
  world: Block | null;
  readonly steps: OpenStep[];
}

export interface Draft {
  title: string;
  minutes: number;
  version: number;
  rotation?: Rotation;
  isTour?: true;
  /** The view in which each part begins. */
  view?: Step['view'];
  readonly names: Readonly<Record<'steps' | 'answers', Set<string>>>;
  readonly summary: string[];
  readonly parts: OpenPart[];
  /**
   * The list of passages to which the parser appends the next prose, such as the summary or a step's text.
   */
  into: string[];
  /** The passage that the previous segment left open: the last one of `into`. */
  open: Passage | null;
}

export interface Passage {
  readonly into: string[];
  /** The indentation of the passage's first line. */
  readonly indent: number;
  readonly nextLine: number;
}

/** The marker put before the text that follows a comment on its line. Such a line alone makes no step. */
export const COMMENT = '<!---->';

export function finish(
  { title, minutes, version, rotation, isTour, summary, parts }: Draft,
  definitions: string,
): Lesson {
  if (title === '') throw wrongAt(1, 'expected a title: # Acknowledged, then lost (8 minutes)');
  let world: Block | null = null;
  const read: Part[] = [];
  for (const part of parts) {
    world = part.world ?? world;
    if (world === null) throw wrongAt(part.line, 'expected a world: a block that begins with ```world');
    read.push({ title: part.title, world, steps: part.steps.filter(hasContent).map(finishStep) });
    if (part.world) check(part.world, []);
  }
  if (read.length === 0) throw wrongAt(1, 'expected a world: a block that begins with ```world');
  for (const part of read) checkLevelIn(part);
  for (const { line, question, does, challenge, level } of read.flatMap(({ steps }) => steps)) {
    if (isTour && (question || challenge || level))
      throw wrongAt(line, 'a tour has no questions and no tasks');
    if (does) check(does);
    if (challenge) check(challenge.solution);
  }
  return {
    title,
    minutes,
    version,
    summary: summary.join('\n\n'),
    definitions,
    ...(rotation && { rotation }),
    ...(isTour && { isTour }),
    parts: read,
  };
}

const wrongAt = (line: number, message: string): WrongLine => new WrongLine(line, 1, message);

/** Handed-in work may name only the part, so a level is the only task of its part. */
function checkLevelIn({ world, steps }: Part): void {
  const level = steps.find((step) => step.level)?.level;
  if (!level) return;
  const [, second] = steps.filter((step) => step.level ?? step.challenge);
  if (second) throw wrongAt(second.line, 'a part with a level has no other task; ## begins another part');
  checkDesign(world);
  checkDesign(level.solution);
}

const hasContent = ({ text, question, does, goal, hints, solution, faults }: OpenStep): boolean =>
  text.some((each) => !each.startsWith(COMMENT)) ||
  goal.length + hints.length > 0 ||
  question !== null ||
  does !== null ||
  faults !== null ||
  solution !== null;

function finishStep(open: OpenStep): Step {
  const { goal, hints, solution, buttons, deadEnds, puzzle, faults, limits, hasEvent: _, ...step } = open;
  const { line, question, does } = step;
  if (faults) {
    if (question || does || puzzle || step.hasSlider || step.chips || buttons.length + deadEnds.length > 0)
      throw wrongAt(line, 'a level has only text, hints, a goal and a solution; --- begins another step');
    if (goal.length > 0 || limits.length === 0)
      throw wrongAt(line, 'expected a goal below the faults of this level, such as power failed <= 150');
    if (!solution) throw wrongAt(line, 'a level needs a solution: a design that meets its goal');
    return { ...step, question: null, challenge: null, level: { faults, goal: limits, hints, solution } };
  }
  if (question && !question.answers.some(({ isRight }) => isRight))
    throw wrongAt(question.line, 'the question of this step has no right answer: mark it with *');
  if (question && !does && goal.length > 0)
    throw wrongAt(line, 'a step has a question or a task; --- begins another step');
  if (goal.length > 0 && !solution)
    throw wrongAt(line, 'a goal needs a solution, which shows that it can be reached');
  if (goal.length === 0 && (solution || puzzle || hints.length + buttons.length + deadEnds.length > 0))
    throw wrongAt(line, 'hints and a solution need a goal: a block that begins with ```goal');
  if (puzzle && step.hasSlider) throw wrongAt(line, 'a puzzle has only its moves, and no slider');
  for (const button of buttons) for (const text of button.lines) check({ line: button.line, lines: [text] });
  const challenge: Challenge | null = solution && {
    goal,
    hints,
    solution,
    ...(buttons.length > 0 && { buttons }),
    ...(deadEnds.length > 0 && { deadEnds }),
    ...(puzzle && { puzzle: { ...puzzle, best: bestOf(puzzle.moves, solution) } }),
  };
  return { ...step, question: question && { text: question.text, answers: question.answers }, challenge };
}

/** A world for checking the syntax of a block. A line parses the same in every world. */
const SOME_WORLD: readonly Block[] = [{ line: 1, lines: ['cluster', ''] }];

function check(block: Block, before = SOME_WORLD): void {
  const script = scriptOfBlocks([...before, block]);
  if (isMistake(script)) throw new WrongLine(script.line, script.column, script.message);
}
