// What a lesson is after reading: parts of steps, each with what is said, asked, done and wanted. Source: docs/lessons.md.
// Boundary: types only. parse.ts reads it, and script.ts makes transcripts of it.
import type { Fault } from '../design/faults.ts';
import type { Limit } from '../design/goal.ts';
import type { Fact } from '../engine/index.ts';
import type { Rotation } from './play/rotate.ts';

export interface Lesson {
  readonly title: string;
  readonly minutes: number;
  /** The lesson's version, from 1. Handed-in work is judged by the version with which it was made. */
  readonly version: number;
  /** What the lesson is about, in a sentence or two: the text before the first world. */
  readonly summary: string;
  /** The lines that define links, such as `[spec]: https://…`. Any text of the lesson may use them. */
  readonly definitions: string;
  /** The process names that are exchanged according to the student's seed. */
  readonly rotation?: Rotation;
  /** Whether it is a tour, which fills the page and has one button for each step. */
  readonly isTour?: true;
  /** The parts, each of which begins again from its world. The first has no title of its own. */
  readonly parts: readonly Part[];
}

export interface Part {
  readonly title: string | null;
  /** The transcript that leads to the state in which the part begins. */
  readonly world: Block;
  readonly steps: readonly Step[];
}

/**
 * One step of a lesson: text to read, perhaps a question, a button that plays the step's event (its `do`
 * block), and an explanation.
 */
export interface Step {
  /**
   * The step's stable name, the same in every version and language. A part goes by the name of its first
   * step.
   */
  readonly name: string | null;
  /** The line of the lesson's file on which the step begins, from 1. */
  readonly line: number;
  /**
   * The headline above the scene until the step's `do` block is played. Without a question, the run's own
   * headline for a change comes first.
   */
  readonly headline: string | null;
  /** The headline once the step's `do` block has been played. */
  readonly outcome?: string;
  /** The step's text, as passages of unparsed Markdown. lessons/format/markdown.ts parses them. */
  readonly text: readonly string[];
  /** The key that the scene follows from this step to the end of its part, as text. */
  readonly follows?: string;
  /** Whether the step's `do` block is shown as a sequence diagram. */
  readonly isSequence?: boolean;
  /**
   * The step's view, unless it is the ring. Without a `view:` of its own, it has that of the step before it
   * in its part, or else the lesson's.
   */
  readonly view?: 'shards' | 'flow' | undefined;
  /** Whether the ring draws which nodes know each other. */
  readonly hasMesh?: boolean;
  /** Whether Shards marks, after the answer, the keys that sharding by a modulo would move. */
  readonly showsModulo?: boolean;
  /** Whether a tour shows the step's text instead of the picture. */
  readonly isCard?: boolean;
  /**
   * Whether the story is hidden from this step to the end of its part, so that nothing explains what is
   * wrong.
   */
  readonly hidesStory?: boolean;
  /** Whether the step has the Traffic slider. */
  readonly hasSlider?: boolean;
  /** Commands that the step's terminal offers. One that ends with … is completed by the student. */
  readonly chips?: readonly string[];
  /** The step's question. With `does` it asks for a prediction, and without it tests knowledge. */
  readonly question: Question | null;
  readonly does: DoBlock | null;
  /** Passages of explanation, shown once the event is over or the puzzle is solved. */
  readonly because: readonly string[];
  readonly challenge: Challenge | null;
  /** The task of a step that is solved on the design board. Such a step has no `challenge`. */
  readonly level?: Level;
}

/** A task on the design board. It starts from the world of its part, which keeps its seed. */
export interface Level {
  /** The rows of its scorecard. */
  readonly faults: readonly Fault[];
  readonly goal: readonly WrittenLimit[];
  readonly hints: readonly string[];
  /** One design that meets the goal. */
  readonly solution: Block;
}

export type WrittenLimit = Limit & Omit<WrittenFact, 'fact'>;

export interface Question {
  readonly text: string;
  readonly answers: readonly Answer[];
}

export interface Answer {
  /** The answer's stable name: the same in every version and language, and unique in the lesson. */
  readonly name: string | null;
  readonly text: string;
  readonly isRight: boolean;
  /** The explanation of why this answer may seem right. A student who has chosen it reads it afterwards. */
  readonly why?: string;
  /**
   * Facts to check the answer by, if any. After the step, all hold if it is right, and at least one fails if
   * it is wrong.
   */
  readonly facts: readonly WrittenFact[];
}

/**
 * The transcript lines that a step's button carries out, and its label. Without one, the page chooses the
 * words.
 */
export interface DoBlock extends Block {
  readonly label: string | null;
}

export interface Challenge {
  /** The facts that must all hold at the same instant. */
  readonly goal: readonly WrittenFact[];
  readonly hints: readonly string[];
  /** The transcript lines of one way to reach the goal. There may be others. */
  readonly solution: Block;
  /** Buttons that the student gets besides those that the solution needs. */
  readonly buttons?: readonly Button[];
  readonly deadEnds?: readonly DeadEnd[];
  readonly puzzle?: Puzzle;
}

/** A task that is solved with a few given moves. Its part keeps the seed of its world. */
export interface Puzzle {
  /** How long the run goes on after each move. The goal counts only then. */
  readonly waitUs: number;
  readonly moves: readonly Button[];
  /** The solution, as positions in `moves`. No other is shorter. */
  readonly best: readonly number[];
}

/** Actions that one press carries out: a button of a task, or a move of a puzzle. */
export interface Button extends Block {
  /** The button's text. If it is null, the page chooses the words. */
  readonly label: string | null;
}

/** A message that tells a student to start again. It is shown while all its facts hold. */
export interface DeadEnd {
  readonly text: string;
  readonly facts: readonly WrittenFact[];
}

export interface WrittenFact {
  readonly text: string;
  readonly fact: Fact;
  /** The line of the lesson's file on which the fact is written, from 1. */
  readonly line: number;
  /** The column at which the fact begins, from 1. */
  readonly column: number;
}

/** Lines of a transcript, and the line of the file on which they begin. */
export interface Block {
  readonly line: number;
  readonly lines: readonly string[];
}

export const MAX_PUZZLE_MOVES = 5;
