// The time bar's track: a slider that scrubs through the run. The playhead is moved directly in the DOM, so
// that it follows a drag at once.
// Boundary: it only displays the run and requests seeks.
import { createRef, useEffect, useState } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { frames, front, useStore } from '../../store';
import type { Latest } from '../../store';
import { useChosenRun } from '../../store/chosenRun';
import { marksNow } from '../../store/marks';
import { useIsServed } from '../../ui/served';
import { useWords } from '../../ui/words';
import type { Speech } from './actionText';
import { clockText } from '../../ui/clock';
import { pointedAt, useDrag, useWheel } from './dragging';
import { useTimeKeys } from './keys';
import { endOfRun, standAt } from './moves';
import { namesAt } from './named';
import { stopAtMark } from './nearMarks';
import { Painted } from './Painted';
import type { Moving } from './Painted';
import { xOf } from './view';
import { follow, reachOf, showWhole, useView, viewNow } from './window';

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

function keyTo(key: string, at: number, end: number, span: number): number | null {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return at - span / 100;
    case 'ArrowRight':
    case 'ArrowUp':
      return at + span / 100;
    case 'PageDown':
      return stopAtMark(marksNow(), at, at - span / 10);
    case 'PageUp':
      return stopAtMark(marksNow(), at, at + span / 10);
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
    event.ctrlKey || event.metaKey || event.altKey ? null : keyTo(event.key, at, endOfRun(), viewNow().span);
  if (to === null) return;
  event.preventDefault();
  standAt(to);
}

function place({ head, known, ahead, reach }: Moving, at: number, end: number, width: number): void {
  const x = (instant: number): number => Math.min(width, Math.max(0, xOf(viewNow(), instant, width)));
  head.current?.setAttribute('transform', `translate(${xOf(viewNow(), at, width)} 0)`);
  known.current?.setAttribute('width', String(x(Math.max(at, end))));
  reach.current?.setAttribute('width', String(x(reachOf(end))));
  ahead.current?.setAttribute('x', String(x(at)));
  ahead.current?.setAttribute('width', String(Math.max(0, x(end) - x(at))));
}

/**
 * Updates the slider's ARIA values. Screen readers announce every change, so its text is not updated while
 * the run plays and the slider has the focus.
 */
function labelSlider(slider: HTMLElement, speech: Speech, { at, end, playing }: Latest, width: number): void {
  const ms = (us: number): string => String(Math.round(us / 1000));
  slider.setAttribute('aria-valuemax', ms(end));
  slider.setAttribute('aria-valuenow', ms(at));
  if (playing && document.activeElement === slider) return;
  const { words, texts } = speech;
  const names = namesAt(speech, viewNow(), at, width);
  slider.setAttribute('aria-valuetext', texts.value(words.chapters.at(at), words.chapters.at(end), names));
}

const createMoving = (): Moving => ({
  head: createRef(),
  known: createRef(),
  ahead: createRef(),
  reach: createRef(),
});

const GROWS_EVERY_MS = 500;

/**
 * Calls `show` with each frame, and returns the unsubscribe function. A paused run sends no frames, but a
 * served run keeps growing, so that is also polled.
 */
function onTime(isServed: boolean, show: (latest: Latest) => void): () => void {
  const stop = frames.subscribe(show);
  if (!isServed) return stop;
  const timer = setInterval(() => {
    const latest = frames.current();
    if (latest && !latest.playing) show(latest);
  }, GROWS_EVERY_MS);
  return () => {
    stop();
    clearInterval(timer);
  };
}

interface Pointed {
  readonly x: number;
  readonly text: string;
}

/** The tooltip above the track. Its anchor shifts with `x`, so that it never overflows the track. */
const Tip = ({ x, text, width }: Pointed & { readonly width: number }) => (
  <span
    className="strip-tip"
    style={{ left: x, transform: `translateX(${(-100 * x) / Math.max(1, width)}%)` }}
  >
    {text}
  </span>
);

/** While two runs are compared, shows the letter (A or B) of the one whose events are on the track. */
function WhoseTrack() {
  const letter = useChosenRun() === front ? 'A' : 'B';
  return useStore((state) => state.comparing) && <span className="track-letter">{letter}</span>;
}

export function Track() {
  useTimeKeys();
  const words = useWords();
  const texts = words.time;
  const view = useView();
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [tip, setTip] = useState<Pointed | null>(null);
  const width = useWidth(element);
  useWheel(element);
  const [moving] = useState(createMoving);
  const movePlayhead = (at: number, end = frames.current()?.end ?? at): void => place(moving, at, end, width);
  const { drag, handlers } = useDrag(movePlayhead);
  const isServed = useIsServed();
  useEffect(
    () =>
      onTime(isServed, (latest) => {
        follow(latest.at, reachOf(latest.end));
        place(moving, drag.current?.at ?? latest.at, latest.end, width);
        if (element) labelSlider(element, { words, texts }, latest, width);
      }),
    [element, texts, words, width, view, drag, moving, isServed],
  );
  const showTooltip = (event: PointerEvent<HTMLElement>): void => {
    const { clientX, currentTarget } = event;
    const x = Math.min(width, Math.max(0, clientX - currentTarget.getBoundingClientRect().left));
    const at = pointedAt(event);
    const names = namesAt({ words, texts }, view, at, width);
    setTip({ x, text: names === '' ? clockText(at) : `${clockText(at)} · ${names}` });
  };
  return (
    <div className="track">
      <WhoseTrack />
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
        {width > 0 && <Painted view={view} width={width} moving={moving} />}
        {tip && <Tip {...tip} width={width} />}
      </div>
      {!view.whole && (
        <button type="button" className="whole" onClick={showWhole}>
          {texts.wholeRun}
        </button>
      )}
    </div>
  );
}
