// The custom element <hashslot-player>, a live figure with the methods and events of a <video>. The picture
// inside it is shown until the figure has loaded, and in print.
// Boundary: the figure is embed.html in an iframe. The two share a MessagePort, and cannot run code in each
// other.
import { embedPageUrl, maxWidthOf, parameterAttributes, figureSourceOf } from './embedUrl.ts';
import type { FigureSource } from './embedUrl.ts';
import { inheritHostColours, figureHeightOf, isBare } from './bareFigure.ts';
import { IframeChannel } from './channel.ts';
import { figureHandles, NO_ANSWER_REASON } from './figureHandle.ts';
import type { FigureState } from './figureHandle.ts';
import { createIframe } from './iframe.ts';
import { MAX_MESSAGE_TEXT_LENGTH } from './messages.ts';
import type { Cue, MessageToIframe, MessageToHost } from './messages.ts';
import { setPictureScheme } from './pictureScheme.ts';
import { Poster } from './poster.ts';
import { joinDeck } from './revealDeck.ts';
import { detectColourScheme } from './colourScheme.ts';
import { OffscreenSleep } from './offscreenSleep.ts';
import { startTexts } from './startTexts.ts';
import { stylePlayer, stylePicture } from './style.ts';
import { pickTextsByLanguage } from './browserSupport.ts';
import { watchTranscript } from './transcript.ts';
import type { CommandReply, Happening, HashslotPlayerEvents, TypedListenerMethod, Totals } from './types.ts';

const PRINT_EVENTS = ['beforeprint', 'afterprint'];

declare global {
  interface HTMLElementTagNameMap {
    'hashslot-player': HashslotPlayer;
  }
}

type TimeMessage = Extract<MessageToHost, { type: 'time' }>;
const initialPlayback = { at: 0, paused: true, ended: false };

/** The URL from which this script was loaded. It locates the site for elements without `src`. */
export const scriptLocation: { script: string | null } = { script: null };

export class HashslotPlayer extends HTMLElement {
  declare readonly addEventListener: TypedListenerMethod<HashslotPlayerEvents> &
    HTMLElement['addEventListener'];
  declare readonly removeEventListener: TypedListenerMethod<HashslotPlayerEvents> &
    HTMLElement['removeEventListener'];

  static readonly observedAttributes = [...parameterAttributes, 'run', 'transcript', 'file', 'src', 'title'];

