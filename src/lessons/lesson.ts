// What a lesson is after reading: parts of steps, each with what is said, asked, done and wanted. Source: docs/lessons.md.
// Boundary: types only. parse.ts reads it, and script.ts makes transcripts of it.
import type { Fact } from '../engine';
import type { Rotation } from './play/rotate';

export interface Lesson {
  readonly title: string;
  readonly minutes: number;
  /** From 1. Handed-in work is judged by the version with which it was made. */
  readonly version: number;
  /** What the lesson is about, in a sentence or two: the text before the first world. */
  readonly summary: string;
  /** The lines that define links, such as `[spec]: https://…`. Any text of the lesson may use them. */
  readonly definitions: string;
  /** Names that the student's seed exchanges. */
  readonly rotation?: Rotation;
  /** It is shown as the whole page, with one button for each step. */
  readonly isTour?: true;
  /** Each begins again from its world. The first one has no title of its own. */
  readonly parts: readonly Part[];
}

export interface Part {
  readonly title: string | null;
  /** The transcript that leads to the state in which the part begins. */
  readonly world: Block;
  readonly steps: readonly Step[];
}

/** One step on the page: something to read, perhaps a question, then the button, the scene's answer, and why. */
export interface Step {
  /** The same in every version and language. A part goes by the name of its first step. */
  readonly name: string | null;
  /** The line on which it begins, from 1. */
  readonly line: number;
  /** Stands above the scene until the event begins. Without a question, news of the scene comes first. */
  readonly headline: string | null;
  /** Stands there once the event is over. */
  readonly outcome?: string;
  /** Passages of Markdown, as written. markdown.ts reads them. */
  readonly text: readonly string[];
  /** The key that the scene follows from this step to the end of its part, as text. */
  readonly follows?: string;
  /** The event is shown as a sequence diagram. */
  readonly isSequence?: boolean;
  /** Its picture is Shards. Without a `view:` of its own, it follows the step before it in its part, or else the lesson. */
  readonly view?: 'shards' | 'flow' | undefined;
  /** The ring draws who knows whom. */
  readonly hasMesh?: boolean;
  /** After the answer, Shards marks the keys that sharding by a modulo would move. */
  readonly showsModulo?: boolean;
  /** A tour shows its text in the place of the picture. */
  readonly isCard?: boolean;
  /** Nothing explains what is wrong, from this step to the end of its part. */
  readonly hidesStory?: boolean;
  /** The Traffic slider acts on the step's run. */
  readonly hasSlider?: boolean;
  /** Commands that the step's terminal offers. One that ends with … is completed by the student. */
  readonly chips?: readonly string[];
  /** Without `does`, it is one of knowledge. */
  readonly question: Question | null;
  readonly does: DoBlock | null;
  /** Passages that are shown once the scene has answered, or the puzzle is solved. */
  readonly because: readonly string[];
  readonly challenge: Challenge | null;
}

export interface Question {
  readonly text: string;
  readonly answers: readonly Answer[];
}

export interface Answer {
  /** The same in every version and language, and that of no other answer in the lesson. */
  readonly name: string | null;
  readonly text: string;
  readonly isRight: boolean;
  /** Why one might think so. A student who has chosen it reads this afterwards. */
  readonly why?: string;
  /** All hold after the step if the answer is right. If it is wrong, at least one does not. It may have none. */
  readonly facts: readonly WrittenFact[];
}

/** What the button does, and what it says; null: the page finds words. */
export interface DoBlock extends Block {
  readonly label: string | null;
}

export interface Challenge {
  /** All of them hold at the same instant when the goal is reached. */
  readonly goal: readonly WrittenFact[];
  readonly hints: readonly string[];
  /** One way to reach it. There may be others. */
  readonly solution: Block;
  /** The student gets them besides those that the solution needs. */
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
  /** Null: the page finds words. */
  readonly label: string | null;
}

/** Tells a student to start again, while all of its facts hold. */
export interface DeadEnd {
  readonly text: string;
  readonly facts: readonly WrittenFact[];
}

export interface WrittenFact {
  readonly text: string;
  readonly fact: Fact;
  /** Its position in the file, from 1. */
  readonly line: number;
  readonly column: number;
}

/** Lines of a transcript, and the line of the file on which they begin. */
export interface Block {
  readonly line: number;
  readonly lines: readonly string[];
}
