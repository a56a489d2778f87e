// The time bar's track: a slider that scrubs through the run. The playhead is moved directly in the DOM, so
// that it follows a drag at once.
// Boundary: it only displays the run and requests seeks.
import { createRef, useEffect, useState } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { setAttribute, setAttributes } from '../../../scene/draw/drawHelpers.ts';
import { frames, front } from '../../store/index.ts';
import type { LatestFrame } from '../../store/index.ts';
import { useChosenRun, useIsComparing } from '../../store/runs/openRuns.ts';
import { currentMarks } from '../../store/playback/marks.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import type { TimeCatalogues } from './actionText.ts';
import { clockText } from '../../ui/run/clock.ts';
import { instantUnderPointer, useTrackDrag, useWheelZoom } from './trackGestures.ts';
import { useTimeShortcuts } from './shortcuts.ts';
import { endOfRun, pauseAt } from './seeking.ts';
import { describeInstant } from './trackTooltip.ts';
import { stopAtMark } from './snapToMarks.ts';
import { TrackGraphic } from './TrackGraphic.tsx';
import type { TrackRefs } from './TrackGraphic.tsx';
import { instantToX } from './viewport.ts';
import {
  followPlayhead,
  trackEnd,
  showWholeRun,
  useTrackViewport,
  getTrackViewport,
} from './viewportStore.ts';

/** Returns an element's width, kept current by a ResizeObserver. */
function useWidth(element: HTMLElement | null): number {
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (!element) return;
    const observer = new ResizeObserver(() => setWidth(element.clientWidth));
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);
  return width;
}

function instantForKey(key: string, at: number, end: number, span: number): number | null {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return at - span / 100;
    case 'ArrowRight':
    case 'ArrowUp':
      return at + span / 100;
    case 'PageDown':
      return stopAtMark(currentMarks(), at, at - span / 10);
    case 'PageUp':
      return stopAtMark(currentMarks(), at, at + span / 10);
    case 'Home':
      return 0;
    case 'End':
      return end;
    default:
      return null;
  }
}

function onKeyDown(event: KeyboardEvent): void {
  const at = frames.current()?.at ?? 0;
  const to =
    event.ctrlKey || event.metaKey || event.altKey
      ? null
      : instantForKey(event.key, at, endOfRun(), getTrackViewport().span);
  if (to === null) return;
  event.preventDefault();
  pauseAt(to);
}

/**
 * Moves the playhead and the ends of the band. They move by whole pixels of the screen, so that most frames
 * leave the track as it is, and the browser need not draw it again.
 */
function positionPlayhead(
  { head, computedSpan, ahead, reach }: TrackRefs,
  at: number,
  end: number,
  width: number,
): void {
  const pixelOf = (instant: number): number =>
    Math.round(instantToX(getTrackViewport(), instant, width) * devicePixelRatio) / devicePixelRatio;
  const x = (instant: number): number => Math.min(width, Math.max(0, pixelOf(instant)));
  setAttribute(head.current, 'transform', `translate(${pixelOf(at)} 0)`);
  setAttributes(computedSpan.current, { width: x(Math.max(at, end)) });
  setAttributes(reach.current, { width: x(trackEnd(end)) });
  setAttributes(ahead.current, { x: x(at), width: Math.max(0, x(end) - x(at)) });
}

/**
 * Updates the slider's ARIA values. Screen readers announce every change, so its text is not updated while
 * the run plays and the slider has the focus.
 */
function labelSlider(
  slider: HTMLElement,
  speech: TimeCatalogues,
  { at, end, playing }: LatestFrame,
  width: number,
): void {
  const ms = (us: number): string => String(Math.round(us / 1000));
  slider.setAttribute('aria-valuemax', ms(end));
  slider.setAttribute('aria-valuenow', ms(at));
  if (playing && document.activeElement === slider) return;
  const { words, texts } = speech;
  const names = describeInstant(speech, getTrackViewport(), at, width);
  slider.setAttribute('aria-valuetext', texts.value(words.chapters.at(at), words.chapters.at(end), names));
}

const createTrackRefs = (): TrackRefs => ({
  head: createRef(),
  computedSpan: createRef(),
  ahead: createRef(),
  reach: createRef(),
});

const SERVED_POLL_MS = 500;

/**
 * Calls `show` with each frame, and returns the unsubscribe function. A paused run sends no frames, but a
 * served run keeps growing, so that is also polled.
 */
function subscribeToTime(isServed: boolean, show: (latest: LatestFrame) => void): () => void {
  const stop = frames.subscribe(show);
  if (!isServed) return stop;
  const timer = setInterval(() => {
    const latest = frames.current();
    if (latest && !latest.playing) show(latest);
  }, SERVED_POLL_MS);
  return () => {
    stop();
    clearInterval(timer);
  };
}

interface TooltipContent {
  readonly x: number;
  readonly text: string;
}

/** The tooltip above the track. Its anchor shifts with `x`, so that it never overflows the track. */
const Tooltip = ({ x, text, width }: TooltipContent & { readonly width: number }) => (
  <span
    className="strip-tip"
    style={{ left: x, transform: `translateX(${(-100 * x) / Math.max(1, width)}%)` }}
  >
    {text}
  </span>
);

/** While two runs are compared, shows the letter (A or B) of the one whose events are on the track. */
function RunLetter() {
  const letter = useChosenRun() === front ? 'A' : 'B';
  return useIsComparing() && <span className="track-letter">{letter}</span>;
}

export function Track() {
  useTimeShortcuts();
  const words = useWords();
  const texts = words.time;
  const view = useTrackViewport();
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [tip, setTip] = useState<TooltipContent | null>(null);
  const width = useWidth(element);
  useWheelZoom(element);
  const [moving] = useState(createTrackRefs);
  const movePlayhead = (at: number, end = frames.current()?.end ?? at): void =>
    positionPlayhead(moving, at, end, width);
  const { drag, handlers } = useTrackDrag(movePlayhead);
  const isServed = useIsServed();
  useEffect(
    () =>
      subscribeToTime(isServed, (latest) => {
        followPlayhead(latest.at, trackEnd(latest.end));
        positionPlayhead(moving, drag.current?.at ?? latest.at, latest.end, width);
        if (element) labelSlider(element, { words, texts }, latest, width);
      }),
    [element, texts, words, width, view, drag, moving, isServed],
  );
  const showTooltip = (event: PointerEvent<HTMLElement>): void => {
    const { clientX, currentTarget } = event;
    const x = Math.min(width, Math.max(0, clientX - currentTarget.getBoundingClientRect().left));
    const at = instantUnderPointer(event);
    const names = describeInstant({ words, texts }, view, at, width);
    setTip({ x, text: names === '' ? clockText(at) : `${clockText(at)} · ${names}` });
  };
  return (
    <div className="track">
      <RunLetter />
      <div
        ref={setElement}
        className="strip"
        role="slider"
        tabIndex={0}
        aria-label={texts.timeline}
        aria-valuemin={0}
        aria-valuenow={0}
        {...handlers}
        onPointerMove={(event) => {
          handlers.onPointerMove(event);
          showTooltip(event);
        }}
        onPointerLeave={() => setTip(null)}
        onKeyDown={onKeyDown}
      >
        {width > 0 && <TrackGraphic view={view} width={width} moving={moving} />}
        {tip && <Tooltip {...tip} width={width} />}
      </div>
      {!view.whole && (
        <button type="button" className="whole" onClick={showWholeRun}>
          {texts.wholeRun}
        </button>
      )}
    </div>
  );
}
