// The time without service as a histogram for each setting, over one axis. Boundary: numbers in, SVG text out; it needs no DOM.
import { max, rollups, scaleLinear } from 'd3';
import type { ScaleLinear } from 'd3';
import { escapeHtml } from '../../runs/escapeHtml.ts';

export interface Series {
  readonly name: string;
  /** The outage of each run in seconds; null for a run that never recovered. */
  readonly outages: readonly (number | null)[];
}

const WIDTH = 800;
const PLOT = 728; // the rest is for "never"
const BARS = 80;
const BAR = PLOT / BARS;
const HEIGHT = 70;
const TITLE = 24;
const HEAD = 22;
const AXIS = 26;
const TICKS = 7;

/** The colours, for a light background. The picture has one on paper and on a dark page alike. */
const colours = { bar: '#31689f', never: '#c62633', ink: '#1b2027', quiet: '#5f6875', line: '#d5d3cc' };

/** Draws the histograms as an SVG. Returns null if no run has an outage that ended. */
export function histogramOf(series: readonly Series[]): string | null {
  const longest = max(series, ({ outages }) => max(outages, (outage) => outage));
  if (!longest) return null;
  const x = scaleLinear([0, longest], [0, PLOT]).nice(TICKS);
  const floorOf = (rows: number): number => TITLE + rows * (HEAD + HEIGHT);
  const foot = floorOf(series.length);
  const label = (at: number, anchor: string, text: string, colour = colours.quiet): string =>
    `<text x="${at.toFixed(1)}" y="${foot + 18}" text-anchor="${anchor}" fill="${colour}">${text}</text>`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${foot + AXIS}" viewBox="0 0 ${WIDTH} ${foot + AXIS}" font-family="-apple-system, BlinkMacSystemFont, Segoe UI, Roboto, Noto Sans, system-ui, sans-serif" font-size="13">`,
    `<text x="0" y="15" font-weight="600" fill="${colours.ink}">Time without service, and how many runs had it</text>`,
    ...series.flatMap((one, i) => rowOf(one, x, floorOf(i + 1))),
    ...x.ticks(TICKS).map((tick) => label(x(tick), tick === 0 ? 'start' : 'middle', `${tick} s`)),
    ...(series.some(({ outages }) => outages.includes(null))
      ? [label(WIDTH, 'end', 'never', colours.never)]
      : []),
    '</svg>',
  ].join('\n');
}

function rowOf({ name, outages }: Series, x: ScaleLinear<number, number>, floor: number): readonly string[] {
  const barOf = (outage: number | null) => outage && Math.min(BARS - 1, Math.floor(x(outage) / BAR));
  const counts = rollups(outages, ({ length }) => length, barOf);
  const height = scaleLinear([0, max(counts, ([, count]) => count) ?? 1], [1, HEIGHT]); // one run of a million is visible
  return [
    `<text x="0" y="${floor - HEIGHT - 7}" fill="${colours.ink}">${escapeHtml(name)}</text>`,
    `<path d="M0 ${floor}H${WIDTH}" stroke="${colours.line}"/>`,
    ...counts.map(([bar, count]) => {
      const [left, width, colour] =
        bar === null ? [WIDTH - 24, 20, colours.never] : [bar * BAR, BAR - 1, colours.bar];
      return `<rect x="${left.toFixed(1)}" y="${(floor - height(count)).toFixed(1)}" width="${width.toFixed(1)}" height="${height(count).toFixed(1)}" fill="${colour}"/>`;
    }),
  ];
}
