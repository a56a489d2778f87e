// A dot plot of the outage's length in each run. Clicking a dot opens its run. Keyboard users have the
// buttons next to the plot.
import { useEffect, useRef } from 'react';
import type { YoursTexts } from '../../../audit/texts/yours';
import type { Outcome } from '../../../runs/study/outcome';
import { drawSpread } from '../../view/spread';

interface Props {
  readonly texts: YoursTexts;
  readonly outcomes: readonly Outcome[];
  readonly open: (seed: number) => void;
}

const SECOND_US = 1_000_000;
const FEW = 10;

export function Outages({ texts, outcomes, open }: Props) {
  const drawing = useRef<SVGSVGElement>(null);
  const dots = outcomes.map(({ seed, outage }) => ({ seed, seconds: outage && outage / SECOND_US }));
  useEffect(() => {
    const element = drawing.current;
    if (!element) return;
    const width = Math.round(element.parentElement?.clientWidth ?? 0);
    if (width > 0) drawSpread(element, { dots, width, never: texts.never, onPick: open });
  });
  if (dots.length < FEW || dots.every(({ seconds }) => seconds === null)) return null;
  return (
    <div className="yours-spread">
      <p className="muted yours-small">{texts.outages}</p>
      <svg ref={drawing} role="img" aria-label={texts.outages} />
    </div>
  );
}
