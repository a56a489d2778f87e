// How long the service was missing, as bars over one line of time for each setting. Boundary: draws runs; the report places it.
import { escapeHtml } from '../../../runs/share/escapeHtml';
import type { Done, Study } from './plan';

const WIDTH = 800;
const BARS = 80;
const HEIGHT = 70;
const TITLE = 24;
const HEAD = 22;
const NEVER = 72;
const AXIS = 26;
const SECOND_US = 1_000_000;

/** On paper and on a dark page alike, a picture has a light background. */
const colours = { bar: '#31689f', never: '#c62633', ink: '#1b2027', quiet: '#5f6875', line: '#d5d3cc' };

/** A round length of time, of which the line has four to ten. */
function stepOf(seconds: number): number {
  const power = 10 ** Math.floor(Math.log10(seconds / 4));
  return ([5, 2].find((each) => each * power * 4 <= seconds) ?? 1) * power;
}

/** Null if no run has an outage that ended. */
export function pictureOf({ blocks }: Study, done: readonly Done[]): string | null {
  const most = done.reduce((longest, { outage }) => Math.max(longest, outage ?? 0), 0) / SECOND_US;
  if (most === 0) return null;
  const step = stepOf(most);
  const end = Math.ceil(most / step) * step;
  const plot = WIDTH - NEVER;
  const rows = blocks.map(({ setting }, block) => {
    const counts = Array.from({ length: BARS }, () => 0);
    let never = 0;
    for (const { outage } of done.filter((one) => one.block === block)) {
      if (outage === null) never++;
      else {
        const bar = Math.min(BARS - 1, Math.floor((outage / SECOND_US / end) * BARS));
        counts[bar] = (counts[bar] ?? 0) + 1;
      }
    }
    return { setting, counts, never };
  });
  const ticks = Array.from({ length: Math.round(end / step) + 1 }, (_, i) =>
    Number((i * step).toPrecision(6)),
  );
  const foot = TITLE + rows.length * (HEAD + HEIGHT);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${foot + AXIS}" viewBox="0 0 ${WIDTH} ${foot + AXIS}" font-family="system-ui, sans-serif" font-size="13">`,
    `<text x="0" y="15" font-weight="600" fill="${colours.ink}">Time without service, and how many runs had it</text>`,
    ...rows.flatMap(({ setting, counts, never }, i) => {
      const floor = TITLE + (i + 1) * (HEAD + HEIGHT);
      const highest = Math.max(1, ...counts, never);
      const bar = (x: number, width: number, count: number, colour: string): string => {
        const height = (count / highest) * HEIGHT;
        return `<rect x="${x.toFixed(1)}" y="${(floor - height).toFixed(1)}" width="${width.toFixed(1)}" height="${height.toFixed(1)}" fill="${colour}"/>`;
      };
      const width = plot / BARS;
      return [
        `<text x="0" y="${floor - HEIGHT - 7}" fill="${colours.ink}">${escapeHtml(setting)}</text>`,
        ...counts.flatMap((count, at) =>
          count === 0 ? [] : [bar(at * width, width - 1, count, colours.bar)],
        ),
        ...(never === 0 ? [] : [bar(WIDTH - 24, 20, never, colours.never)]),
        `<path d="M0 ${floor}H${WIDTH}" stroke="${colours.line}"/>`,
      ];
    }),
    ...ticks.map((tick) => {
      const anchor = tick === 0 ? 'start' : 'middle';
      return `<text x="${((tick / end) * plot).toFixed(1)}" y="${foot + 18}" text-anchor="${anchor}" fill="${colours.quiet}">${tick} s</text>`;
    }),
    ...(rows.some(({ never }) => never > 0)
      ? [`<text x="${WIDTH}" y="${foot + 18}" text-anchor="end" fill="${colours.never}">never</text>`]
      : []),
    '</svg>',
  ].join('\n');
}
