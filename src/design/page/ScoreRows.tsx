// The scorecard: a row for each fault, with a box below each zone, and the row's total.
import { ChevronRight } from 'lucide-react';
import { Fragment, memo } from 'react';
import { drawStrip, drawSwatch } from '../../export/comparison/strip.ts';
import type { RequestFates } from '../../runs/comparison/result.ts';
import { SWATCH, StripPaths } from '../../web/ui/controls/StripPaths.tsx';
import type { Design } from '../design.ts';
import { FAULT_AT_S } from '../faults.ts';
import type { Fault } from '../faults.ts';
import { lossOf, totalOf } from '../scorecard.ts';
import type { ScoredBox, Total } from '../scorecard.ts';
import { premisesOf } from '../texts/index.ts';
import { watchBox } from './playRun.ts';
import type { Scorecard } from './useScorecard.ts';
import { useDesignTexts } from './useTexts.ts';

const STRIP = { x: 0, y: 0, width: 160, height: 20 };

interface StripProps {
  readonly fates: RequestFates;
  readonly end: number;
  /** How many zones wide it is. */
  readonly columns: number;
}

const Strip = memo(function Strip({ fates, end, columns }: StripProps) {
  const box = { ...STRIP, width: columns * STRIP.width };
  const paths = drawStrip(fates, { start: 0, end, faultAt: FAULT_AT_S * 1_000_000 }, box);
  return <StripPaths className="score-strip" box={box} paths={paths} />;
});

/** Keeps each number on one line with its word. */
const Counts = ({ text }: { readonly text: string }) =>
  text
    .replaceAll(', ', ',\n')
    .split('\n')
    .map((part, index) => (
      <Fragment key={part}>
        {index > 0 && ' '}
        <span className="score-count">{part}</span>
      </Fragment>
    ));

const toneOf = (total: Total): string =>
  lossOf(total) > 0 ? 'lost' : total.failed + total.doubled > 0 ? 'failed' : 'served';

interface Props {
  readonly design: Design;
  readonly scorecard: Scorecard;
  readonly worst: ScoredBox | null;
}

function ScoreBox({ design, scorecard, worst, box }: Props & { readonly box: Scorecard['boxes'][number] }) {
  const texts = useDesignTexts();
  const { rows, counts, running, watch, stillWait } = texts.scorecard;
  const { fault, zone, run, result } = box;
  const place = zone === null ? rows[fault].title : `${rows[fault].title}, ${texts.zone(zone)}`;
  const pending = scorecard.status === 'running' ? running : '–';
  return (
    <button
      type="button"
      className="score-box"
      style={{ gridColumn: zone === null ? '1 / -1' : design.zones.indexOf(zone) + 1 }}
      data-box={zone === null ? fault : `${fault} ${zone}`}
      data-tone={result ? toneOf(result) : 'pending'}
      data-worst={scorecard.status === 'done' && worst?.run === run}
      aria-label={`${place}: ${result ? counts(result) : pending}. ${watch}`}
      title={result && result.waiting > 0 ? stillWait(result.waiting) : undefined}
      onClick={() => watchBox(box)}
    >
      {result ? (
        <Strip fates={result.fates} end={run.end} columns={zone === null ? design.zones.length : 1} />
      ) : (
        <span className="score-strip" />
      )}
      <span className="score-counts">
        <Counts text={result ? counts(result) : pending} />
      </span>
      <span className="score-watch">
        {watch}
        <ChevronRight />
      </span>
    </button>
  );
}

function RowTotal({
  scorecard: { boxes, scored, before },
  fault,
}: Pick<Props, 'scorecard'> & { fault: Fault }) {
  const texts = useDesignTexts();
  const { counts, was } = texts.scorecard;
  const own = boxes.filter((box) => box.fault === fault);
  if (own.length === 0 || own.some(({ result }) => !result)) return <p className="score-total" />;
  const total = totalOf(scored, fault);
  const earlier = before?.some((box) => box.fault === fault) ? counts(totalOf(before, fault)) : null;
  return (
    <p className="score-total" data-total={fault} data-tone={toneOf(total)}>
      {own.length > 1 && <small>{texts.picture.total('')}</small>}
      <strong>
        <Counts text={counts(total)} />
      </strong>{' '}
      {earlier && earlier !== counts(total) && (
        <span>
          <Counts text={was(earlier)} />
        </span>
      )}
    </p>
  );
}

export function ScoreRows({ design, scorecard, worst }: Props) {
  const texts = useDesignTexts();
  const { name, rows, nothingToSplit, legend } = texts.scorecard;
  return (
    <div className="scorecard" role="group" aria-label={name} aria-busy={scorecard.status === 'running'}>
      {scorecard.rows.map((fault) => {
        const boxes = scorecard.boxes.filter((box) => box.fault === fault);
        return (
          <div key={fault} className="design-row score-row" data-fault={fault}>
            <p className="score-label">
              <strong>{rows[fault].title}</strong> <span>{rows[fault].detail}</span>
            </p>
            <div className="design-columns">
              {boxes.map((box) => (
                <ScoreBox key={box.zone} {...{ design, scorecard, worst, box }} />
              ))}
              {boxes.length === 0 && <p className="score-none">{nothingToSplit}</p>}
            </div>
            <RowTotal scorecard={scorecard} fault={fault} />
          </div>
        );
      })}
      <div className="design-row">
        <p className="score-legend">
          {(['served', 'failed', 'lost'] as const).map((fate) => (
            <span key={fate}>
              <StripPaths className="score-swatch" box={SWATCH} paths={drawSwatch(fate, SWATCH)} />{' '}
              {legend[fate]}
            </span>
          ))}
          <span className="score-premises">{premisesOf(design, texts)}</span>
        </p>
      </div>
    </div>
  );
}
