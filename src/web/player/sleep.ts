// Unloads the iframe of a figure, and with it the worker, when it has been far outside the viewport for a
// while. Its time is stopped there anyway. The figure's state is restored when it is needed again.
// Boundary: embed/keeping.ts decides what is saved. The element removes and creates the iframe.
import type { Scene } from './address';
import type { Channel } from './channel';

/**
 * The idle time after the last message before a figure is unloaded, so that scrolling back and forth reloads
 * nothing.
 */
const SLEEP_AFTER_MS = 1000;

interface Sleeper {
  /** Returns what the iframe shows, or null if the figure must stay loaded. */
  scene(): Scene | null;
  close(): void;
}

export class Sleep {
  readonly #channel: Channel;
  readonly #figure: Sleeper;
  #kept: { readonly scene: Scene; readonly kept: string } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  isFar = false;
  /**
   * Whether a new iframe is still seeking to the saved instant. The element ignores its reports until then.
   */
  isWaking = false;

  constructor(channel: Channel, figure: Sleeper) {
    this.#channel = channel;
    this.#figure = figure;
  }

  get isAsleep(): boolean {
    return this.#kept !== null;
  }

  /** Restarts the idle timer. It runs only while the figure is far from the viewport. */
  postpone(): void {
    clearTimeout(this.#timer);
    if (this.isFar) this.#timer = setTimeout(() => void this.#fall(), SLEEP_AFTER_MS);
  }

  forget(): void {
    this.#kept = null;
  }

  /**
   * Restores an unloaded figure, for which `load` must create the iframe. Resolves when that shows the saved
   * instant.
   */
  async wake(load: (scene: Scene) => void): Promise<void> {
    if (!this.#kept) return;
    const { scene, kept } = this.#kept;
    [this.#kept, this.isWaking] = [null, true];
    load(scene);
    await this.#channel.ask({ type: 'restore', kept }).catch(() => undefined); // then it starts anew
    this.isWaking = false;
  }

  async #fall(): Promise<void> {
    const scene = this.#figure.scene();
    if (!scene || !this.#channel.isIdle) return;
    const answer = this.#channel.ask({ type: 'keep' }).catch(() => null);
    const { said } = this.#channel;
    const kept = await answer;
    if (kept === null || !this.isFar || this.#channel.said !== said) return;
    this.#kept = { scene, kept };
    this.#figure.close();
  }
}
