// The viewport of the time bar's track: zooming, panning, and converting between instants and pixels. Pure.
import type { Strip } from '../../store';

/**
 * The span of virtual time that the track shows, in microseconds: at most the whole run, at least one cron
 * tick.
 */
export interface View {
  readonly from: number;
  readonly span: number;
  /** Whether the viewport shows the whole run, and grows with it. */
  readonly whole: boolean;
}

const NARROWEST_US = 100_000;

/** The round lengths that the whole track can have. The shortest that leaves 15 % of room is used. */
const spansSeconds = [30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14_400, 36_000, 86_400];

export function spanFor(endUs: number): number {
  const seconds = (endUs / 1_000_000) * 1.15;
  return (spansSeconds.find((span) => span >= seconds) ?? seconds) * 1_000_000;
}

/** Whether a run is long enough to offer zooming. */
export const isLong = (endUs: number): boolean => endUs > 120_000_000;

export const wholeOf = (end: number): View => ({ from: 0, span: spanFor(end), whole: true });

/**
 * Returns the viewport zoomed in (factor < 1) or out, with the instant `anchor` at the same place on the
 * track.
 */
export function zoomed(
  view: View,
  { factor, anchor, end }: Readonly<Record<string, number>> & { factor: number; anchor: number; end: number },
): View {
  const span = Math.max(NARROWEST_US, view.span * factor);
  if (span >= spanFor(end)) return wholeOf(end);
  const share = Math.min(1, Math.max(0, (anchor - view.from) / view.span));
  return within({ from: anchor - share * span, span, whole: false }, end);
}

export const panned = (view: View, by: number, end: number): View =>
  view.whole ? view : within({ ...view, from: view.from + by }, end);

const within = (view: View, end: number): View => ({
  ...view,
  from: Math.round(Math.min(Math.max(0, view.from), Math.max(0, spanFor(end) - view.span))),
});

/**
 * Returns the viewport moved so that it contains the playhead at `at`. Returns the same object if nothing
 * changes.
 */
export function followed(view: View, at: number, end: number): View {
  if (view.whole) return view.span === spanFor(end) ? view : wholeOf(end);
  if (at >= view.from && at <= view.from + view.span) return view;
  return within({ ...view, from: at - 0.1 * view.span }, end);
}

export const instantAt = ({ from, span }: View, share: number): number =>
  Math.round(Math.max(0, from + Math.min(1, Math.max(0, share)) * span));

export const xOf = ({ from, span }: View, at: number, width: number): number => ((at - from) / span) * width;

type Mark = Strip['marks'][number];

/**
 * Returns the marks inside the viewport with their x in pixels, in order. Of several in one place, the last
 * is drawn on top.
 */
export const marksIn = (
  view: View,
  marks: readonly Mark[],
  width: number,
): readonly { mark: Mark; x: number }[] =>
  marks.map((mark) => ({ mark, x: xOf(view, mark.at, width) })).filter(({ x }) => x > -8 && x < width + 8);

export const MARK_RADIUS = 6;
/** How far a mark's dot extends to each side, including its outline. */
const COVERED = MARK_RADIUS + 1;
/** An outage with less than this many uncovered pixels would not be noticed. */
const LEAST_SEEN = 3;

/**
 * Returns the pixel ranges of the outages that are hidden behind dots. `marks` are the dots' x positions,
 * from left to right.
 */
export function hiddenOutages(
  view: View,
  outages: Strip['unserved'],
  marks: readonly number[],
  width: number,
): readonly { from: number; to: number }[] {
  return outages.flatMap(([begin, end]) => {
    const from = xOf(view, begin, width);
    const to = xOf(view, end, width);
    if (from < 0 || to > width) return [];
    let free = from;
    for (const x of marks) {
      if (x - COVERED >= to || x - COVERED - free >= LEAST_SEEN) break;
      free = Math.max(free, x + COVERED);
    }
    return to - free < LEAST_SEEN ? { from, to } : [];
  });
}
