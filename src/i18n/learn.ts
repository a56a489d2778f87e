// The shape of a language's texts for lessons. Boundary: the lessons themselves are in src/lessons.
import type { Fact } from '../engine';
import type { LessonGroup } from '../lessons/order';

export interface PuzzleTexts {
  /** The length of a puzzle in the list: its fewest moves. */
  readonly length: (moves: number) => string;
  readonly score: (made: number, fewest: number) => string;
  /** What a tap does. The names are null if every server has a move. */
  readonly tap: Readonly<Record<'kill' | 'toggle' | 'menu', (names: readonly string[] | null) => string>>;
  readonly wait: (seconds: number) => string;
  readonly noneAt: (server: string) => string;
  readonly next: string;
  readonly noMoves: string;
  readonly redo: string;
  readonly undo: string;
  readonly solved: (moves: number) => string;
  readonly shorter: (fewest: number) => string;
  readonly tryFewer: string;
  /** The button that copies the link, and the name of its field. */
  readonly challenge: string;
  readonly link: string;
  readonly copied: string;
  readonly notCopied: string;
  /** The challenge that the reader of such a link sees. */
  readonly dare: (moves: number, canBeBeaten: boolean) => string;
  readonly watch: string;
  readonly wrongLink: string;
  /** Says after a replay that its moves solve the puzzle. */
  readonly replayed: (moves: number) => string;
  readonly noSolution: string;
  readonly yourTurn: string;
}

export interface LearnTexts {
  readonly groups: Readonly<Record<LessonGroup, string>>;
  readonly puzzle: PuzzleTexts;
  /** The name of a step's chips. */
  readonly commands: string;
  /** The link below the list that opens the table of a class. */
  readonly forTeachers: string;
  readonly minutes: (minutes: number) => string;
  readonly finished: string;
  readonly halfway: (steps: number, all: number) => string;
  readonly noLesson: (name: string) => string;
  readonly noStep: (step: number | string, all: number) => string;
  readonly stepGone: string;
  readonly lessons: string;
  readonly scenarios: string;
  /** The first entry of the list. */
  readonly upNext: (title: string) => string;
  readonly nextLesson: string;
  /** The button that opens the step's run in the playground. `backTo` leads back. */
  readonly playground: string;
  readonly backTo: Readonly<Record<'tour' | 'lesson' | 'puzzle', string>>;
  readonly allLessons: string;
  readonly step: (step: number, all: number) => string;
  readonly back: string;
  readonly next: string;
  /** The button of a step that does not name it. */
  readonly run: string;
  /** The label of that button before an answer is chosen. `check` is the one for a question of knowledge. */
  readonly choose: string;
  readonly check: string;
  /** The buttons of a case that lead from the terminal to the question, and back. */
  readonly diagnose: string;
  readonly investigate: string;
  readonly toEnd: string;
  readonly again: string;
  /** Says that none of the answers came true in this run. */
  readonly other: string;
  /** The label before the answer that the student has chosen. */
  readonly chosen: string;
  /** The label before the right answer if the student has chosen it. Otherwise it is `answer`. */
  readonly right: string;
  readonly answer: string;
  /** Says that the note for which the step waited did not come. `within` is a duration. */
  readonly missed: (note: string, within: string) => string;
  readonly cannotPlay: (line: number, column: number, expected: string) => string;
  readonly goal: string;
  readonly holds: string;
  readonly notYet: string;
  /** Gives the present count, after a fact about writes that does not hold. */
  readonly now: (count: number) => string;
  /** Says below a goal that a reload has dropped what was done in the task. */
  readonly reloaded: string;
  readonly hint: string;
  readonly tabs: { readonly task: string; readonly hint: (n: number) => string; readonly solution: string };
  /** The name of a command's button in a hint. */
  readonly insert: string;
  readonly showOneWay: string;
  /** Replaces `showOneWay` when the student would lose a try. */
  readonly restartAndShow: string;
  /** The steps in a solution, and the button that plays it. */
  readonly type: string;
  readonly typeAndWait: string;
  readonly awaitFailover: string;
  readonly press: (button: string) => string;
  readonly slide: (rate: number) => string;
  readonly cutLink: (one: string, other: string) => string;
  readonly playSolution: string;
  /**
   * Says that a fact of the goal can never hold again in this run. `fact` is null if the lesson gives the
   * reason.
   */
  readonly failed: (fact: string | null) => string;
  /** Says that the run does not count, because the student has acted before the task began. */
  readonly astray: string;
  /** Replaces the praise after the solution was played. */
  readonly played: string;
  readonly over: string;
  readonly repeat: string;
  /** The label of the choice to which server a step's terminal sends a command. */
  readonly sendTo: string;
  readonly anyServer: string;
  readonly example: string;
  /** The word after the name of a server that does not run. */
  readonly stopped: Readonly<Record<'dead' | 'frozen', string>>;
  /** Says that a server runs in the foreground of the step's terminal. */
  readonly held: (server: string) => string;
  readonly skip: (seconds: number) => string;
  readonly reached: string;
  /** Replaces `reached` while the goal no longer holds. */
  readonly reachedEarlier: string;
  readonly startAgain: string;
  readonly fact: (fact: Fact) => string;
  /** A fact that holds now, as a sentence. */
  readonly standing: (fact: Fact, isCluster: boolean) => string;
}
