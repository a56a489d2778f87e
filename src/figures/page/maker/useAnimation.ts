// A hook for a figure's animated preview. The animation is drawn on first use, and played image by image, as
// its GIF will be.
import { useEffect, useRef, useState } from 'react';
import type { AnimationStill, MovingFigure } from '../../picture/index.ts';
import { drawAnimation } from './drawing.ts';
import type { AnimationRefusal } from './drawing.ts';
import { useEngine } from './useEngine.ts';
import type { FigureDesign } from './options.ts';

export interface FigureAnimation {
  /** Whether the animation is playing, or being drawn in order to play. */
  readonly isOn: boolean;
  /** The image that is shown now, or null unless the animation is playing. */
  readonly frame: AnimationStill | null;
  readonly refusal: AnimationRefusal | null;
  /**
   * Draws the animation if needed, and plays it. Resolves with the animation, or with null if the design
   * changes first or is refused.
   */
  play(design: FigureDesign): Promise<MovingFigure | null>;
  stop(): void;
}

interface AnimationJob {
  readonly design: FigureDesign;
  readonly control: AbortController;
  readonly figure: Promise<MovingFigure | AnimationRefusal>;
}

interface PlaybackState {
  readonly design: FigureDesign;
  /**
   * The instant of the figure's still image when playback began, in µs. Playback stops if that instant
   * changes.
   */
  readonly at: number;
  readonly figure: MovingFigure | AnimationRefusal | null;
  readonly index: number;
}

/**
 * Returns the state and the controls of a design's animation. `at` is the instant of the still image, in µs.
 */
export function useAnimation(design: FigureDesign, at: number): FigureAnimation {
  const engine = useEngine();
  const job = useRef<AnimationJob | null>(null);
  const instant = useRef(at);
  const [state, setState] = useState<PlaybackState | null>(null);
  if (state && (state.design !== design || state.at !== at)) setState(null);
  useEffect(() => void (instant.current = at), [at]);
  useEffect(
    () => () => {
      job.current?.control.abort();
      job.current = null;
    },
    [design],
  );
  const frames = typeof state?.figure === 'object' ? state.figure?.frames : null;
  const frame = (state && frames?.[state.index]) ?? null;
  useEffect(() => {
    if (!frame || !frames) return undefined;
    const next = (): void => setState((old) => old && { ...old, index: (old.index + 1) % frames.length });
    const timer = setTimeout(next, frame.ms);
    return () => clearTimeout(timer);
  }, [frame, frames]);

  function make(requested: FigureDesign): AnimationJob {
    if (job.current?.design === requested) return job.current;
    const control = new AbortController();
    return (job.current = {
      design: requested,
      control,
      figure: drawAnimation(requested, engine, control.signal),
    });
  }

  async function play(requested: FigureDesign): Promise<MovingFigure | null> {
    setState({ design: requested, at: instant.current, figure: null, index: 0 });
    const { control, figure: drawing } = make(requested);
    try {
      const figure = await drawing;
      setState((old) => (old?.design === requested ? { ...old, figure } : old));
      return typeof figure === 'string' ? null : figure;
    } catch (error) {
      if (control.signal.aborted) return null;
      job.current = null;
      setState(null);
      throw error;
    }
  }

  const refusal = typeof state?.figure === 'string' ? state.figure : null;
  return { isOn: state !== null && !refusal, frame, refusal, play, stop: () => setState(null) };
}
