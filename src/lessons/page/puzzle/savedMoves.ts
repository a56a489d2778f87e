// Stores the moves of the open puzzle in sessionStorage, so that a reload of the tab keeps them.
import { versionNamesOf } from '../versionNames.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { readJsonItem, writeItem } from '../../../web/store/browserStorage.ts';
import { isReload } from '../../../web/store/runs/opening.ts';
import { ensureStoredWork } from '../student/studentWork.ts';

const STORAGE_KEY = 'hashslot.puzzle';

/** The part of a step's state that a reload keeps. */
interface PuzzleMoves {
  readonly moves: readonly number[];
  readonly isReached: boolean;
  readonly phase: 'asked' | 'playing' | 'answered';
}

/** Identifies a puzzle and its player. Moves fit only the version of the puzzle in which they were made. */
const ownerOf = ({ id, step }: LessonPlace): string =>
  [id, versionNamesOf(id).length, step, ensureStoredWork().by].join(' ');

/** Stores a step's moves in place of any earlier ones. */
export function saveMoves(place: LessonPlace, { moves, isReached, phase }: PuzzleMoves): void {
  const text = moves.length > 0 ? JSON.stringify({ owner: ownerOf(place), moves, isReached, phase }) : null;
  writeItem('sessionStorage', STORAGE_KEY, text);
}

const isIndex = (value: unknown): value is number => Number.isSafeInteger(value);

/** Returns the moves that this step had before a reload, or null. A link to a puzzle opens it anew. */
export function movesBeforeReload(place: LessonPlace): PuzzleMoves | null {
  const stored = readJsonItem('sessionStorage', STORAGE_KEY);
  const { owner, moves, isReached, phase }: Record<string, unknown> = {
    ...(typeof stored === 'object' && stored),
  };
  if (!Array.isArray(moves) || !moves.every(isIndex) || !isReload() || owner !== ownerOf(place)) return null;
  return { moves, isReached: isReached === true, phase: phase === 'playing' ? phase : 'asked' };
}
