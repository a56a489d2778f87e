// A puzzle: one sentence, the moves as buttons, and their number beside the fewest possible. Boundary: puzzleMoves.ts plays them.
import { useEffect, useMemo, useRef } from 'react';
import type { Catalogue } from '../../../i18n';
import type { Puzzle as Rules } from '../../../lessons/lesson';
import { MOST_MOVES, couldSolve } from '../../../lessons/puzzle';
import { actionsOf } from '../../../lessons/solution';
import { controls, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { speeds } from '../../ui/speeds';
import { useWords } from '../../ui/words';
import { Buttons } from './Buttons';
import { inSight } from './inSight';
import type { LocatedStep } from './lessons';
import { goTo, toEnd } from './moves';
import { puzzleLabels } from './moveText';
import type { After } from './Next';
import { Prose } from './Prose';
import { makeMove, replay, undoMove } from './puzzleMoves';
import { Solved } from './Solved';
import { updateStepState, useStepState } from './stepState';
import type { StepState } from './stepState';

interface Props {
  readonly located: LocatedStep;
  readonly puzzle: Rules;
  readonly place: LessonPlace;
}

/** A move takes no longer than this to watch, unless the player has chosen a speed. */
const LONGEST_MOVE_US = 4_000_000;

function usePace(waitUs: number, isPlaying: boolean): void {
  useEffect(() => {
    const { director, speed } = useStore.getState();
    if (!isPlaying || !director) return undefined;
    controls.speed(speeds.find((each) => each * LONGEST_MOVE_US >= waitUs) ?? Math.max(...speeds));
    return () => {
      controls.speed(speed);
      controls.director(true);
    };
  }, [waitUs, isPlaying]);
}

function Score({ made, fewest }: { readonly made: number; readonly fewest: number }) {
  const texts = useWords().learn.puzzle;
  return (
    <p className="puzzle-score">
      <span aria-hidden="true">
        {Array.from({ length: MOST_MOVES }, (_, i) => (
          <i key={i} data-made={i < made} data-spare={i >= fewest} />
        ))}
      </span>
      <b>{texts.made(made)}</b> <span className="muted">{texts.fewest(fewest)}</span>
    </p>
  );
}

/** What the last move has come to. */
function resultOf({ learn }: Catalogue, { phase, moves, missing, isReached }: StepState, puzzle: Rules) {
  const [texts, fewest] = [learn.puzzle, puzzle.best.length];
  if (phase === 'playing') return learn.watch;
  if (phase === 'answered') return isReached ? texts.replayed(moves.length) : texts.noSolution;
  if (isReached)
    return `${texts.solved(moves.length)} ${moves.length <= fewest ? texts.perfect : texts.shorter(fewest)}`;
  if (moves.length === 0) return texts.wait(puzzle.waitUs / 1_000_000);
  return [moves.length >= MOST_MOVES && texts.noMoves, missing && texts.notYet(learn.fact(missing))]
    .filter(Boolean)
    .join(' ');
}

/** The challenge that came with a link. Its solution is played only on request. */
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

/** Both buttons stay in their places, so that the focus does, too. */
function Help({ located, puzzle, place }: Props) {
  const texts = useWords().learn;
  const { phase, moves, hints } = useStepState(place);
  const isPlaying = phase === 'playing';
  const isMore = hints < (located.step.challenge?.hints.length ?? 0);
  const help = (): void => {
    if (isPlaying) return;
    updateStepState(place, isMore ? { hints: hints + 1 } : { isShown: true });
    if (!isMore) void replay(located, place, puzzle.best);
  };
  return (
    <div className="lesson-acts">
      <button
        type="button"
        className="soft"
        aria-disabled={moves.length === 0}
        onClick={() => (isPlaying ? toEnd(place) : void undoMove(located, place))}
      >
        {isPlaying ? texts.toEnd : texts.puzzle.undo}
      </button>
      <button type="button" className="soft" aria-disabled={isPlaying} onClick={help}>
        {isMore ? texts.hint : texts.showOneWay}
      </button>
    </div>
  );
}

/** When the button that had the focus is gone, the first one that can be pressed gets it. */
function useRefocus(shown: string) {
  const box = useRef<HTMLDivElement>(null);
  const before = useRef(shown);
  useEffect(() => {
    if (before.current !== shown && document.activeElement === document.body)
      box.current
        ?.querySelector<HTMLElement>('.lesson-acts button:not([aria-disabled="true"])')
        ?.focus({ preventScroll: true });
    before.current = shown;
  }, [shown]);
  return box;
}

export function Puzzle({ after, ...props }: Props & { readonly after: After }) {
  const { located, puzzle, place } = props;
  const { part, step } = located;
  const words = useWords();
  const state = useStepState(place);
  const { phase, moves, isReached, dare } = state;
  const actions = useMemo(
    () => actionsOf(part, { lines: puzzle.moves.map(({ text }) => text) }),
    [part, puzzle],
  );
  const labels = useMemo(() => puzzleLabels(words, part, puzzle), [words, part, puzzle]);
  usePace(puzzle.waitUs, phase === 'playing');
  const box = useRefocus(`${phase} ${isReached}`);
  const fewest = puzzle.best.length;
  const isWon = isReached && phase === 'asked';
  const made = <p className="muted">{moves.map((move) => labels[move]).join(' → ')}</p>;
  const why = isReached && <Prose text={step.because} />;
  return (
    <div className="puzzle" ref={box} data-phase={phase}>
      {!isWon && <Prose text={step.text} />}
      {dare && moves.length === 0 && <Dare {...props} moves={dare} />}
      {!isWon && <Score made={moves.length} fewest={fewest} />}
      {!isWon && phase !== 'answered' && (
        <Buttons
          {...{ actions, labels }}
          isOff={phase === 'playing' || moves.length >= MOST_MOVES}
          onPress={(move) => void makeMove(located, place, move)}
        />
      )}
      <div role="status" className={isWon ? 'unseen' : 'puzzle-result'}>
        {!isWon && moves.length > 0 && made}
        <p>{resultOf(words, state, puzzle)}</p>
      </div>
      {isWon ? (
        <Solved {...{ place, after, moves, fewest }}>
          {made}
          {why}
        </Solved>
      ) : phase === 'answered' ? (
        <>
          {why}
          <div className="lesson-acts" ref={inSight}>
            <button type="button" className="primary" onClick={() => void goTo(place)}>
              {words.learn.puzzle.yourTurn}
            </button>
          </div>
        </>
      ) : (
        <Help {...props} />
      )}
      <div className="hints" aria-live="polite">
        {step.challenge?.hints.slice(0, isReached ? 0 : state.hints).map((hint) => (
          <div key={hint} ref={inSight}>
            <Prose text={[hint]} />
          </div>
        ))}
      </div>
    </div>
  );
}
