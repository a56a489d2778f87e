// <hashslot-player>: a scene of Hashslot in a page, with the methods and events of a <video>. What stands inside is shown until
// the scene is there, and on paper.
// Boundary: the scene is a page of the site in a frame. They share one port, and neither can run code in the other.
import { framePage, parameters, sceneOf } from './address';
import type { Scene } from './address';
import { GREETING, readToPage } from './messages';
import type { ToFrame, ToPage } from './messages';
import { probeStyle, schemeAt } from './scheme';
import { isSupported } from './support';
import { UnsupportedPlayer } from './unsupported';

declare global {
  interface HTMLElementTagNameMap {
    'hashslot-player': HashslotPlayer;
  }
}

/** What happened in the scene. */
export interface Happening {
  /** As in a transcript, such as `promoted`. */
  readonly type: string;
  readonly process: string;
  /** The process that it is about, or ''. */
  readonly about: string;
  /** Simulated seconds. */
  readonly at: number;
}

/** The events whose `detail` says more. `ready`, `play`, `pause` and `timeupdate` have none. */
export interface HashslotPlayerEvents {
  readonly note: CustomEvent<Happening>;
  /** The reason. */
  readonly error: CustomEvent<string>;
}

type On<Events> = <Type extends keyof Events>(
  type: Type,
  listener: (event: Events[Type]) => void,
  options?: boolean | AddEventListenerOptions,
) => void;

const style = `
:host { display: block; position: relative; height: 560px }
:host([hidden]) { display: none }
iframe, button { position: absolute; inset: 0; border: 0 }
iframe { width: 100%; height: 100% }
slot.picture:not(.live) ~ iframe { opacity: 0 }
slot.live { visibility: hidden }
button { margin: auto; width: 64px; height: 64px; border-radius: 50%; background: #1d2430; color: #fff; font-size: 24px; cursor: pointer }
@media print {
  slot { visibility: visible !important }
  slot.picture ~ * { display: none }
}
${probeStyle}`;

const ANSWER_WITHIN_MS = 30_000;

interface Asked {
  resolve(text: string): void;
  reject(reason: Error): void;
}

type Moment = Extract<ToPage, { type: 'time' }>;
const nowhere = { at: 0, paused: true };

type Request = { readonly type: 'act'; readonly line: string } | { readonly type: 'link' };

/** `home` is the address of the script, for elements without `src`. */
let home: string | null = null;

export class HashslotPlayer extends HTMLElement {
  declare readonly addEventListener: On<HashslotPlayerEvents> & HTMLElement['addEventListener'];
  declare readonly removeEventListener: On<HashslotPlayerEvents> & HTMLElement['removeEventListener'];

  static readonly observedAttributes = [...parameters, 'run', 'src', 'title'];

