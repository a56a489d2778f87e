// Both sides of a result: each has its name, the strip of its requests, and its numbers.
import { Fragment, useMemo } from 'react';
import { axisOf, drawStrip, drawSwatch, fatesOf } from '../../../export/comparison/strip.ts';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import type { Legend, SideText } from '../../../i18n/texts/story/result.ts';
import type { Both, ComparisonResult } from '../../../runs/comparison/result.ts';
import { SWATCH, StripPaths } from '../../ui/controls/StripPaths.tsx';
import { useWords } from '../../ui/words.tsx';
import { WorldLetter, bothStores, sides } from '../worlds/comparedWorlds.tsx';
import type { DescribedResult } from './useDescribedResult.ts';

/** The natural size of a strip. The page stretches it to its place. */
const STRIP = { x: 0, y: 0, width: 600, height: 48 };
/** A mark's label is centred on it, unless it is within this share of the strip from an edge. */
const EDGE = 0.03;

function AxisAndLegend({ result, legend }: { readonly result: ComparisonResult; readonly legend: Legend }) {
  const texts = compareTextsOf(useWords());
  return (
    <>
      <div className="result-axis" aria-hidden="true">
        {axisOf(result).marks.map(({ x, seconds }) => (
          <span
            key={seconds}
            style={{ left: `${100 * x}%`, translate: x < EDGE ? 0 : x > 1 - EDGE ? '-100%' : '-50%' }}
          >
            {texts.seconds(seconds)}
          </span>
        ))}
      </div>
      <figcaption>
        {legend.name}
        {fatesOf(result).map((fate) => (
          <span key={fate}>
            <StripPaths
              className="result-swatch"
              box={SWATCH}
              paths={fate === 'waiting' ? [] : drawSwatch(fate, SWATCH)}
            />{' '}
            {legend[fate]}
          </span>
        ))}
      </figcaption>
    </>
  );
}

const Numbers = ({ counts, notes, range }: SideText & { readonly range: string }) => (
  <p className="result-numbers">
    {counts.map(({ measure, isZero, text }, index) => (
      <Fragment key={measure}>
        {index > 0 && ', '}
        <strong data-measure={measure} data-zero={isZero}>
          {text}
        </strong>
      </Fragment>
    ))}
    {notes.map((note) => (
      <span key={note}> {note}</span>
    ))}
    {notes.length === 0 || range ? <span className="result-range">{range && ` ${range}`}</span> : null}
  </p>
);

interface Props extends DescribedResult {
  /** Each side's range under other seeds, or '' until they are done. */
  readonly ranges: Both<string>;
}

export function ResultSides({ result, names, text, ranges }: Props) {
  const strips = useMemo(
    () =>
      result.sides.map(({ requests }) => (requests ? drawStrip(requests, axisOf(result).span, STRIP) : [])),
    [result],
  );
  return (
    <figure className="result-sides" data-strips={text.legend !== null}>
      {sides.map((side) => (
        <div key={side} className="result-side">
          <p className="result-name">
            <strong>
              <WorldLetter of={bothStores[side]} /> {names[side]}
            </strong>{' '}
            <span>{text.sides[side].timeouts}</span>
          </p>
          {text.legend && <StripPaths className="result-strip" box={STRIP} paths={strips[side] ?? []} />}
          <Numbers {...text.sides[side]} range={ranges[side]} />
        </div>
      ))}
      {text.legend && <AxisAndLegend result={result} legend={text.legend} />}
    </figure>
  );
}
