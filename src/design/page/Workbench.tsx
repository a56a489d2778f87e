// One design with its headline, its board and its scorecard. The design page and the levels of lessons both show it.
import type { CSSProperties, ReactNode } from 'react';
import { addStyles } from '../../web/ui/loading/addStyles.ts';
import { useWords } from '../../web/ui/words.tsx';
import type { Design } from '../design.ts';
import { failingBeforeFault, worstOf } from '../scorecard.ts';
import type { ScoredBox } from '../scorecard.ts';
import { explanationOf, headlineOf, summaryOf, timeoutLineOf, tooLargeHeadlineOf } from '../texts/index.ts';
import { configOf } from '../world.ts';
import { Board } from './board/Board.tsx';
import boardStyles from './board/board.css?inline';
import pageStyles from './design.css?inline';
import presentStyles from './present.css?inline';
import scoreStyles from './scorecard.css?inline';
import { ScoreRows } from './ScoreRows.tsx';
import type { Scorecard } from './useScorecard.ts';
import { useDesignTexts } from './useTexts.ts';

addStyles(pageStyles + boardStyles + scoreStyles + presentStyles);

interface Props {
  readonly design: Design;
  readonly scorecard: Scorecard;
  readonly onChange: (design: Design) => void;
  /** Replaces the headline of a finished scorecard. */
  readonly headline?: string | undefined;
  /** The box that the headline names, if that is not the worst of all. */
  readonly worst?: ScoredBox | undefined;
  /** What names this design beside another. With it, the timeout is stated too. */
  readonly heading?: ReactNode;
}

function useHeadline({ design, scorecard, headline, worst }: Props): string {
  const { trouble } = useWords();
  const texts = useDesignTexts();
  const { headlines } = texts;
  if (scorecard.status === 'done') return headline ?? headlineOf(scorecard.scored, texts, worst);
  const error = scorecard.status === 'empty' && configOf(design);
  return {
    empty: !error
      ? headlines.addMaster
      : 'field' in error
        ? trouble.configRefused(error)
        : texts.scorecard.nothingToSplit,
    tooLarge: tooLargeHeadlineOf(design, texts),
    waiting: headlines.waitsForPress,
    running: headlines.running,
    failed: headlines.broken,
  }[scorecard.status];
}

export function Workbench(props: Props) {
  const { design, scorecard, onChange, heading } = props;
  const words = useWords();
  const texts = useDesignTexts();
  const { status } = scorecard;
  const failsBefore = failingBeforeFault(scorecard.scored) !== null;
  return (
    <div
      className="workbench"
      data-status={status}
      style={{ '--zones': design.zones.length } as CSSProperties}
    >
      {heading}
      <div className="design-say">
        <h2 className="design-headline" aria-live="polite" aria-busy={status === 'running'}>
          {useHeadline(props)}
        </h2>
        <p>
          {status !== 'empty' && <span>{summaryOf(design, texts)}</span>}
          {heading && <span>{timeoutLineOf(design, words)}</span>}
          {design.wasDealt && <span>{texts.board.wasDealt}</span>}
          {design.hasLostSentinels && <span>{texts.board.sentinelsLeft}</span>}
        </p>
      </div>
      <Board design={design} onChange={onChange} />
      {(status === 'waiting' || status === 'failed') && (
        <p className="design-note">
          <button type="button" onClick={scorecard.start}>
            {status === 'waiting' ? texts.scorecard.run : texts.scorecard.retry}
          </button>
        </p>
      )}
      {failsBefore && <p className="design-note">{explanationOf(design, scorecard.scored, texts)}</p>}
      {scorecard.boxes.length > 0 && !failsBefore && (
        <ScoreRows design={design} scorecard={scorecard} worst={props.worst ?? worstOf(scorecard.scored)} />
      )}
    </div>
  );
}