  readonly #slot = document.createElement('slot');
  readonly #probe = document.createElement('i');
  readonly #alert = document.createElement('p');
  #isPrinting = false;
  readonly #onPrint = ({ type }: Event): void => {
    this.#isPrinting = type === 'beforeprint';
    this.#update();
  };
  readonly #poster = new Poster(this, this.#slot, () => void this.play().catch(() => undefined)); // the element shows the reason
  readonly #observer = new IntersectionObserver((entries) => this.#onIntersection(entries), {
    rootMargin: '100%',
  });
  readonly #channel = new IframeChannel();
  readonly #readTranscript = watchTranscript(this, () => this.#update());
  readonly #sleep = new OffscreenSleep(this.#channel, {
    source: () => (this.getAttribute('loading') === 'eager' || this.#failure !== null ? null : this.#source),
    close: () => {
      this.#shouldLoad = false;
      this.#removeIframe();
    },
  });
  /** The `NAME=VALUE` settings that sliders in the text have chosen, by name. */
  readonly #settings = new Map<string, string>();
  #iframe: HTMLIFrameElement | null = null;
  #source: FigureSource | null = null;
  #state: FigureState | null = null;
  #shouldLoad = false;
  /** The figure's source (query and hash) or failure that was applied last, as JSON, to detect a change. */
  #appliedJson = '';
  /** The reason why there is no run. It is cleared when the attributes change or a run becomes ready. */
  #failure: string | null = null;
  #at = 0;
  #speed = 1;
  #paused = true;
  /** The playback state that the iframe reported last. A change of it dispatches events. */
  #reported: Pick<TimeMessage, 'at' | 'paused' | 'ended'> = initialPlayback;

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open', delegatesFocus: true });
    stylePlayer(root);
    root.append(this.#slot, this.#probe, this.#alert);
    this.#alert.setAttribute('role', 'alert');
    this.#slot.onslotchange = () => {
      const hasPicture = this.#slot.assignedElements().some(({ localName }) => localName !== 'script');
      this.#slot.classList.toggle('picture', hasPicture);
      this.#poster.update();
      if (this.isConnected) setPictureScheme(this, detectColourScheme(this.#probe));
    };
    this.#probe.ontransitionend = () => this.#update();
    figureHandles.set(this, {
      element: this,
      cue: (cue, value) => this.#cue(cue, value),
      state: () => this.#state,
      set: (name, value) => {
        this.#settings.set(name, `${name}=${value}`);
        this.#shouldLoad = true;
        this.#state = null; // it was that of another run
        this.#update();
      },
    });
  }

  connectedCallback(): void {
    stylePicture(this);
    const loading = this.getAttribute('loading');
    if (loading === 'click') this.#poster.show();
    this.#shouldLoad = loading === 'eager';
    this.#update();
    this.#observer.observe(this);
    joinDeck(this);
    for (const type of PRINT_EVENTS) addEventListener(type, this.#onPrint);
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
    for (const type of PRINT_EVENTS) removeEventListener(type, this.#onPrint);
    this.#unload();
  }

  attributeChangedCallback(name: string): void {
    if (this.#iframe) this.#iframe.title = this.title;
    if (name === 'src' && this.#shouldLoad) this.#unload();
    queueMicrotask(() => this.#update()); // several attributes are one change
  }

  get paused(): boolean {
    return this.#paused;
  }

  /** Whether the figure is paused at its end. */
  get ended(): boolean {
    return this.#reported.ended;
  }

  /** The current time, in simulated seconds. */
  get currentTime(): number {
    return this.#at;
  }
  set currentTime(seconds: number) {
    this.#at = Math.min(3600, Math.max(0, seconds || 0));
    this.#send({ type: 'seek', at: this.#at });
  }

  /** The speed, in simulated seconds per real second. The figure chooses it until the page sets it. */
  get playbackRate(): number {
    return this.#speed;
  }
  set playbackRate(speed: number) {
    this.#speed = Math.min(100, Math.max(0.001, speed || 1));
    this.#send({ type: 'speed', speed: this.#speed });
  }

  /** The run's counters, such as lost writes, or null until the figure has loaded. */
  get totals(): Totals | null {
    return this.#state?.totals ?? null;
  }

  /** The headline that the figure shows now, or would show without `headline="none"`. */
  get currentHeadline(): string {
    return this.#state?.headline ?? '';
  }

  /** Jumps to a mark, or to a time in simulated seconds. Resolves when the figure is there. */
  async seek(to: string | number): Promise<void> {
    await this.#cue('seek', typeof to === 'number' ? `${Math.round(to * 1e6)}us` : to);
  }

  /** Starts playback, and resolves when time runs. At the end of a figure, it continues from there. */
  play(): Promise<void> {
    return this.#start('play');
  }

  /** Plays the figure again from its start. */
  replay(): Promise<void> {
    return this.#start('replay');
  }

  pause(): void {
    this.#paused = true;
    this.#send({ type: 'pause' });
  }

  /** Carries out a line of a transcript, such as `kill n1`. Rejects with the reason when it is refused. */
  async act(line: string): Promise<void> {
    this.#prepareRequest(line);
    await this.#channel.request({ type: 'act', line });
  }

  /** Sends a command as in redis-cli, such as `GET foo`, through a client that follows redirects, or `to` one server. */
  async command(line: string, to = ''): Promise<CommandReply> {
    this.#prepareRequest(line);
    if (typeof to !== 'string' || to.length > 100) throw new TypeError('expected a name such as n1');
    return JSON.parse(await this.#channel.request({ type: 'command', line, to })) as CommandReply;
  }

  /** Returns a URL that opens the current run in the playground. */
  async link(): Promise<string> {
    this.#prepareRequest();
    return this.#channel.request({ type: 'link' });
  }

  async #start(type: 'play' | 'replay'): Promise<void> {
    this.#prepareRequest();
    this.#paused = false;
    this.#channel.send({ type });
    if (this.#reported.paused) await this.#channel.untilPlaying();
  }

  async #cue(cue: Cue, value: string): Promise<void> {
    if (this.#poster.isWaiting && (cue === 'step' || cue === 'point')) return; // only a click loads it
    this.#prepareRequest(value);
    await this.#channel.request({ type: 'cue', cue, value });
  }

  /** Starts loading the figure for a request. Throws if `line` is invalid or the figure has failed. */
  #prepareRequest(line = ''): void {
    if (typeof line !== 'string' || line.length > MAX_MESSAGE_TEXT_LENGTH)
      throw new TypeError('expected a line of text');
    this.#shouldLoad = true;
    this.#update();
    if (this.#failure !== null) throw new Error(this.#failure);
  }

  /** Sends a message to the iframe, after applying any attributes that were set just before. */
  #send(message: MessageToIframe): void {
    this.#shouldLoad ||= this.#sleep.isAsleep;
    if (this.#iframe || this.#sleep.isAsleep) this.#update();
    this.#channel.send(message);
  }

  #onIntersection(entries: readonly IntersectionObserverEntry[]): void {
    this.#sleep.isFar = !entries.at(-1)?.isIntersecting;
    this.#sleep.restartTimer();
    if (this.#sleep.isFar || this.#poster.isWaiting) return;
    this.#shouldLoad = true;
    this.#update();
  }

  get #texts() {
    return pickTextsByLanguage(startTexts, this.lang);
  }

  /** Applies the attributes: updates the styles, then loads the iframe or sends it the changed URL. */
  #update(): void {
    if (!this.isConnected) return;
    this.#poster.update(this.#texts);
    const scheme = detectColourScheme(this.#probe);
    this.#slot.style.colorScheme = scheme; // a picture with both themes follows it
    setPictureScheme(this, this.#isPrinting ? 'light' : scheme);
    this.#slot.style.height = this.hasAttribute('bare') ? `${figureHeightOf(this)}px` : '';
    const maxWidth = maxWidthOf(this.getAttribute('width'));
    this.#slot.style.maxWidth = maxWidth;
    this.#slot.classList.toggle('limited', maxWidth !== '');
    const colours = inheritHostColours(this, this.#probe);
    if (!this.#shouldLoad) return;
    if (this.#sleep.isAsleep) void this.#sleep.wake((kept) => this.#show(kept)).then(() => this.#reveal());
    const transcript = this.#readTranscript(this.#texts);
    if (!transcript) {
      // Another file is downloading, so the failure of the last one no longer applies.
      if (this.#failure !== null) [this.#failure, this.#appliedJson] = [null, ''];
      return this.#channel.hold(true);
    }
    const defaults = [
      ['theme', scheme],
      ...colours,
      ...[...this.#settings.values()].map((one) => ['setting', one]),
    ];
    const source = 'packed' in transcript ? figureSourceOf(this, defaults, transcript.packed) : transcript;
    const before = this.#appliedJson;
    this.#appliedJson = JSON.stringify(source);
    if (this.#appliedJson !== before) {
      if ('failure' in source) {
        this.#unload(source.failure);
        this.#appliedJson = JSON.stringify(source);
        this.#fail(source.failure, source.failure);
      } else this.#show(source);
    }
    if (this.#iframe) this.#iframe.style.colorScheme = isBare(this) ? scheme : ''; // another scheme makes it opaque
    if (this.#iframe) this.#iframe.style.maxWidth = maxWidth;
    this.#channel.hold(false);
  }

  #show(source: FigureSource): void {
    this.#source = source;
    const isUnanswered = this.#iframe !== null && this.#alert.textContent !== '';
    if (!isUnanswered) this.#clearFailure();
    if (this.#iframe) return this.#channel.send({ type: 'show', ...source });
    const src = this.getAttribute('src') ?? scriptLocation.script;
    const page = embedPageUrl(src, document.baseURI);
    if (!page) return this.#fail('src is not the address of the site', this.#texts.noSite(src ?? '""'));
    this.#iframe = createIframe(page, source, this.#channel, {
      onMessage: (message) => this.#onMessage(message),
      onTimeout: () => this.#fail(NO_ANSWER_REASON, this.#texts.noSite(page.href)),
    });
    this.#iframe.title = this.title;
    this.#poster.showLoading();
    this.shadowRoot?.append(this.#iframe);
  }

  #reveal(): void {
    this.#slot.classList.toggle('live', this.#iframe !== null);
    if (!this.#iframe) return;
    if (this.#poster.hasFocus) this.#iframe.focus();
    this.#poster.remove();
  }

  #removeIframe(): void {
    this.#iframe?.remove();
    this.#iframe = this.#source = null;
    this.#channel.connect(null);
    this.#reveal();
  }

  #unload(reason = 'the scene was closed'): void {
    this.#removeIframe();
    this.#sleep.forget();
    this.#channel.rejectAll(reason);
    this.#appliedJson = '';
    this.#paused = true;
    this.#reported = initialPlayback;
  }

  #onMessage(message: MessageToHost): void {
    this.#sleep.restartTimer();
    if (this.#sleep.isWaking && ['ready', 'time', 'state', 'note'].includes(message.type)) return;
    switch (message.type) {
      case 'hello':
        return this.#clearFailure();
      case 'ready':
        this.#clearFailure();
        this.#reveal();
        return this.#dispatch('ready');
      case 'state':
        if (message.json === JSON.stringify(this.#state)) return;
        this.#state = JSON.parse(message.json) as FigureState;
        return this.#dispatch('statechange');
      case 'time':
        return this.#onTime(message);
      case 'note': {
        const { what, process, about, at } = message;
        return this.#dispatch('note', { type: what, process, about, at } satisfies Happening);
      }
      case 'answer':
        return this.#channel.settle(message.id, message.text, message.refusal);
      case 'key': {
        if (this.shadowRoot?.activeElement !== this.#iframe) return; // only real key presses in the iframe
        const init = { ...message, bubbles: true, composed: true, cancelable: true };
        const isUnused = this.dispatchEvent(new KeyboardEvent('keydown', init));
        return isUnused ? this.#channel.send({ type: 'unusedKey', key: message.key }) : undefined;
      }
      case 'refused':
        if (message.isExplained || isBare(this)) this.#reveal();
        return this.#fail(message.reason);
      case 'error':
        this.#channel.rejectAll(message.reason);
        return this.#dispatch('error', message.reason);
    }
  }

  #onTime(moment: TimeMessage): void {
    const { at, paused, ended } = this.#reported;
    this.#reported = moment;
    this.#at = moment.at;
    this.#speed = moment.speed;
    this.#paused = moment.paused;
    if (moment.paused !== paused) this.#dispatch(paused ? 'play' : 'pause');
    if (!moment.paused) this.#channel.resolvePlaying();
    if (moment.at !== at) this.#dispatch('timeupdate');
    if (moment.ended && !ended) this.#dispatch('ended');
  }

  /** Reports that there is no run. The element shows `sentence` if the iframe cannot explain it. */
  #fail(reason: string, sentence = ''): void {
    this.#failure = reason;
    if (!this.#poster.isWaiting) this.#poster.remove();
    this.#paused = true;
    this.#alert.textContent = sentence;
    this.#alert.lang = this.#texts.language;
    this.#channel.rejectAll(reason);
    this.#dispatch('error', reason);
  }

  #clearFailure(): void {
    this.#failure = null;
    this.#alert.textContent = '';
  }

  #dispatch(type: string, detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}