  readonly #slot = document.createElement('slot');
  readonly #probe = document.createElement('i');
  readonly #button = document.createElement('button');
  readonly #observer: IntersectionObserver;
  #frame: HTMLIFrameElement | null = null;
  #port: MessagePort | null = null;
  /** What was said last of each kind before there was a port. */
  readonly #early = new Map<string, ToFrame>();
  readonly #asked = new Map<number, Asked>();
  #asks = 0;
  #shown = '';
  #at = 0;
  #speed = 1;
  #paused = true;
  /** What the frame said last. The events follow it. */
  #reported: Pick<Moment, 'at' | 'paused'> = nowhere;

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open', delegatesFocus: true });
    const sheet = new CSSStyleSheet(); // a strict policy allows no <style>
    sheet.replaceSync(style);
    root.adoptedStyleSheets = [sheet];
    root.append(this.#slot, this.#probe);
    this.#slot.onslotchange = () =>
      this.#slot.classList.toggle('picture', this.#slot.assignedElements().length > 0);
    this.#probe.ontransitionend = () => this.#change();
    this.#button.textContent = '▶';
    this.#button.part = 'play'; // a page can give it another place
    this.#button.onclick = () => {
      void this.play();
      this.#frame?.focus();
    };
    this.#observer = new IntersectionObserver((seen) => this.#near(seen), { rootMargin: '100%' });
  }

  connectedCallback(): void {
    const loading = this.getAttribute('loading');
    if (loading === 'eager') this.#load();
    if (loading === 'click') this.#slot.after(this.#button);
    this.#observer.observe(this);
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
    this.#unload();
  }

  attributeChangedCallback(name: string): void {
    this.#button.setAttribute('aria-label', this.title || 'Play');
    if (!this.#frame) return;
    this.#frame.title = this.title;
    if (name === 'src') {
      this.#unload();
      this.#load();
    } else queueMicrotask(() => this.#change()); // several attributes are one change
  }

  get paused(): boolean {
    return this.#paused;
  }

  /** Simulated seconds. */
  get currentTime(): number {
    return this.#at;
  }
  set currentTime(seconds: number) {
    this.#at = Math.min(3600, Math.max(0, seconds || 0));
    this.#say({ type: 'seek', at: this.#at });
  }

  /** Simulated seconds a second. The scene chooses it, until a page does. */
  get playbackRate(): number {
    return this.#speed;
  }
  set playbackRate(speed: number) {
    this.#speed = Math.min(100, Math.max(0.001, speed || 1));
    this.#say({ type: 'speed', speed: this.#speed });
  }

  play(): Promise<void> {
    this.#load();
    this.#paused = false;
    this.#say({ type: 'play' });
    return new Promise((resolve) => {
      if (this.#reported.paused) this.addEventListener('play', () => resolve(), { once: true });
      else resolve();
    });
  }

  pause(): void {
    this.#paused = true;
    this.#say({ type: 'pause' });
  }

  /** Carries out a line of a transcript, such as `kill n1`. Rejects with the reason when it is refused. */
  async act(line: string): Promise<void> {
    await this.#ask({ type: 'act', line });
  }

  /** The address of the whole page with the run as it stands. */
  link(): Promise<string> {
    return this.#ask({ type: 'link' });
  }

  #near(seen: readonly IntersectionObserverEntry[]): void {
    if (seen.at(-1)?.isIntersecting && this.getAttribute('loading') !== 'click') this.#load();
  }

  #scene(): Scene {
    const scene = sceneOf(this, schemeAt(this.#probe));
    this.#shown = JSON.stringify(scene);
    return scene;
  }

  /** Tells the frame what the attributes say now, if that is something else. */
  #change(): void {
    const before = this.#shown;
    const scene = this.#scene();
    if (this.#frame && this.#shown !== before) this.#say({ type: 'show', ...scene });
  }

  #load(): void {
    if (this.#frame || !this.isConnected) return;
    const page = framePage(this.getAttribute('src') ?? home, document.baseURI);
    if (!page) return this.#fail('src is not the address of the site');
    const { query, run } = this.#scene();
    page.search = query;
    page.hash = run;
    const frame = document.createElement('iframe');
    frame.title = this.title;
    frame.allow = 'fullscreen';
    frame.src = page.href;
    frame.onload = () => this.#greet(frame, page.origin);
    this.#button.remove();
    this.#frame = frame;
    this.shadowRoot?.append(frame);
  }

  #unload(): void {
    this.#frame?.remove();
    this.#port?.close();
    this.#frame = this.#port = null;
    this.#paused = true;
    this.#reported = nowhere;
    this.#slot.classList.remove('live');
    for (const { reject } of this.#asked.values()) reject(new Error('the scene was closed'));
    this.#asked.clear();
  }

  /** Each document in the frame gets one port. There is a second document when somebody reloads the frame. */
  #greet(frame: HTMLIFrameElement, origin: string): void {
    const { port1, port2 } = new MessageChannel();
    let isSilent = true;
    setTimeout(() => {
      if (isSilent && this.#port === port1) this.#fail('the site does not answer');
    }, ANSWER_WITHIN_MS);
    port1.onmessage = ({ data }) => {
      isSilent = false;
      const message = readToPage(data);
      if (message) this.#hear(message);
    };
    frame.contentWindow?.postMessage(GREETING, origin, [port2]);
    this.#port?.close();
    this.#port = port1;
    const early = [...this.#early.values()];
    this.#early.clear();
    for (const message of early) this.#say(message);
  }

  #say(message: ToFrame): void {
    if (this.#port) return this.#port.postMessage(message);
    const kind = 'id' in message ? `${message.id}` : message.type;
    this.#early.delete(kind);
    this.#early.set(kind, message);
  }

  #ask(request: Request): Promise<string> {
    this.#load();
    const id = ++this.#asks;
    this.#say({ ...request, id });
    return new Promise((resolve, reject) => this.#asked.set(id, { resolve, reject }));
  }

  #hear(message: ToPage): void {
    switch (message.type) {
      case 'ready':
        this.#slot.classList.add('live');
        return this.#dispatch('ready');
      case 'time':
        return this.#follow(message);
      case 'note': {
        const { what, process, about, at } = message;
        return this.#dispatch('note', { type: what, process, about, at } satisfies Happening);
      }
      case 'answer': {
        const asked = this.#asked.get(message.id);
        this.#asked.delete(message.id);
        if (message.refusal) asked?.reject(new Error(message.refusal));
        else asked?.resolve(message.text);
        return;
      }
      case 'key':
        // Only what a person presses in the frame.
        if (this.shadowRoot?.activeElement === this.#frame)
          this.dispatchEvent(
            new KeyboardEvent('keydown', { ...message, bubbles: true, composed: true, cancelable: true }),
          );
        return;
      case 'error':
        return this.#fail(message.reason);
    }
  }

  #follow(moment: Moment): void {
    const { at, paused } = this.#reported;
    this.#reported = moment;
    this.#at = moment.at;
    this.#speed = moment.speed;
    this.#paused = moment.paused;
    if (moment.paused !== paused) this.#dispatch(paused ? 'play' : 'pause');
    if (moment.at !== at) this.#dispatch('timeupdate');
  }

  #fail(reason: string): void {
    this.#dispatch('error', reason);
  }

  #dispatch(type: string, detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}

/** `script` is the address from which the site's script was loaded, or null. */
export function definePlayer(script: string | null): void {
  if (customElements.get('hashslot-player')) return;
  home = script;
  customElements.define('hashslot-player', isSupported() ? HashslotPlayer : UnsupportedPlayer);
}
