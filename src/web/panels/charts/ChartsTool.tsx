// The run over time: requests, errors, and how far replicas are behind. A click goes to that instant.
// Boundary: study/series.ts counts, view/lines.ts draws.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { ChartTexts } from '../../../i18n';
import { controls, useLive, useStore } from '../../store';
import type { Sample } from '../../../analysis/study/series';
import { drawLine } from '../../view/lines';
import { samplesOf } from '../../../worker/background';
import { useWords } from '../../ui/words';

const kinds = ['requests', 'errors', 'behind'] as const;
type Kind = (typeof kinds)[number];
const HEIGHT = 64;
/** After that much more time, the run is counted again. */
const GROWTH = 1.2;

async function countAgain(): Promise<readonly Sample[]> {
  const record = await controls.record();
  if (!record) return [];
  return samplesOf(record.triple);
}

/** Null until the run has been counted for the first time. */
function useSamples(): readonly Sample[] | null {
  const actions = useStore(({ strip }) => strip.actions.length);
  const run = useStore((state) => state.run?.number);
  const [samples, setSamples] = useState<readonly Sample[] | null>(null);
  const counted = samples?.at(-1)?.at ?? 0;
  // Not a boolean: a count may be out of date when it arrives, and must then be followed by another.
  const staleAfter = useLive(({ at }) => (at > counted * GROWTH + 1_000_000 ? counted : null));
  useEffect(() => {
    let wanted = true;
    void countAgain().then((found) => wanted && setSamples(found));
    return () => {
      wanted = false;
    };
  }, [actions, run, staleAfter]);
  return samples;
}

interface ChartProps {
  readonly texts: ChartTexts;
  readonly kind: Kind;
  readonly samples: readonly Sample[];
}

function Chart({ texts, kind, samples }: ChartProps) {
  const drawing = useRef<SVGSVGElement>(null);
  const now = useLive(({ at }) => at);
  const most = Math.max(0, ...samples.map((sample) => sample[kind]));
  const pick = useCallback((at: number) => controls.seek(at), []);
  useEffect(() => {
    const element = drawing.current;
    const width = Math.round(element?.parentElement?.clientWidth ?? 0);
    const points = samples.map((sample) => ({ at: sample.at, value: sample[kind] }));
    if (element && width > 0) drawLine(element, { points, width, height: HEIGHT, now, onPick: pick });
  }, [samples, kind, now, pick]);
  return (
    <figure data-chart={kind}>
      <figcaption>
        {texts[kind]} <span className="muted">{texts.most(most)}</span>
      </figcaption>
      <svg ref={drawing} role="img" aria-label={`${texts[kind]}: ${texts.most(most)}`} />
    </figure>
  );
}

export function ChartsTool() {
  const texts = useWords().charts;
  const samples = useSamples();
  return (
    <div className="column charts">
      <p className="muted">{samples ? texts.lead : texts.counting}</p>
      {samples &&
        samples.length > 1 &&
        kinds.map((kind) => <Chart key={kind} texts={texts} kind={kind} samples={samples} />)}
    </div>
  );
}
