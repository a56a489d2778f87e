// A page with one <hashslot-player>. happy-dom runs no modules in a frame, so the figure's embed.html is opened as the
// test's page, and the author's markup stands beside its body. The two talk through a port, as they do in a browser.
import { waitFor } from '@testing-library/dom';
import { expect, onTestFinished, vi } from 'vitest';
import { scriptLocation } from '../../../src/figures/page/player/element.ts';
import type { HashslotPlayer } from '../../../src/figures/page/player/element.ts';
import '../../../src/figures/page/player/main.ts';
import { FRAME_MS, pass, settle } from '../clock.ts';
import { get } from '../controls.ts';
import { visit } from '../page.ts';

/** Node's own ports deliver outside the test's clock, and keep the process alive. */
class Port {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  other: Port | null = null;
  postMessage(message: unknown): void {
    const data = structuredClone(message);
    queueMicrotask(() => this.other?.onmessage?.({ data }));
  }
  close(): void {
    this.other = this.onmessage = null;
  }
}

class Channel {
  readonly port1 = new Port();
  readonly port2 = new Port();
  constructor() {
    this.port1.other = this.port2;
    this.port2.other = this.port1;
  }
}

function standInForFrames(): void {
  const create = document.createElement.bind(document);
  const contentWindow = {
    postMessage: (data: unknown, _: string, ports: Port[]) =>
      dispatchEvent(Object.assign(new Event('message'), { source: parent, data, ports })),
  };
  vi.spyOn(document, 'createElement').mockImplementation((name: string) =>
    name === 'iframe' ? Object.assign(create('div'), { className: 'frame', contentWindow }) : create(name),
  );
  vi.stubGlobal('MessageChannel', Channel);
}

export const shadowOf = (element: Element): ShadowRoot => element.shadowRoot ?? expect.fail('no shadow root');

export const frameOf = (player: HashslotPlayer) => get('.frame', shadowOf(player)) as HTMLIFrameElement;

/** Puts an author's markup on the page, and returns its figure, whose frame has not loaded yet. */
export async function writePost(markup: string): Promise<HashslotPlayer> {
  standInForFrames();
  scriptLocation.script = new URL('/hashslot.js', location.href).href;
  const post = document.createElement('article');
  const template = Object.assign(document.createElement('template'), { innerHTML: markup });
  for (const script of template.content.querySelectorAll('script[src]')) script.remove();
  post.innerHTML = template.innerHTML;
  document.documentElement.append(post);
  onTestFinished(() => post.remove());
  await settle();
  return post.querySelector<HashslotPlayer>('hashslot-player') ?? expect.fail('the post has no figure');
}

/** Loads the frame that the figure has asked for. */
export async function loadFrame(player: HashslotPlayer): Promise<void> {
  const frame = await waitFor(() => frameOf(player));
  await visit(frame.src.replace('embed.htm?', 'embed.html?')); // the build makes that copy
  frame.onload?.(new Event('load'));
  await pass(FRAME_MS);
}

/** Shows the markup, and waits until its figure is live. */
export async function showFigure(markup: string): Promise<HashslotPlayer> {
  const player = await writePost(markup);
  await loadFrame(player);
  await waitFor(() => expect(get('slot', shadowOf(player))).toHaveClass('live'));
  return player;
}

/** Steps the clock until a promise has settled, and returns its value or throws its reason. */
export async function outcomeOf<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([promise]).then(() => (isSettled = true));
  await waitFor(() => expect(isSettled).toBe(true));
  return promise;
}

/** Steps the clock until the figure's next event of a type. Call it before the event's cause. */
export async function nextEvent(player: HashslotPlayer, type: string, cause?: () => unknown): Promise<void> {
  const heard = new Promise((resolve) => player.addEventListener(type, resolve, { once: true }));
  await cause?.();
  await outcomeOf(heard);
}

export async function setAttributes(element: Element, values: Record<string, string>): Promise<void> {
  for (const [name, value] of Object.entries(values)) element.setAttribute(name, value);
  await pass(FRAME_MS);
}
