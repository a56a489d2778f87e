// The element's side of the port to its frame. Messages wait while there is no port, and each request has a promise.
import type { ToFrame } from './messages';

type WithoutId<Message> = Message extends { readonly id: number } ? Omit<Message, 'id'> : never;
type Request = WithoutId<ToFrame>;

interface Pending {
  resolve(text: string): void;
  reject(reason: Error): void;
}

export class Channel {
  #port: MessagePort | null = null;
  #isHeld = false;
  /** What was said last of each kind while nothing could be sent. */
  readonly #early = new Map<string, ToFrame>();
  readonly #pending = new Map<number, Pending>();
  /** The promises of play(). */
  readonly #starting: number[] = [];
  #count = 0;
  /** How many messages have been said. */
  said = 0;

  /** No request waits for its answer. */
  get isIdle(): boolean {
    return this.#pending.size === 0;
  }

  /** Null closes the port. */
  connect(port: MessagePort | null): void {
    this.#port?.close();
    this.#port = port;
    this.hold(this.#isHeld);
  }

  isOn(port: MessagePort): boolean {
    return this.#port === port;
  }

  /** While a transcript is downloaded, messages wait: they are meant for its run. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    const early = [...this.#early.values()];
    this.#early.clear();
    for (const message of early) this.say(message);
  }

  say(message: ToFrame): void {
    this.said++;
    if (this.#port && (!this.#isHeld || message.type === 'show')) return this.#port.postMessage(message);
    const kind = 'id' in message ? `${message.id}` : message.type;
    this.#early.delete(kind);
    this.#early.set(kind, message);
  }

  ask(request: Request): Promise<string> {
    const id = ++this.#count;
    this.say({ ...request, id });
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  /** `refusal` is empty when it was done. */
  answer(id: number, text: string, refusal = ''): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    if (refusal) pending?.reject(new Error(refusal));
    else pending?.resolve(text);
  }

  untilPlaying(): Promise<string> {
    const id = ++this.#count;
    this.#starting.push(id);
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  playing(): void {
    for (const id of this.#starting.splice(0)) this.answer(id, '');
  }

  /** A request that is rejected must not be sent later. */
  rejectAll(reason: string): void {
    for (const id of this.#pending.keys()) {
      this.#early.delete(`${id}`);
      this.answer(id, '', reason);
    }
  }
}
