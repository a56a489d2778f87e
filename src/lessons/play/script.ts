// The transcript of a part of a lesson, up to one of its steps. Boundary: makes the transcript; check.ts and the worker carry it out.
import { isMistake, parseTranscript, printTime } from '../../runs/transcript/index.ts';
import type { Mistake, Script } from '../../runs/transcript/index.ts';
import type { Block, Part, Puzzle } from '../lesson.ts';
import { sum } from '../../runs/lists.ts';

export interface ScriptExtent {
  /** How many of the part's steps the transcript includes. */
  readonly steps: number;
  /** Whether to add the solution of the last step, if that is a challenge. */
  readonly solved?: boolean;
  /** The puzzle moves to append, as indexes into the puzzle's `moves`, if the last step is a puzzle. */
  readonly moves?: readonly number[];
  /** The seed that replaces the lesson's own, except in a puzzle or a level. In a class, each student may have one. */
  readonly seed?: number;
}

const blocksOfMoves = ({ moves, waitUs }: Puzzle, made: readonly number[]): readonly Block[] =>
  made
    .flatMap((move) => moves[move] ?? [])
    .flatMap(({ line, lines }) =>
      [...lines, `run for=${printTime(waitUs)}`].map((text) => ({ line, lines: [text] })),
    );

function blocksOf(
  { world, steps }: Part,
  { steps: count, solved, moves = [] }: ScriptExtent,
): readonly Block[] {
  const done = steps.slice(0, count);
  const blocks = [world, ...done.flatMap(({ does }) => does ?? [])];
  const { solution, puzzle } = done.at(-1)?.challenge ?? {};
  if (puzzle) return [...blocks, ...blocksOfMoves(puzzle, solved ? puzzle.best : moves)];
  return solved && solution ? [...blocks, solution] : blocks;
}

/** Whether a part has a puzzle or a level, which is the same for every student. */
export const keepsSeed = ({ steps }: Part): boolean =>
  steps.some(({ challenge, level }) => challenge?.puzzle ?? level);

/** Parses the transcript of a part, up to a step. A mistake has its line in the lesson's file. */
export function scriptOf(part: Part, upto: ScriptExtent): Script | Mistake {
  const script = scriptOfBlocks(blocksOf(part, upto));
  if (isMistake(script) || upto.seed === undefined || keepsSeed(part)) return script;
  return { ...script, world: { ...script.world, seed: upto.seed } };
}

/**
 * Parses blocks as one transcript. Mistakes and hints have their lines in the file; the lines themselves are
 * numbered as in the transcript.
 */
export function scriptOfBlocks(blocks: readonly Block[]): Script | Mistake {
  const script = parseTranscript(blocks.flatMap(({ lines }) => lines).join('\n'));
  if (isMistake(script)) return { ...script, line: lineInFile(blocks, script.line) };
  const hints = script.hints.map((hint) => ({ ...hint, line: lineInFile(blocks, hint.line) }));
  return { ...script, hints };
}

/** How many lines the transcript has, with results and blank lines. */
export const lengthOf = (part: Part, upto: ScriptExtent): number =>
  sum(blocksOf(part, upto).map(({ lines }) => lines.length));

/**
 * Converts a line number of a part's transcript to the line of the lesson's file, for a mistake that shows
 * only when it is carried out.
 */
export const lineOf = (part: Part, upto: ScriptExtent, line: number): number =>
  lineInFile(blocksOf(part, upto), line);

function lineInFile(blocks: readonly Block[], line: number): number {
  let before = 0;
  for (const block of blocks) {
    if (line <= before + block.lines.length) return block.line + line - before - 1;
    before += block.lines.length;
  }
  return blocks[0]?.line ?? 1;
}
