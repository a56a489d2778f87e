// Unloads the iframe of a figure, and with it the worker, when it has been far outside the viewport for a
// while. Its time is stopped there anyway. The figure's state is restored when it is needed again.
// Boundary: embed/savedFigure.ts decides what is saved. The element removes and creates the iframe.
import type { FigureSource } from './embedUrl.ts';
import type { IframeChannel } from './channel.ts';

/**
 * The idle time after the last message before a figure is unloaded, so that scrolling back and forth reloads
 * nothing.
 */
const SLEEP_AFTER_MS = 1000;

interface SleepableFigure {
  /** Returns what the iframe shows, or null if the figure must stay loaded. */
  source(): FigureSource | null;
  close(): void;
}

export class OffscreenSleep {
  readonly #channel: IframeChannel;
  readonly #figure: SleepableFigure;
  #saved: { readonly source: FigureSource; readonly kept: string } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  isFar = false;
  /**
   * Whether a new iframe is still seeking to the saved instant. The element ignores the iframe's reports
   * meanwhile.
   */
  isWaking = false;

  constructor(channel: IframeChannel, figure: SleepableFigure) {
    this.#channel = channel;
    this.#figure = figure;
  }

  get isAsleep(): boolean {
    return this.#saved !== null;
  }

  /** Restarts the idle timer. It runs only while the figure is far from the viewport. */
  restartTimer(): void {
    clearTimeout(this.#timer);
    if (this.isFar) this.#timer = setTimeout(() => void this.#fallAsleep(), SLEEP_AFTER_MS);
  }

  forget(): void {
    this.#saved = null;
  }

  /**
   * Restores an unloaded figure. `load` must create the new iframe. Resolves when that iframe shows the saved
   * instant.
   */
  async wake(load: (source: FigureSource) => void): Promise<void> {
    if (!this.#saved) return;
    const { source, kept } = this.#saved;
    [this.#saved, this.isWaking] = [null, true];
    load(source);
    await this.#channel.request({ type: 'restore', kept }).catch(() => undefined); // on failure, the figure starts again
    this.isWaking = false;
  }

  async #fallAsleep(): Promise<void> {
    const source = this.#figure.source();
    if (!source || !this.#channel.isIdle) return;
    const answer = this.#channel.request({ type: 'keep' }).catch(() => null);
    const { sentCount } = this.#channel;
    const kept = await answer;
    if (kept === null || !this.isFar || this.#channel.sentCount !== sentCount) return;
    this.#saved = { source, kept };
    this.#figure.close();
  }
}
