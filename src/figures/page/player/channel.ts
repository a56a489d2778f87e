// The element's end of the MessageChannel to its iframe. It queues messages while there is no port, and gives
// each request a promise for its answer.
import type { MessageToIframe } from './messages.ts';

type WithoutId<Message> = Message extends { readonly id: number } ? Omit<Message, 'id'> : never;
type IframeRequest = WithoutId<MessageToIframe>;

interface PendingRequest {
  resolve(text: string): void;
  reject(reason: Error): void;
}

export class IframeChannel {
  #port: MessagePort | null = null;
  #isHeld = false;
  /** The messages that could not be sent yet: every request, and the latest message of each other type. */
  readonly #queue = new Map<string, MessageToIframe>();
  readonly #pending = new Map<number, PendingRequest>();
  /** The ids of the promises that resolve when playback starts. */
  readonly #playRequestIds: number[] = [];
  #lastId = 0;
  /** How many messages have been sent or queued. */
  sentCount = 0;

  /** Whether no request is waiting for its answer. */
  get isIdle(): boolean {
    return this.#pending.size === 0;
  }

  /** Closes the current port, and switches to this one, if any. */
  connect(port: MessagePort | null): void {
    this.#port?.close();
    this.#port = port;
    this.hold(this.#isHeld);
  }

  uses(port: MessagePort): boolean {
    return this.#port === port;
  }

  /**
   * Holds messages back, or sends those in the queue. They are held while a transcript downloads, since they
   * are meant for its run.
   */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    const queued = [...this.#queue.values()];
    this.#queue.clear();
    for (const message of queued) this.send(message);
  }

  send(message: MessageToIframe): void {
    this.sentCount++;
    if (this.#port && (!this.#isHeld || message.type === 'show')) return this.#port.postMessage(message);
    const kind = 'id' in message ? `${message.id}` : message.type;
    this.#queue.delete(kind);
    this.#queue.set(kind, message);
  }

  request(message: IframeRequest): Promise<string> {
    const id = ++this.#lastId;
    this.send({ ...message, id });
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  /**
   * Settles the promise of a request: rejects it with `refusal`, or resolves it with `text` if that is empty.
   */
  settle(id: number, text: string, refusal = ''): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    if (refusal) pending?.reject(new Error(refusal));
    else pending?.resolve(text);
  }

  /** Returns a promise that `resolvePlaying` resolves and `rejectAll` rejects. */
  untilPlaying(): Promise<string> {
    const id = ++this.#lastId;
    this.#playRequestIds.push(id);
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  resolvePlaying(): void {
    for (const id of this.#playRequestIds.splice(0)) this.settle(id, '');
  }

  /** Rejects all pending requests, and removes them from the queue so that they are not sent later. */
  rejectAll(reason: string): void {
    for (const id of this.#pending.keys()) {
      this.#queue.delete(`${id}`);
      this.settle(id, '', reason);
    }
  }
}
