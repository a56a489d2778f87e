// Reads the moves of a puzzle, from a lesson and from a link. Source: docs/reference/lessons.md.
// Boundary: script.ts makes a transcript of moves, and fewest.ts searches for a solution.
import { isMistake, parseTime, parseTimed } from '../../runs/transcript/index.ts';
import { TranscriptSyntaxError } from '../../runs/transcript/script.ts';
import { firstButtonIn, readButtons } from './buttons.ts';
import { MAX_PUZZLE_MOVES } from '../lesson.ts';
import type { Block, Button, Lesson, Puzzle } from '../lesson.ts';
import { WrongLine } from './outline.ts';
import type { Segment } from './outline.ts';

export type OpenPuzzle = Omit<Puzzle, 'best'>;

/** Parses the moves of a puzzle, such as: moves (8s): `kill n1`, Write a key `client c1 SET a 1` */
export function readMoves(segment: Segment): OpenPuzzle {
  const { text } = segment;
  const waitUs = parseTime(text.slice(text.indexOf('(') + 1, text.indexOf(')')));
  if (!waitUs)
    throw new TranscriptSyntaxError(text.indexOf('(') + 2, 'expected the time after each move, such as 8s');
  const moves = readButtons(segment, (code, column) => {
    if (isMistake(parseTimed(`0s ${code}`)))
      throw new TranscriptSyntaxError(column, 'expected an action, such as kill n1');
  });
  return { waitUs, moves };
}

/**
 * Converts the lines of a puzzle's solution to indexes into `moves`. Throws if a line is not one of the
 * moves.
 */
export function bestOf(moves: readonly Button[], { line, lines }: Block): readonly number[] {
  const best: number[] = [];
  for (let i = 0; i < lines.length && best.length <= MAX_PUZZLE_MOVES; i++) {
    if (lines[i]?.trim() === '') continue;
    const move = firstButtonIn(lines.slice(i), moves);
    if (move < 0) throw new WrongLine(line + i, 1, 'expected one of the moves of this puzzle');
    best.push(move);
    i += (moves[move]?.lines.length ?? 1) - 1;
  }
  if (best.length === 0 || best.length > MAX_PUZZLE_MOVES)
    throw new WrongLine(line, 1, `expected a solution of 1 to ${MAX_PUZZLE_MOVES} moves`);
  return best;
}

/** Returns the puzzle with which a lesson begins, or null. */
export const puzzleOf = ({ parts }: Lesson): Puzzle | null => parts[0]?.steps[0]?.challenge?.puzzle ?? null;

/** Whether moves from a link could be a solution. */
export const couldSolve = ({ moves, best }: Puzzle, given: readonly number[]): boolean =>
  given.length >= best.length && given.length <= MAX_PUZZLE_MOVES && given.every((move) => move in moves);
