// A dot plot of the outage's length in each run. Clicking a dot opens its run. Keyboard users have the
// buttons next to the plot.
import { useEffect, useRef } from 'react';
import type { AuditPanelTexts } from '../../texts/panel.ts';
import type { Outcome } from '../../../runs/study/outcome.ts';
import { drawDotPlot } from '../../../web/view/dotPlot.ts';

interface Props {
  readonly texts: AuditPanelTexts;
  readonly outcomes: readonly Outcome[];
  readonly open: (seed: number) => void;
}

const SECOND_US = 1_000_000;
const MIN_PLOTTED_RUNS = 10;

export function OutagePlot({ texts, outcomes, open }: Props) {
  const drawing = useRef<SVGSVGElement>(null);
  const dots = outcomes.map(({ seed, outage }) => ({ seed, seconds: outage && outage / SECOND_US }));
  useEffect(() => {
    const element = drawing.current;
    if (!element) return;
    const width = Math.round(element.parentElement?.clientWidth ?? 0);
    if (width > 0) drawDotPlot(element, { dots, width, never: texts.never, onPick: open });
  });
  if (dots.length < MIN_PLOTTED_RUNS || dots.every(({ seconds }) => seconds === null)) return null;
  return (
    <div className="yours-spread">
      <p className="muted yours-small">{texts.outages}</p>
      <svg ref={drawing} role="img" aria-label={texts.outages} />
    </div>
  );
}
