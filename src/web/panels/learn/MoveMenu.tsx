// A tap on a server in a puzzle: it makes that server's move, or lists its moves beside it.
import { useMemo } from 'react';
import { actionsOf } from '../../../lessons/play/solution';
import type { Layout } from '../../../scene/diagram/layout';
import { controls } from '../../store';
import { focusStage } from '../../ui/focus';
import { useWords } from '../../ui/words';
import { Beside } from '../act/Beside';
import { MenuKeys } from '../act/MenuKeys';
import { useOfferContext } from '../act/useOfferContext';
import { boardOf, movesAt, tapOf } from './board';
import type { LocatedStep, StepProps } from './lessons';
import { puzzleLabels } from './moveText';
import { canMove, makeMove } from './puzzleMoves';

/** Empty unless the step is a puzzle. A move of several lines has the place of its first. */
export function useBoard({ part, step }: LocatedStep) {
  const words = useWords();
  const context = useOfferContext();
  const puzzle = step.challenge?.puzzle;
  const actions = useMemo(
    () => puzzle?.moves.flatMap((move) => actionsOf(part, move).slice(0, 1)) ?? [],
    [part, puzzle],
  );
  const labels = useMemo(() => (puzzle ? puzzleLabels(words, part, puzzle) : []), [words, part, puzzle]);
  return { board: puzzle && context.nodes.length > 0 ? boardOf(actions, context) : [], labels };
}

export function useTap({ located, place, state }: StepProps): (server: string) => 'menu' | 'done' {
  const { board } = useBoard(located);
  return (server) => {
    if (board.length === 0 || !canMove(state)) return 'done';
    const [move, other] = movesAt(board, server);
    if (tapOf(board) === 'menu' || other) return 'menu';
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
  const { offers, learn } = useWords();
  const { board, labels } = useBoard(located);
  const moves = movesAt(board, server);
  const make = (move: number): void => {
    focusStage(server);
    close();
    void makeMove(located, place, move);
  };
  if (!canMove(state)) return null;
  return (
    <Beside layout={layout} node={server} className="node-menu move-menu">
      <MenuKeys name={offers.menu(server)} node={server} close={close}>
        {moves.map(({ index }) => (
          <button key={index} type="button" data-move={index} onClick={() => make(index)}>
            {labels[index]}
          </button>
        ))}
        {moves.length === 0 && <p role="status">{learn.puzzle.noneAt(server)}</p>}
      </MenuKeys>
    </Beside>
  );
}
