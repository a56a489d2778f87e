// Handles a tap on a server in a puzzle: it makes that server's move, or opens a context menu of its moves.
import { useMemo } from 'react';
import { actionsOf } from '../../play/solution.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { controls } from '../../../web/store/index.ts';
import { focusStage } from '../../../web/ui/keyboard/focus.ts';
import { Menu, MenuItem } from '../../../web/ui/menu/Menu.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { NodePopover } from '../../../web/panels/act/StagePopover.tsx';
import { useOfferContext } from '../../../web/panels/act/useOfferContext.ts';
import { buildPuzzleBoard, possibleMovesAt, tapBehaviorOf } from './puzzleBoard.ts';
import type { LocatedStep, StepProps } from '../navigation/lessons.ts';
import { puzzleLabels } from '../task/moveText.ts';
import { canMove, makeMove } from './puzzleMoves.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

/**
 * Returns the puzzle's moves with the servers they belong to, and their labels. Both are empty if the step is
 * no puzzle. A move of several actions belongs to the servers of its first.
 */
export function usePuzzleBoard({ part, step }: LocatedStep) {
  const words = useWords();
  const context = useOfferContext();
  const puzzle = step.challenge?.puzzle;
  const actions = useMemo(
    () => puzzle?.moves.flatMap((move) => actionsOf(part, move).slice(0, 1)) ?? [],
    [part, puzzle],
  );
  const labels = useMemo(() => (puzzle ? puzzleLabels(words, part, puzzle) : []), [words, part, puzzle]);
  return { board: puzzle && context.nodes.length > 0 ? buildPuzzleBoard(actions, context) : [], labels };
}

/**
 * Returns the handler for a tap on a server. It makes the server's move if there is no choice, and returns
 * 'menu' if the caller should open the menu instead.
 */
export function useServerTap({ located, place, state }: StepProps): (server: string) => 'menu' | 'done' {
  const { board } = usePuzzleBoard(located);
  return (server) => {
    if (board.length === 0 || !canMove(state)) return 'done';
    const [move, secondMove] = possibleMovesAt(board, server);
    if (tapBehaviorOf(board) === 'menu' || secondMove) return 'menu';
    if (move) void makeMove(located, place, move.index);
    return 'done';
  };
}

interface Props extends StepProps {
  readonly layout: Layout;
  readonly server: string;
}

const close = (): void => controls.select(null);

export function MoveMenu({ located, place, state, layout, server }: Props) {
  const { offers } = useWords();
  const learn = learnTextsOf(useWords());
  const { board, labels } = usePuzzleBoard(located);
  const moves = possibleMovesAt(board, server);
  const make = (move: number): void => {
    focusStage(server);
    void makeMove(located, place, move);
  };
  if (!canMove(state)) return null;
  return (
    <NodePopover
      layout={layout}
      node={server}
      label={offers.menu(server)}
      className="node-menu move-menu"
      onClose={close}
    >
      {moves.length === 0 ? (
        <p role="status">{learn.puzzle.noneAt(server)}</p>
      ) : (
        <Menu>
          {moves.map(({ index }) => (
            <MenuItem key={index} data-move={index} onChoose={() => make(index)}>
              {labels[index]}
            </MenuItem>
          ))}
        </Menu>
      )}
    </NodePopover>
  );
}
