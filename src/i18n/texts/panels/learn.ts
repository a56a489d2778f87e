// The shape of a language's texts for lessons. Boundary: the lessons themselves are in src/lessons.
import type { Fact } from '../../../engine/index.ts';
import type { LessonGroup } from '../../../runs/scenarios/lessonOrder.ts';

export interface PuzzleTexts {
  /** Gives a puzzle's length in the list of lessons, as its fewest moves: "3 moves". */
  readonly length: (moves: number) => string;
  readonly score: (made: number, fewest: number) => string;
  /** Replaces `score` once the fewest moves are used up, when it would read like a win. */
  readonly unsolved: (made: number) => string;
  /**
   * Tells the player what tapping a server does in a puzzle. `names` are the servers with a move, or null for
   * all.
   */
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
  /** The button that copies a link to the player's solution: "Challenge a friend". */
  readonly challenge: string;
  /** The name of the field with the link to the player's solution. */
  readonly link: string;
  readonly copied: string;
  readonly notCopied: string;
  /** The challenge for the reader of a link with a friend's solution: "can you beat 3 moves?" */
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
  /** The accessible name of the group of commands that a step suggests. */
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
  /** The first entry of the list of lessons, which names the lesson to take next. */
  readonly upNext: (title: string) => string;
  /** What follows the title of the lesson that consists of levels. */
  readonly game: (levels: number) => string;
  readonly nextLesson: string;
  /** The button that opens the step's run in the playground. */
  readonly playground: string;
  /** The button that leads from the playground back to the tour, lesson or puzzle. */
  readonly backTo: Readonly<Record<'tour' | 'lesson' | 'puzzle', string>>;
  readonly allLessons: string;
  readonly step: (step: number, all: number) => string;
  readonly back: string;
  readonly next: string;
  /** The default label of the button that plays a step: "Run it and see". */
  readonly run: string;
  /** The label of a step's main button until an answer is chosen. */
  readonly choose: string;
  /** The label of the button that checks the answer to a question of knowledge. */
  readonly check: string;
  /** The button of a troubleshooting case that leads from the terminal to the question: "Name the cause". */
  readonly diagnose: string;
  /** The button of a troubleshooting case that leads from the question back to the terminal. */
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
  readonly unknownServer: (line: number, name: string) => string;
  readonly goal: string;
  readonly holds: string;
  readonly notYet: string;
  /** Gives the present count, after a fact about writes that does not hold. */
  readonly now: (count: number) => string;
  /** Says below a goal that a reload has dropped what was done in the task. */
  readonly reloaded: string;
  readonly solvedHeadline: string;
  readonly solvedBefore: string;
  readonly hint: string;
  readonly tabs: { readonly task: string; readonly hint: (n: number) => string; readonly solution: string };
  /** The name of the button in a hint that puts a command into the terminal. */
  readonly insert: string;
  readonly showOneWay: string;
  /**
   * The label of the button that shows the solution, if that restarts the task and so discards the student's
   * try.
   */
  readonly restartAndShow: string;
  /** The instruction before a command in a shown solution: "Type:". */
  readonly type: string;
  readonly typeAndWait: string;
  readonly awaitFailover: string;
  readonly waitSeconds: (seconds: number) => string;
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
  /** The message after the page has played the solution, in place of the praise: "That was one way." */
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
  /** Says that the student reached the goal earlier, but that it no longer holds. */
  readonly reachedEarlier: string;
  readonly startAgain: string;
  readonly handIn: string;
}

/** The facts of a goal in words. */
export interface FactTexts {
  readonly fact: (fact: Fact) => string;
  /** Words a fact that holds now as a sentence. */
  readonly standing: (fact: Fact, isCluster: boolean) => string;
}
