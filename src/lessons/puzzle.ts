// Reads the moves of a puzzle, from a lesson and from a link. Source: docs/reference/lessons.md.
// Boundary: script.ts makes a transcript of moves, and fewest.ts searches for a solution.
import { isMistake, parseTime, parseTimed } from '../runs/transcript';
import { Wrong } from '../runs/transcript/script';
import type { Block, Lesson, Puzzle, PuzzleMove } from './lesson';
import { WrongLine, positionOf } from './outline';
import type { Segment } from './outline';

export const MOST_MOVES = 5;

export type OpenPuzzle = Omit<Puzzle, 'best'>;

const MOVES = /^(?:[^`]*`[^`]+`)+[\s,]*$/;

/** moves (8s): `kill n1`, Write a key `client c1 SET a 1` */
export function readMoves(segment: Segment): OpenPuzzle {
  const { text, begin } = segment;
  const waitUs = parseTime(text.slice(text.indexOf('(') + 1, text.indexOf(')')));
  if (!waitUs) throw new Wrong(text.indexOf('(') + 2, 'expected the time after each move, such as 8s');
  const words = text.slice(begin);
  if (!MOVES.test(words))
    throw new Wrong(begin + 1, 'expected lines of a transcript as code, such as `kill n1`, `heal`');
  const moves = [...words.matchAll(/([^`]*)`([^`]+)`/g)].map(({ 1: before = '', 2: code = '', index }) => {
    const column = begin + index + before.length + 2;
    if (isMistake(parseTimed(`0s ${code}`))) throw new Wrong(column, 'expected an action, such as kill n1');
    const label = before.replace(/^[\s,]+/, '').trim();
    return { label: label || null, text: code.trim(), line: positionOf(segment, column).line };
  });
  return { waitUs, moves };
}

/** The positions of the solution's lines among the moves. */
export function bestOf(moves: readonly PuzzleMove[], { line, lines }: Block): readonly number[] {
  const best = lines.flatMap((text, i) => {
    if (text.trim() === '') return [];
    const move = moves.findIndex((one) => one.text === text.trim());
    if (move < 0) throw new WrongLine(line + i, 1, 'expected one of the moves of this puzzle');
    return move;
  });
  if (best.length === 0 || best.length > MOST_MOVES)
    throw new WrongLine(line, 1, `expected a solution of 1 to ${MOST_MOVES} moves`);
  return best;
}

/** Null unless the lesson begins with a puzzle. */
export const puzzleOf = ({ parts }: Lesson): Puzzle | null => parts[0]?.steps[0]?.challenge?.puzzle ?? null;

/** Whether moves from a link could be a solution. */
export const couldSolve = ({ moves, best }: Puzzle, given: readonly number[]): boolean =>
  given.length >= best.length && given.length <= MOST_MOVES && given.every((move) => move in moves);
