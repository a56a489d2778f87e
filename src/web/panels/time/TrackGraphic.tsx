// The SVG of the time bar's track: a band that is red during outages, a dot for each turning point, and the
// playhead.
import { memo, useId } from 'react';
import type { RefObject } from 'react';
import { useLive, useStateOf, useStore } from '../../store/index.ts';
import type { TimelineStrip } from '../../store/index.ts';
import { useChosenRun } from '../../store/runs/openRuns.ts';
import { currentMarks } from '../../store/playback/marks.ts';
import { useBranchPair } from './branchComparison.ts';
import { MARK_RADIUS, hiddenOutages, visibleMarks, instantToX, withoutPiles } from './viewport.ts';
import type { TrackViewport } from './viewport.ts';

const HEIGHT = 44;
const MIDDLE = HEIGHT / 2;
const BAND = { y: MIDDLE - 3, height: 6 };

type Kind = TimelineStrip['marks'][number]['kind'];

const tones = {
  action: 'quiet',
  fault: 'failed',
  mended: 'agreed',
  pfail: 'suspected',
  fail: 'failed',
  election: 'asking',
  promoted: 'agreed',
  lost: 'failed',
} as const satisfies Record<Kind, string>;

/**
 * Refs to the track's elements that move on every frame. They are updated directly, without a React render.
 */
export interface TrackRefs {
  readonly head: RefObject<SVGGElement | null>;
  /** The rectangle that spans the time computed so far. */
  readonly computedSpan: RefObject<SVGRectElement | null>;
  /** The rectangle that spans the computed time after the playhead. */
  readonly ahead: RefObject<SVGRectElement | null>;
  /** The rectangle that spans the whole length of the run, including time that is not yet computed. */
  readonly reach: RefObject<SVGRectElement | null>;
}

interface Props {
  readonly view: TrackViewport;
  readonly width: number;
}

/** Draws the outages on the band. An ongoing outage extends to the end of the computed time. */
const Outages = memo(function Outages({ view, width }: Props) {
  const { unserved, open } = useStateOf(useChosenRun(), (state) => state.strip);
  return unserved.map(([from, to], i) => {
    const x = Math.max(0, instantToX(view, from, width));
    const end = open && i === unserved.length - 1 ? width : Math.min(width, instantToX(view, to, width));
    return (
      end > x && <rect key={from} className="strip-unserved" x={x} width={Math.max(1, end - x)} {...BAND} />
    );
  });
});

/**
 * Draws the dots of turning points. An outage so short that dots hide it gets a bar below, clear of the
 * playhead.
 */
const Marks = memo(function Marks({ view, width }: Props) {
  const { marks, unserved, open } = useStateOf(useChosenRun(), (state) => state.strip);
  const inLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const known = useLive(({ end }) => (inLesson ? end : Infinity)); // a step does not give away what it has in store
  const knownMarks = marks.filter(({ at }) => at <= known);
  const shown = withoutPiles(visibleMarks(view, knownMarks, width));
  const ended = (open ? unserved.slice(0, -1) : unserved).filter(([, to]) => to <= known);
  const hidden = hiddenOutages(
    view,
    ended,
    shown.map(({ x }) => x).toSorted((a, b) => a - b),
    width,
  );
  return (
    <>
      {hidden.map(({ from, to }) => (
        <rect
          key={from}
          className="strip-brief"
          x={from - 3}
          y={MIDDLE + 11}
          width={to - from + 6}
          height="3"
          rx="1.5"
        />
      ))}
      {shown.map(({ mark: { kind }, x }, index) => (
        <circle
          key={index}
          className={`strip-mark strip-${kind} hs-tone-${tones[kind]}`}
          cx={x}
          cy={MIDDLE}
          r={MARK_RADIUS}
        />
      ))}
    </>
  );
});

/** Draws a small flag below the band for each mark that an author has set. */
const Flags = memo(function Flags({ view, width }: Props) {
  return useStore(currentMarks)
    .filter(({ at }) => at >= view.from && at <= view.from + view.span)
    .map(({ name, at }) => (
      <path key={name} className="strip-flag" d={`M${instantToX(view, at, width)} ${MIDDLE + 10}l-4 6h8z`} />
    ));
});

/** Draws a ring at the instant of the highlighted note. */
function HighlightRing({ view, width }: Props) {
  const at = useStateOf(useChosenRun(), ({ highlight }) => highlight?.at ?? -1);
  if (at < view.from || at > view.from + view.span) return null;
  return <circle className="strip-chosen" cx={instantToX(view, at, width)} cy={MIDDLE} r="10" />;
}

/** Draws a line at the instant where the compared branch diverges from the current one. */
function DivergenceLine({ view, width }: Props) {
  const pair = useBranchPair();
  if (!pair || pair.parting < view.from || pair.parting > view.from + view.span) return null;
  const x = instantToX(view, pair.parting, width);
  return <line className="strip-difference" x1={x} x2={x} y1={MIDDLE - 14} y2={MIDDLE + 14} />;
}

export function TrackGraphic({ view, width, moving }: Props & { readonly moving: TrackRefs }) {
  const { head, computedSpan, ahead, reach } = moving;
  const clip = useId();
  return (
    <svg width={width} height={HEIGHT} aria-hidden="true">
      <clipPath id={clip}>
        <rect ref={computedSpan} rx="3" {...BAND} />
      </clipPath>
      <rect className="strip-future" width={width} rx="3" {...BAND} />
      <rect ref={reach} className="strip-reach" rx="3" {...BAND} />
      <g clipPath={`url(#${clip})`}>
        <rect className="strip-served" width={width} {...BAND} />
        <Outages view={view} width={width} />
        <rect ref={ahead} className="strip-ahead" {...BAND} />
      </g>
      <DivergenceLine view={view} width={width} />
      <Flags view={view} width={width} />
      <Marks view={view} width={width} />
      <HighlightRing view={view} width={width} />
      <g ref={head} className="strip-head">
        <circle cy={MIDDLE} r="9" />
      </g>
    </svg>
  );
}
