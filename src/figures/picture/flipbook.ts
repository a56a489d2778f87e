// Merges many animation frames into one SVG. Each element is written once, and a CSS animation shows it while
// it is due. Without animations (reduced motion, librsvg) the last one is shown.
// Boundary: printed elements in, text out.

type Layers = readonly (readonly string[])[];

export interface Flipbook {
  /** Merges the animation frames into SVG markup. Each has the same layers, or none. */
  readonly body: (frames: readonly Layers[]) => string;
  /** Returns the CSS animations. Call it after all bodies. */
  readonly css: () => string;
}

interface Piece {
  readonly text: string;
  readonly frames: number[];
}

/**
 * Merges one layer's SVG elements from all animation frames into one list, each with the frames that show it.
 * The order agrees with each frame, so an element that has changed its place is listed again.
 */
function piecesOf(frames: readonly (readonly string[])[]): Piece[] {
  const pieces: Piece[] = [];
  for (const [frame, texts] of frames.entries()) {
    let next = 0;
    for (const text of texts) {
      const found = pieces.findIndex((piece, i) => i >= next && piece.text === text);
      if (found < 0) pieces.splice(next, 0, { text, frames: [frame] });
      else pieces[found]?.frames.push(frame);
      next = Math.max(found, next) + 1;
    }
  }
  return pieces;
}

/** Creates a builder for an animated SVG. `durations` has the ms of each animation frame. */
export function createFlipbook(durations: readonly number[]): Flipbook {
  let total = 0;
  const starts = durations.map((ms) => (total += ms) - ms);
  const names = new Map<string, string>();
  function keyframesOf(frames: readonly number[]): string {
    const shown = new Set(frames);
    const steps = starts.flatMap((start, i) =>
      i > 0 && shown.has(i) === shown.has(i - 1)
        ? []
        : `${Number(((100 * start) / total).toFixed(3))}%{visibility:${shown.has(i) ? 'visible' : 'hidden'}}`,
    );
    return steps.join('');
  }
  function group(text: string, frames: readonly number[]): string {
    if (frames.length === durations.length) return text;
    const keyframes = keyframesOf(frames);
    const name = names.get(keyframes) ?? `k${names.size}`;
    names.set(keyframes, name);
    const hidden = frames.at(-1) === durations.length - 1 ? '' : ' visibility="hidden"';
    return `<g style="animation-name:${name}"${hidden}>${text}</g>`;
  }
  function layer(frames: readonly (readonly string[])[]): string {
    const runs: { text: string; frames: readonly number[] }[] = [];
    for (const piece of piecesOf(frames)) {
      const last = runs.at(-1);
      if (last?.frames.join() === piece.frames.join()) last.text += piece.text;
      else runs.push({ ...piece });
    }
    return runs.map((run) => `${group(run.text, run.frames)}\n`).join('');
  }
  return {
    body: (frames) =>
      (frames.find((layers) => layers.length > 0) ?? [])
        .map((_, i) => layer(frames.map((layers) => layers[i] ?? [])))
        .join(''),
    css: () =>
      `g[style]{animation:${total}ms step-end infinite}` +
      '@media print,(prefers-reduced-motion:reduce){g[style]{animation:none!important}}\n' +
      [...names].map(([keyframes, name]) => `@keyframes ${name}{${keyframes}}\n`).join(''),
  };
}
