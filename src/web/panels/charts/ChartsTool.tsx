// The run over time: requests, errors, response time, load, and how far replicas are behind. A click goes to that instant.
// Boundary: study/series.ts counts, view/lines.ts draws.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { ChartTexts } from '../../../i18n';
import { controls, useLive, useStore } from '../../store';
import type { Sample } from '../../../runs/study/series';
import { drawLine } from '../../view/lines';
import { samplesOf } from '../../../worker/page/background';
import { useWords } from '../../ui/words';

const kinds = ['requests', 'errors', 'responseTime', 'load', 'behind'] as const;
type Kind = (typeof kinds)[number];
const HEIGHT = 64;
/** A lower load gets no chart. */
const NOTABLE_LOAD = 0.1;
/** After that much more time, a run that plays is counted again. */
const GROWTH = 1.2;
/** Each count starts an engine, so it waits for the end of a drag of the Traffic slider. */
const SETTLE_MS = 500;

async function countAgain(): Promise<readonly Sample[]> {
  const record = await controls.record();
  if (!record) return [];
  return samplesOf(record.triple);
}

function useSettled(value: number): number {
  const [settled, settle] = useState(value);
  useEffect(() => {
    const timer = setTimeout(settle, SETTLE_MS, value);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** Null until the run has been counted for the first time. */
function useSamples(): readonly Sample[] | null {
  const actions = useSettled(useStore(({ strip }) => strip.actions.length));
  const run = useStore((state) => state.run?.number);
  const [samples, setSamples] = useState<readonly Sample[] | null>(null);
  const counted = samples?.at(-1)?.at ?? 0;
  const playing = useStore((state) => state.playing);
  const goodUntil = playing ? counted * GROWTH + 1_000_000 : counted;
  // Not a boolean: a count may be out of date when it arrives, and must then be followed by another.
  const staleAfter = useLive(({ at }) => (at > goodUntil ? counted : null));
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

function peakText(texts: ChartTexts, kind: Kind, most: number): string {
  if (kind === 'responseTime') return texts.longest(most);
  if (kind === 'load') return texts.highest(Math.round(most * 100));
  return kind === 'behind' ? texts.about(most) : texts.most(most);
}

const isWorthDrawing = (sample: Sample, kind: Kind): boolean =>
  kind === 'load' ? sample.load >= NOTABLE_LOAD : sample[kind] !== null;

function Chart({ texts, kind, samples }: ChartProps) {
  const drawing = useRef<SVGSVGElement>(null);
  const now = useLive(({ at }) => at);
  const most = Math.max(0, ...samples.map((sample) => sample[kind] ?? 0));
  const peak = peakText(texts, kind, most);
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
        {texts[kind]}: <span className="muted">{peak}</span>
      </figcaption>
      <svg ref={drawing} role="img" aria-label={`${texts[kind]}: ${peak}`} />
    </figure>
  );
}

export function ChartsTool() {
  const texts = useWords().charts;
  const samples = useSamples();
  const hasTerminal = useStore(({ strip }) => strip.actions.some(({ action }) => action.type === 'type'));
  const shown = kinds.filter((kind) => samples?.some((sample) => isWorthDrawing(sample, kind)));
  return (
    <div className="column charts">
      <p className="muted">{samples ? (samples.length > 1 ? texts.lead : texts.early) : texts.counting}</p>
      {samples &&
        samples.length > 1 &&
        shown.map((kind) => <Chart key={kind} texts={texts} kind={kind} samples={samples} />)}
      {hasTerminal && <p className="muted">{texts.uncounted}</p>}
    </div>
  );
}
