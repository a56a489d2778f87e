// The text of a puzzle step: its goal, the result of the last move, and buttons for the moves that belong to
// no server.
// Boundary: puzzleMoves.ts plays the moves.
import type { Puzzle as Rules } from '../../../lessons/lesson';
import { MOST_MOVES, couldSolve } from '../../../lessons/format/puzzle';
import { standingOf } from '../../../lessons/play/standing';
import { useStore } from '../../store';
import { useLook } from '../../ui/look';
import { useWords } from '../../ui/words';
import { useHeadline } from '../story/Sentence';
import { movesAt, tapOf } from './board';
import { Brief } from './Brief';
import type { StepProps } from './lessons';
import { useBoard } from './MoveMenu';
import { Pane } from './Pane';
import { Line, Prose } from './Prose';
import { canMove, makeMove, replay } from './puzzleMoves';
import { Solved } from './Solved';
import { useSteady } from './useSteady';

interface Props extends StepProps {
  readonly puzzle: Rules;
}

/** The challenge from a friend's link: their number of moves, and a button that plays their solution. */
function Dare({ located, puzzle, place, moves }: Props & { readonly moves: readonly number[] }) {
  const texts = useWords().learn.puzzle;
  if (!couldSolve(puzzle, moves)) return <p className="refused">{texts.wrongLink}</p>;
  return (
    <div className="puzzle-dare">
      <p>{texts.dare(moves.length, moves.length > puzzle.best.length)}</p>
      <button type="button" className="soft" onClick={() => void replay(located, place, moves)}>
        {texts.watch}
      </button>
    </div>
  );
}

/**
 * Says what is true in place of the first unmet fact of the goal. It skips a sentence that equals `headline`.
 */
function Standing({ located, headline }: Pick<Props, 'located'> & { readonly headline: string }) {
  const { learn } = useWords();
  const goal = (located.step.challenge?.goal ?? []).map(({ fact }) => fact);
  const results = useLook({ kind: 'facts', facts: goal })?.facts;
  const nodes = useStore((state) => state.nodes);
  const isCluster = useStore(({ run }) => run?.config.deployment === 'cluster');
  const [first] = goal
    .flatMap((fact, i) => (results?.[i]?.holds === false && standingOf(fact, results[i].number, nodes)) || [])
    .map((fact) => learn.standing(fact, isCluster))
    .filter((text) => text !== headline);
  return <span aria-busy={!results}> {first}</span>;
}

/** Returns the author's remark on the current position, if it is one of the puzzle's dead ends. */
function useRemark({ step }: Props['located']): string | undefined {
  const { deadEnds = [] } = step.challenge ?? {};
  const all = deadEnds.flatMap(({ facts }) => facts);
  const results = useLook({ kind: 'facts', facts: all.map(({ fact }) => fact) })?.facts;
  return deadEnds.find(({ facts }) => facts.every((one) => results?.[all.indexOf(one)]?.holds))?.text;
}

/**
 * The status line of a puzzle. It names the move at once, and then shows the story's headlines as the move
 * plays.
 */
function Outcome({ located, state: { phase, moves } }: Props) {
  const move = useBoard(located).labels[moves.at(-1) ?? -1];
  const latestHeadline = useHeadline(false)?.headline ?? '';
  const headline = useSteady(latestHeadline, phase === 'playing', move && `${move} …`);
  const isOver = phase !== 'playing' && moves.length > 0;
  const remark = useRemark(located);
  const sentence = isOver ? headline.replace(/(?<![.!?])$/, '.') : headline;
  return (
    <p className="puzzle-outcome" data-begun={moves.length > 0} role="status" aria-busy={phase === 'playing'}>
      {isOver && remark ? <Line text={remark} /> : sentence}
      {isOver && !remark && <Standing located={located} headline={sentence} />}
    </p>
  );
}

function Moves({ located, place, state, puzzle }: Props) {
  const texts = useWords().learn.puzzle;
  const { board, labels } = useBoard(located);
  const names = useStore(({ nodes }) => nodes).map(({ name }) => name);
  const serversWithMoves = names.filter((name) => movesAt(board, name).length > 0);
  const isEverywhere = names.every((name) => board.some(({ servers }) => servers.includes(name)));
  if (state.isReplay) return <p className="muted">{state.moves.map((move) => labels[move]).join(' → ')}</p>;
  if (state.moves.length >= MOST_MOVES) return <p className="muted">{texts.noMoves}</p>;
  return (
    <>
      {serversWithMoves.length > 0 && (
        <p className="muted">
          {texts.tap[tapOf(board)](isEverywhere ? null : serversWithMoves)} {texts.wait(puzzle.waitUs / 1e6)}
        </p>
      )}
      <div className="lesson-buttons">
        {board
          .filter(({ servers }) => servers.length === 0)
          .map(({ index, isPossible }) => (
            <button
              key={index}
              type="button"
              data-move={index}
              aria-disabled={!isPossible || !canMove(state)}
              onClick={() => isPossible && canMove(state) && void makeMove(located, place, index)}
            >
              {labels[index]}
            </button>
          ))}
      </div>
    </>
  );
}

export function Puzzle(props: Props) {
  const { step } = props.located;
  const { phase, moves, isReached, challengeMoves } = props.state;
  const texts = useWords().learn.puzzle;
  if (isReached && phase === 'asked') return <Solved {...props} />;
  if (phase === 'answered')
    return (
      <Pane>
        <p className="puzzle-outcome" role="status">
          {isReached ? texts.replayed(moves.length) : texts.noSolution}
        </p>
        <Moves {...props} />
        {isReached && moves.length <= props.puzzle.best.length && <Prose text={step.because} />}
      </Pane>
    );
  return (
    <>
      <Brief {...props} text={step.text} />
      {challengeMoves && moves.length === 0 ? (
        <Dare {...props} moves={challengeMoves} />
      ) : (
        <Outcome key={moves.length} {...props} />
      )}
      <Moves {...props} />
    </>
  );
}
