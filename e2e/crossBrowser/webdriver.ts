// A browser window, driven through W3C WebDriver. Playwright drives only its own builds of Firefox and WebKit.
import { vi } from 'vitest';
import { spaceOutClicks } from '../browser/patientClicks.ts';

const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
type ElementId = Readonly<Record<typeof ELEMENT, string>>;

export const keys = { enter: '\uE007', escape: '\uE00C' } as const;

/** Long enough for a busy computer. */
export const patience = { timeout: 90_000, interval: 100 } as const;

export async function request<T>(url: string, body?: object, method = body ? 'POST' : 'GET'): Promise<T> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body && { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(patience.timeout),
  });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${url}: ${JSON.stringify(value, ['error', 'message'])}`);
  return value;
}

/** Runs in the page. */
const firstVisible = (selector: string, name: string): Element | null =>
  [...document.querySelectorAll(selector)].find(
    (element) =>
      element.getClientRects().length > 0 &&
      [element.textContent, element.getAttribute('aria-label')].some((text) => text?.trim().startsWith(name)),
  ) ?? null;

/** Its methods find a visible element by a selector, and by how its text or label begins. All but `has` wait for it. */
export class Session {
  readonly #url: string;

  constructor(url: string) {
    this.#url = url;
  }

  send<T>(path: string, body?: object, method?: string): Promise<T> {
    return request(this.#url + path, body, method);
  }

  evaluate<T>(code: (...args: never[]) => T | Promise<T>, ...args: unknown[]): Promise<T> {
    return this.send('/execute/sync', { script: `return (${code.toString()})(...arguments)`, args });
  }

  async goto(url: string): Promise<void> {
    await this.send('/url', { url: 'about:blank' }); // a new hash alone would load nothing
    await this.send('/url', { url });
    await this.evaluate(spaceOutClicks);
  }

  async has(selector: string, name = ''): Promise<boolean> {
    return (await this.evaluate(firstVisible, selector, name)) !== null;
  }

  find(selector: string, name = ''): Promise<ElementId> {
    return this.#with(selector, name, (element) => element);
  }

  click(selector: string, name = ''): Promise<void> {
    return this.#with(selector, name, async (element) => {
      // WebKit's driver does not scroll a dialog by itself.
      await this.evaluate((target: Element) => target.scrollIntoView({ block: 'center' }), element);
      return this.send(`/element/${element[ELEMENT]}/click`, {});
    });
  }

  type(selector: string, text: string): Promise<void> {
    return this.#with(selector, '', (element) => this.send(`/element/${element[ELEMENT]}/value`, { text }));
  }

  text(selector: string): Promise<string> {
    const read = (element: HTMLElement) =>
      element instanceof HTMLInputElement ? element.value : element.innerText;
    return this.#with(selector, '', (element) => this.evaluate(read, element));
  }

  press(key: string): Promise<void> {
    const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value: key }));
    return this.send('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Drags with the mouse, from the centre of one element to that of another. */
  async drag(source: string, target: string): Promise<void> {
    const moveTo = async (selector: string) => ({
      type: 'pointerMove',
      origin: await this.find(selector),
      x: 0,
      y: 0,
    });
    const [down, up] = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
    const actions = [await moveTo(source), down, await moveTo(target), up];
    await this.send('/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  #with<T>(selector: string, name: string, use: (element: ElementId) => T | Promise<T>): Promise<T> {
    return vi.waitFor(async () => {
      const element = await this.evaluate<unknown>(firstVisible, selector, name);
      if (!element) throw new Error(`nothing visible matches ${selector} ${name}`);
      return use(element as ElementId);
    }, patience);
  }
}
