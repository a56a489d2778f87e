// <hashslot-player>: a scene of Hashslot in a page, with the methods and events of a <video>. The picture inside is shown until
// the scene is there, and on paper.
// Boundary: the scene is a page of the site in a frame. They share one port, and neither can run code in the other.
import { framePage, parameters, sceneOf } from './address';
import type { Scene } from './address';
import { Channel } from './channel';
import { GREETING, LONGEST_TEXT, readToPage } from './messages';
import type { ToFrame, ToPage } from './messages';
import { schemeAt } from './scheme';
import { startTexts } from './startTexts';
import { styleElement, stylePicture } from './style';
import { inLanguage, isSupported } from './support';
import { watchTranscript } from './transcript';
import type { CommandReply, Happening, HashslotPlayerEvents, On } from './types';
import { UnsupportedPlayer } from './unsupported';

declare global {
  interface HTMLElementTagNameMap {
    'hashslot-player': HashslotPlayer;
  }
}

/** Counted from when the frame has loaded, and its script with it, so a slow line does not matter. */
const ANSWER_WITHIN_MS = 5000;

type Moment = Extract<ToPage, { type: 'time' }>;
const nowhere = { at: 0, paused: true, ended: false };

/** `home` is the address of the script, for elements without `src`. */
let home: string | null = null;

export class HashslotPlayer extends HTMLElement {
  declare readonly addEventListener: On<HashslotPlayerEvents> & HTMLElement['addEventListener'];
  declare readonly removeEventListener: On<HashslotPlayerEvents> & HTMLElement['removeEventListener'];

  static readonly observedAttributes = [...parameters, 'run', 'transcript', 'file', 'src', 'title'];

