// A figure that has been far out of sight for a while gives up its frame, and with it its worker. Its time stands still there anyway.
// Boundary: embed/keeping.ts says what is kept; the element removes and loads the frame.
import type { Scene } from './address';
import type { Channel } from './channel';

/** After the last message, so that a reader who scrolls to and fro wakes nothing. */
const SLEEP_AFTER_MS = 1000;

interface Sleeper {
  /** The scene in its frame, or null if it has to stay awake. */
  scene(): Scene | null;
  close(): void;
}

export class Sleep {
  readonly #channel: Channel;
  readonly #figure: Sleeper;
  #kept: { readonly scene: Scene; readonly kept: string } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  isFar = false;
  /** The new frame is on its way to where the old one was. What it says until then is no news. */
  isWaking = false;

  constructor(channel: Channel, figure: Sleeper) {
    this.#channel = channel;
    this.#figure = figure;
  }

  get isAsleep(): boolean {
    return this.#kept !== null;
  }

  /** Something has happened, so the wait begins again. */
  postpone(): void {
    clearTimeout(this.#timer);
    if (this.isFar) this.#timer = setTimeout(() => void this.#fall(), SLEEP_AFTER_MS);
  }

  forget(): void {
    this.#kept = null;
  }

  /** `load` makes a frame with the scene that it had. Resolves when that shows the same instant. */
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
