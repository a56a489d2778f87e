// The text of a puzzle step: its goal, the result of the last move, and buttons for the moves that belong to
// no server.
// Boundary: puzzleMoves.ts plays the moves.
import { useEffect } from 'react';
import type { Puzzle as Rules } from '../../lesson.ts';
import { MAX_PUZZLE_MOVES } from '../../lesson.ts';
import { couldSolve } from '../../format/puzzle.ts';
import { standingOf } from '../../play/standing.ts';
import { useStore } from '../../../web/store/index.ts';
import { useQuery } from '../../../web/ui/run/useQuery.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { ServerMentions } from '../../../web/panels/story/ServerMentions.tsx';
import { useHeadline } from '../../../web/panels/story/Sentence.tsx';
import { possibleMovesAt, tapBehaviorOf } from './puzzleBoard.ts';
import { TaskTabs } from '../task/TaskTabs.tsx';
import type { StepProps } from '../navigation/lessons.ts';
import { usePuzzleBoard } from './MoveMenu.tsx';
import { ScrollPane } from '../step/ScrollPane.tsx';
import { InlineMarkdown, Prose } from '../step/Prose.tsx';
import { canMove, makeMove, replayMoves, resumeInterruptedMove } from './puzzleMoves.ts';
import { PuzzleSolved } from './PuzzleSolved.tsx';
import { useDebouncedHeadline } from '../step/useDebouncedHeadline.ts';
import { factTextsOf } from '../../../i18n/lazy/facts.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from './puzzle.css?inline';

addStyles(styles);

interface Props extends StepProps {
  readonly puzzle: Rules;
}

/** Whether the run has loaded, and has arrived at the instant that it should show. */
const useIsRunReady = (): boolean => useStore(({ nodes, isJumping }) => nodes.length > 0 && !isJumping);

/** The challenge from a friend's link: their number of moves, and a button that plays their solution. */
function FriendChallenge({ located, puzzle, place, moves }: Props & { readonly moves: readonly number[] }) {
  const texts = learnTextsOf(useWords()).puzzle;
  if (!couldSolve(puzzle, moves)) return <p className="refused">{texts.wrongLink}</p>;
  return (
    <div className="puzzle-dare">
      <p>{texts.dare(moves.length, moves.length > puzzle.best.length)}</p>
      <button type="button" onClick={() => void replayMoves(located, place, moves)}>
        {texts.watch}
      </button>
    </div>
  );
}

/**
 * A sentence about the first unmet fact of the puzzle's goal, which says what is true instead. A sentence
 * that equals `headline` is skipped.
 */
function UnmetGoalText({ located, headline }: Pick<Props, 'located'> & { readonly headline: string }) {
  const factTexts = factTextsOf(useWords());
  const goal = (located.step.challenge?.goal ?? []).map(({ fact }) => fact);
  const results = useQuery({ kind: 'facts', facts: goal })?.facts;
  const nodes = useStore((state) => state.nodes);
  const isCluster = useStore(({ run }) => run?.config.deployment === 'cluster');
  const [first] = goal
    .flatMap((fact, i) => (results?.[i]?.holds === false && standingOf(fact, results[i].number, nodes)) || [])
    .map((fact) => factTexts.standing(fact, isCluster))
    .filter((text) => text !== headline);
  return <span aria-busy={!results}> {first}</span>;
}

/** Returns the author's remark on the current position, if it is one of the puzzle's dead ends. */
function useDeadEndRemark({ step }: Props['located']): string | undefined {
  const { deadEnds = [] } = step.challenge ?? {};
  const all = deadEnds.flatMap(({ facts }) => facts);
  const results = useQuery({ kind: 'facts', facts: all.map(({ fact }) => fact) })?.facts;
  return deadEnds.find(({ facts }) => facts.every((one) => results?.[all.indexOf(one)]?.holds))?.text;
}

/**
 * The status line of a puzzle. It names the move at once, and then shows the story's headlines as the move
 * plays.
 */
function MoveOutcome({ located, state: { phase, moves } }: Props) {
  const move = usePuzzleBoard(located).labels[moves.at(-1) ?? -1];
  const isReady = useIsRunReady();
  const latestHeadline = useHeadline()?.headline ?? '';
  const headline = useDebouncedHeadline(latestHeadline, phase === 'playing', move && `${move} …`);
  const hasMoved = phase !== 'playing' && moves.length > 0;
  const isOver = hasMoved && isReady;
  const remark = useDeadEndRemark(located);
  const sentence = isOver ? headline.replace(/[^.!?]$/, '$&.') : hasMoved ? '' : headline;
  return (
    <p className="puzzle-outcome" data-begun={moves.length > 0} role="status" aria-busy={phase === 'playing'}>
      {isOver && remark ? <InlineMarkdown text={remark} /> : <ServerMentions text={sentence} />}
      {isOver && !remark && <UnmetGoalText located={located} headline={sentence} />}
    </p>
  );
}

function MoveButtons({ located, place, state, puzzle }: Props) {
  const texts = learnTextsOf(useWords()).puzzle;
  const { board, labels } = usePuzzleBoard(located);
  const names = useStore(({ nodes }) => nodes).map(({ name }) => name);
  const serversWithMoves = names.filter((name) => possibleMovesAt(board, name).length > 0);
  const isEverywhere = names.every((name) => board.some(({ servers }) => servers.includes(name)));
  const buttons = board.filter(({ servers }) => servers.length === 0);
  if (state.isReplay) return <p className="muted">{state.moves.map((move) => labels[move]).join(' → ')}</p>;
  if (state.moves.length >= MAX_PUZZLE_MOVES) return <p className="muted">{texts.noMoves}</p>;
  return (
    <>
      <p className="muted puzzle-help">
        {serversWithMoves.length > 0 &&
          `${texts.tap[tapBehaviorOf(board)](isEverywhere ? null : serversWithMoves)} `}
        {texts.wait(puzzle.waitUs / 1e6)}
      </p>
      <div className="lesson-buttons" data-many={buttons.length > 2}>
        {buttons.map(({ index, isPossible }) => (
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

export function PuzzleStep(props: Props) {
  const { step } = props.located;
  const { phase, moves, isReached, challengeMoves } = props.state;
  const texts = learnTextsOf(useWords()).puzzle;
  const isReady = useIsRunReady();
  useEffect(() => {
    if (isReady) resumeInterruptedMove(props.located, props.place);
  }, [isReady, props.located, props.place]);
  if (isReached && phase === 'asked') return <PuzzleSolved {...props} />;
  if (phase === 'answered')
    return (
      <ScrollPane>
        <p className="puzzle-outcome" role="status">
          {isReached ? texts.replayed(moves.length) : texts.noSolution}
        </p>
        <MoveButtons {...props} />
        {isReached && moves.length <= props.puzzle.best.length && <Prose text={step.because} />}
      </ScrollPane>
    );
  return (
    <>
      <TaskTabs {...props} text={step.text} />
      {challengeMoves && moves.length === 0 ? (
        <FriendChallenge {...props} moves={challengeMoves} />
      ) : (
        <MoveOutcome key={moves.length} {...props} />
      )}
      <MoveButtons {...props} />
    </>
  );
}