  readonly #slot = document.createElement('slot');
  readonly #probe = document.createElement('i');
  readonly #alert = document.createElement('p');
  readonly #button = document.createElement('button');
  readonly #observer = new IntersectionObserver((seen) => this.#near(seen), { rootMargin: '100%' });
  readonly #channel = new Channel();
  readonly #transcript = watchTranscript(this, () => this.#update());
  #frame: HTMLIFrameElement | null = null;
  #isWanted = false;
  #shown = '';
  /** Why there is no run. It holds until the attributes change, or a run is ready after all. */
  #failure: string | null = null;
  #at = 0;
  #speed = 1;
  #paused = true;
  /** What the frame said last. The events follow it. */
  #reported: Pick<Moment, 'at' | 'paused' | 'ended'> = nowhere;

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open', delegatesFocus: true });
    styleElement(root);
    root.append(this.#slot, this.#probe, this.#alert);
    this.#alert.setAttribute('role', 'alert');
    this.#slot.onslotchange = () => {
      const hasPicture = this.#slot.assignedElements().some(({ localName }) => localName !== 'script');
      this.#slot.classList.toggle('picture', hasPicture);
    };
    this.#probe.ontransitionend = () => this.#update();
    this.#button.textContent = '▶';
    this.#button.part = 'play'; // a page can give it another place
    this.#button.onclick = () => {
      this.play().catch(() => undefined); // the element shows the reason
      this.#frame?.focus();
    };
  }

  connectedCallback(): void {
    stylePicture(this);
    const loading = this.getAttribute('loading');
    if (loading === 'click') this.#slot.after(this.#button);
    this.#isWanted = loading === 'eager';
    this.#update();
    this.#observer.observe(this);
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
    this.#unload();
  }

  attributeChangedCallback(name: string): void {
    this.#button.setAttribute('aria-label', this.title || 'Play');
    if (this.#frame) this.#frame.title = this.title;
    if (!this.#isWanted) return;
    if (name === 'src') this.#unload();
    queueMicrotask(() => this.#update()); // several attributes are one change
  }

  get paused(): boolean {
    return this.#paused;
  }

  /** Whether the figure stands at its end. */
  get ended(): boolean {
    return this.#reported.ended;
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

  /** Resolves when time runs. At the end of a figure, it goes on from there. */
  play(): Promise<void> {
    return this.#start('play');
  }

  /** Plays the figure again from its start. */
  replay(): Promise<void> {
    return this.#start('replay');
  }

  pause(): void {
    this.#paused = true;
    this.#say({ type: 'pause' });
  }

  /** Carries out a line of a transcript, such as `kill n1`. Rejects with the reason when it is refused. */
  async act(line: string): Promise<void> {
    this.#need(line);
    await this.#channel.ask({ type: 'act', line });
  }

  /** Sends a command as in redis-cli, such as `GET foo`, through a client that follows redirects, or `to` one server. */
  async command(line: string, to = ''): Promise<CommandReply> {
    this.#need(line);
    if (typeof to !== 'string' || to.length > 100) throw new TypeError('expected a name such as n1');
    return JSON.parse(await this.#channel.ask({ type: 'command', line, to })) as CommandReply;
  }

  /** The address of the whole page with the run as it stands. */
  async link(): Promise<string> {
    this.#need();
    return this.#channel.ask({ type: 'link' });
  }

  async #start(type: 'play' | 'replay'): Promise<void> {
    this.#need();
    this.#paused = false;
    this.#channel.say({ type });
    if (this.#reported.paused) await this.#channel.untilPlaying();
  }

  /** Loads the scene for a request, or throws why it cannot be answered. */
  #need(line = ''): void {
    if (typeof line !== 'string' || line.length > LONGEST_TEXT)
      throw new TypeError('expected a line of text');
    this.#isWanted = true;
    this.#update();
    if (this.#failure !== null) throw new Error(this.#failure);
  }

  /** Attributes that were set just before count first. */
  #say(message: ToFrame): void {
    if (this.#frame) this.#update();
    this.#channel.say(message);
  }

  #near(seen: readonly IntersectionObserverEntry[]): void {
    if (!seen.at(-1)?.isIntersecting || this.getAttribute('loading') === 'click') return;
    this.#isWanted = true;
    this.#update();
  }

  get #texts() {
    return inLanguage(startTexts, this.lang);
  }

  /** Loads the frame, or tells it what the attributes say now, if that is something else. */
  #update(): void {
    if (!this.isConnected) return;
    const scheme = schemeAt(this.#probe);
    this.#slot.style.colorScheme = scheme; // a picture with both themes follows it
    if (!this.#isWanted) return;
    const source = this.#transcript(this.#texts);
    if (!source) {
      // Another file is on its way, so the failure of the last one is no answer.
      if (this.#failure !== null) [this.#failure, this.#shown] = [null, ''];
      return this.#channel.hold(true);
    }
    const scene = 'packed' in source ? sceneOf(this, scheme, source.packed) : source;
    const before = this.#shown;
    this.#shown = JSON.stringify(scene);
    if (this.#shown !== before) {
      if ('failure' in scene) {
        this.#unload(scene.failure);
        this.#shown = JSON.stringify(scene);
        this.#refuse(scene.failure, scene.failure);
      } else this.#show(scene);
    }
    this.#channel.hold(false);
  }

  #show(scene: Scene): void {
    const isSilent = this.#frame !== null && this.#alert.textContent !== '';
    if (!isSilent) this.#recover();
    if (this.#frame) return this.#channel.say({ type: 'show', ...scene });
    const src = this.getAttribute('src') ?? home;
    const page = framePage(src, document.baseURI);
    if (!page) return this.#refuse('src is not the address of the site', this.#texts.noSite(src ?? '""'));
    const frame = document.createElement('iframe');
    frame.title = this.title;
    frame.allow = 'fullscreen';
    frame.src = `${page.href}${scene.query}${scene.run && `#${scene.run}`}`;
    frame.onload = () => this.#greet(frame, page);
    this.#button.remove();
    this.#frame = frame;
    this.shadowRoot?.append(frame);
  }

  #unload(reason = 'the scene was closed'): void {
    this.#frame?.remove();
    this.#frame = null;
    this.#channel.connect(null);
    this.#channel.rejectAll(reason);
    this.#shown = '';
    this.#paused = true;
    this.#reported = nowhere;
    this.#slot.classList.remove('live');
  }

  /** Each document in the frame gets one port. There is a second document when somebody reloads the frame. */
  #greet(frame: HTMLIFrameElement, page: URL): void {
    const { port1, port2 } = new MessageChannel();
    const timer = setTimeout(() => {
      if (this.#channel.isOn(port1)) this.#refuse('the site does not answer', this.#texts.noSite(page.href));
    }, ANSWER_WITHIN_MS);
    port1.onmessage = ({ data }) => {
      clearTimeout(timer);
      const message = readToPage(data);
      if (message) this.#hear(message);
    };
    frame.contentWindow?.postMessage(GREETING, page.origin, [port2]);
    this.#channel.connect(port1);
  }

  #hear(message: ToPage): void {
    switch (message.type) {
      case 'hello':
        return this.#recover();
      case 'ready':
        this.#recover();
        this.#slot.classList.add('live');
        return this.#dispatch('ready');
      case 'time':
        return this.#follow(message);
      case 'note': {
        const { what, process, about, at } = message;
        return this.#dispatch('note', { type: what, process, about, at } satisfies Happening);
      }
      case 'answer':
        return this.#channel.answer(message.id, message.text, message.refusal);
      case 'key': {
        if (this.shadowRoot?.activeElement !== this.#frame) return; // only what a person presses in the frame
        const init = { ...message, bubbles: true, composed: true, cancelable: true };
        const isUnused = this.dispatchEvent(new KeyboardEvent('keydown', init));
        return isUnused ? this.#channel.say({ type: 'unusedKey', key: message.key }) : undefined;
      }
      case 'refused':
        if (message.isExplained) this.#slot.classList.add('live');
        return this.#refuse(message.reason);
      case 'error':
        this.#channel.rejectAll(message.reason);
        return this.#dispatch('error', message.reason);
    }
  }

  #follow(moment: Moment): void {
    const { at, paused, ended } = this.#reported;
    this.#reported = moment;
    this.#at = moment.at;
    this.#speed = moment.speed;
    this.#paused = moment.paused;
    if (moment.paused !== paused) this.#dispatch(paused ? 'play' : 'pause');
    if (!moment.paused) this.#channel.playing();
    if (moment.at !== at) this.#dispatch('timeupdate');
    if (moment.ended && !ended) this.#dispatch('ended');
  }

  /** There is no run. The element shows `sentence` where the frame cannot say why. */
  #refuse(reason: string, sentence = ''): void {
    this.#failure = reason;
    this.#paused = true;
    this.#alert.textContent = sentence;
    this.#alert.lang = this.#texts.language;
    this.#channel.rejectAll(reason);
    this.#dispatch('error', reason);
  }

  #recover(): void {
    this.#failure = null;
    this.#alert.textContent = '';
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
